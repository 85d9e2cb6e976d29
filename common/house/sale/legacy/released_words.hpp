// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kInvalidField = "{0} is text of {1} bytes at most, without control characters";
constexpr auto kInvalidPicture = "{0}a picture is a file, or an address that begins with https://";
constexpr auto kZeroQuantity = "{0}a quantity is 1 or more";
constexpr auto kNoIncrements = "an increment table has one row at least";
constexpr auto kTooManyIncrements = "an increment table has {0} rows at most";
constexpr auto kInvalidIncrementRow = "{0}a price from 0 on, and a step of 1 minor unit at least";
constexpr auto kPricesMustRise = "{0}prices rise from row to row";
constexpr auto kIncrementsMustNotFall = "{0}steps do not fall from row to row";
constexpr auto kConditions = "what bidders accept";
constexpr auto kInvalidRates = "rates are 0 to 100 %, and prices rise from band to band";
constexpr auto kInvalidDefaultLimit = "the limit of a bidder is out of bounds";
constexpr auto kInvalidSpan = "a window, cap or patience from 0 to a year";
constexpr auto kInvalidFactor = "a factor of {0} at most";
constexpr auto kInvalidSaleSecret = "a sale has a secret of 32 random bytes";
constexpr auto kInvalidLotNumber =
    "a lot's number has 1 to {0} letters and digits, with single '.', '-' or '_' between them, e.g. 12A or 7.1";
constexpr auto kInvalidAmount = "{0}an amount is {1} at most";
constexpr auto kEnglishOnly = "{0}only an English auction has steps up and a price to buy now";
constexpr auto kBuyNowTooLow = "{0}the price to buy now is at least the start price and the reserve";
constexpr auto kDutchReserve = "{0}a falling price has a floor, and no reserve";
constexpr auto kDutchOnly = "{0}only the price of a Dutch auction falls";
constexpr auto kImportOverBids =
    "lot {0} has bids: an import changes only its title, description, estimates and picture";
constexpr auto kKindFixed = "lot {0} has been opened: its kind is fixed";
constexpr auto kEndedLotFixed = "lot {0} has ended: only what describes it, its seller and its tax can change";
constexpr auto kPricesFixed = "{0}its kind, start price, currency and steps are fixed";
constexpr auto kQuantityFixed = "{0}its quantity is fixed";
constexpr auto kReserveOnlyFalls = "{0}its reserve may only fall";
constexpr auto kBuyNowOnlyRises = "{0}its price to buy now may only rise, or go";

}  // namespace gavel::released
