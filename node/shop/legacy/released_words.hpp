// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kNoSession = "you are not logged in: a session ends with the log-out or after {0} minutes of silence";
constexpr auto kInvalidAccountLimit = "a limit is 0 (the usual one) to {0}";
constexpr auto kNotOwnItem = "item {0} is not yours to change";
constexpr auto kInvalidStockChange =
    "units: item {0} has {1}, and 0 to {2} are allowed: a difference of {3} is too much";
constexpr auto kTooManyAliases = "an account has at most {0} aliases: take one of them again";
constexpr auto kOwnItem = "{0} is your own: nobody buys from themselves";
constexpr auto kNotEnoughStock = "of {0} {1} are left, not {2}";
constexpr auto kMixedPurchase = "{0} is sold in {1}, others of this purchase in {2}: buy them apart";
constexpr auto kPurchaseTooLarge = "a purchase is at most {0}, with {1} it would be more";
constexpr auto kDuplicateLine = "{0} comes twice: say how many in one line";
constexpr auto kPurchaseKeyTaken = "another purchase has the key {0} already: draw a new one";
constexpr auto kInvalidAuctionId = "auction: {0} is no auction's id";
constexpr auto kAccountExists = "there is an account {0} already";
constexpr auto kInvalidPlace = "place: {0} is no plain text of at most {1} bytes";
constexpr auto kSessionKeyTaken = "another session has that key: draw a new one";
constexpr auto kNotPlainText = "{0} is no plain text: UTF-8 without control characters or a space at either end";
constexpr auto kMalformedAccountCommand = "not a command of the customers: {0}";
constexpr auto kMalformedShopCommand = "not a command of the products: {0}";

}  // namespace gavel::released
