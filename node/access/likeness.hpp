// Names that a reader takes for the same: whatever their case, their hyphens, points and spaces, and whichever alphabet
// their letters are from (the confusables of Unicode, UTS #39).
#pragma once

#include <string_view>

#include "common/wire/shop/account.hpp"

namespace gavel::access {

/// Of the name as it is written, in small letters, and in capitals: "I" looks like "l", and "i" does not.
shop::Likeness likeness_of(std::string_view name);
bool look_alike(const shop::Likeness& one, const shop::Likeness& other);
/// Nobody is to be taken for the auctioneer.
bool is_reserved(std::string_view name);
inline constexpr std::string_view kReservedName = "that name is reserved for the auctioneer; choose another";

}  // namespace gavel::access
