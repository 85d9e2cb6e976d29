// Detects names that look alike. It ignores case, hyphens, dots and spaces, and matches similar letters from different
// alphabets (Unicode confusables, UTS #39).
#pragma once

#include <string_view>

#include "common/wire/shop/account.hpp"

namespace gavel::access {

/// Covers the name as written, in lower case and in upper case, because "I" looks like "l" but "i" does not.
shop::Likeness likeness_of(std::string_view name);
bool look_alike(const shop::Likeness& one, const shop::Likeness& other);
/// Whether the name looks like the auctioneer's, which no user may impersonate.
bool is_reserved(std::string_view name);
inline constexpr std::string_view kReservedName = "that name is reserved for the auctioneer; choose another";

}  // namespace gavel::access
