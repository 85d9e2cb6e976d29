// What a sale and its lots are sold under. All amounts are minor units of the sale's one currency, from 0 to
// kMaxAmount; where an amount is optional, 0 stands for none. Terms that come from outside are checked before anything
// else looks at them (check_terms, check_lot).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/money.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/money_field.hpp"
#include "common/wire/services/auction.hpp"

namespace gavel::sale {

using auction::kMaxAmount;
using auction::kMaxName;
/// Minor units.
using Amount = std::int64_t;

inline constexpr std::size_t kMaxLots = 5'000;
static_assert((kMaxLots + 1) * static_cast<std::uint64_t>(kMaxAmount) < std::uint64_t{1} << 63U,
              "what one bidder commits to in all lots of a sale fits");
inline constexpr std::size_t kMaxRows = 64;
inline constexpr std::size_t kMaxTitle = 256;
/// Of a hash, a key and a sale's secret.
inline constexpr std::size_t kHashBytes = 32;
inline constexpr std::uint32_t kMaxFactor = 1'000;
/// Longest window, cap, patience or step in time.
inline constexpr Duration kMaxSpan = std::chrono::hours(24 * 366);

enum class Kind : std::uint8_t { english = 0, dutch = 1, sealed = 2, vickrey = 3 };
constexpr bool is_known(Kind kind) { return kind <= Kind::vickrey; }

/// From this price on, up to the next row's, bids rise by `step` at least.
struct Row {
  Amount from = 0;
  Amount step = 0;
  GAVEL_FIELDS(from, step);
  bool operator==(const Row&) const = default;
};
using Steps = std::vector<Row>;

struct Terms {
  std::string sale;
  std::string title;
  /// Of a bidder who has none of her own; 0: none. Its currency is that of the whole sale.
  Money limit;
  /// For lots without steps of their own.
  Steps steps;
  /// A bid so close to a lot's end puts it off; 0: none does.
  Duration window{};
  /// All bids together put an end off by so much at most; 0: without a bound.
  Duration cap{};
  /// A bid of more than so many times what would be enough has to say that it is meant; 0: none has to.
  std::uint32_t factor = 0;
  /// So long after the clerk's last sign a lot that is sold by hand pauses; 0: never.
  Duration patience{};
  /// Drawn at random by who founds the sale, and told to nobody: from it come the keys of its proofs (proof.hpp).
  Bytes secret;
  GAVEL_FIELDS(sale, title, limit, steps, window, cap, factor, patience, secret);
};

struct LotTerms {
  std::string number;
  std::string title;
  std::string seller;
  Kind kind = Kind::english;
  Money start_price;
  /// Secret: others learn whether it is met.
  Amount reserve = 0;
  /// English: the first bid that reaches it ends the lot at this price.
  Amount buy_now = 0;
  /// English: empty, those of the sale.
  Steps steps;
  /// Dutch: the price falls by `fall` each `every`, and stops at the floor.
  Amount floor = 0;
  Amount fall = 0;
  Duration every{};
  GAVEL_FIELDS(number, title, seller, kind, start_price, reserve, buy_now, steps, floor, fall, every);
  bool operator==(const LotTerms&) const = default;
};

/// The step of the row in which the price lies, its lower bound included; of the first row for prices below it.
Amount step_at(const Steps& steps, Amount price);

/// Error: in words, what is wrong and what would be right.
Result<void> check_steps(const Steps& steps);
Result<void> check_terms(const Terms& terms);
Result<void> check_lot(const LotTerms& lot, const Terms& sale);
/// Whether the terms of a lot that has bids may change so: what was bid on stays, and the reserve only falls.
Result<void> check_correction(const LotTerms& before, const LotTerms& after);

}  // namespace gavel::sale
