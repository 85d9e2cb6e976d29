// Text that can be shown on other people's screens as it is.
#pragma once

#include <string_view>

namespace gavel {

/// Well-formed UTF-8 of `min` to `max` bytes without control characters, and without a space at either end.
bool is_plain_text(std::string_view text, std::size_t min, std::size_t max);

/// Lines of such text, `max` bytes in all.
bool is_plain_lines(std::string_view text, std::size_t max);

}  // namespace gavel
