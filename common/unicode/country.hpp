// The names of countries. They come from ICU and vary with its version, so a state machine must not use them.
#pragma once

#include <string>

namespace gavel::unicode {

/// Turns "DE" into "Germany". It uses English, which postal services accept everywhere. An unknown code stays as it is.
std::string country_name(const std::string& code);

}  // namespace gavel::unicode
