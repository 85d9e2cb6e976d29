// Decodes hexadecimal text, as in_hex() of print.hpp writes it.
#pragma once

#include <optional>
#include <string_view>

#include "common/base/bytes.hpp"

namespace gavel {

/// Returns nothing unless the text consists of pairs of digits, in either case.
std::optional<Bytes> from_hex(std::string_view text);

}  // namespace gavel
