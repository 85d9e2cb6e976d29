// International domain names (IDNA). Like all of ICU, this is not for state machines.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace gavel::unicode {

/// "müller.example" becomes "xn--mller-kva.example". An ASCII name is returned unchanged. Nothing: the name is invalid.
std::optional<std::string> ascii_domain(std::string_view domain);

}  // namespace gavel::unicode
