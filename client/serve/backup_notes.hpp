// `gavel cluster backup` begins certain lines with these words, so that `gavel serve` can pass them on.
#pragma once

#include <string_view>

namespace gavel::serve {

/// The file store still lacks something that the house needs.
inline constexpr std::string_view kMissingNote = "gavel: missing: ";
inline constexpr std::string_view kRepairedNote = "gavel: repaired: ";

}  // namespace gavel::serve
