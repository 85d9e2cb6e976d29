// Computes a lot's high bidder and price from its terms and its valid bids, in order. Each kind of auction is a small
// state machine that consumes one bid at a time. It keeps no history, so after a void or a change of terms, the caller
// replays the remaining bids into a new one. Lot states and closing times belong to node/house/sale.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "common/house/sale/terms.hpp"

namespace gavel::sale {

struct Standing {
  /// The number of the high bid. If it is 0, the other fields have their values from before the first bid.
  std::uint64_t offer = 0;
  Paddle leader = 0;
  /// What the high bidder pays if the lot ends now, or the start price if there is no bid.
  Amount price = 0;
  /// Whether the lot would be sold to the high bidder.
  bool met = false;
  /// Whether the high bid has ended the lot.
  bool ended = false;
  bool operator==(const Standing&) const = default;
};

enum class Judgement : std::uint8_t {
  good,
  too_low,
  below_increment,
  own_maximum  ///< The high bidder has already bid at least this amount.
};

class Reckoning {
 public:
  Reckoning() = default;
  Reckoning(const Reckoning&) = delete;
  Reckoning& operator=(const Reckoning&) = delete;
  virtual ~Reckoning() = default;

  /// The minimum bid for a new bidder at `now`. It is public.
  virtual Amount enough(WallTime now) const = 0;
  /// `least` is the result of enough(), or the clerk's asking price.
  virtual Judgement judge(const Offer& offer, Amount least) const = 0;
  /// Applies the next valid bid. judge() must have accepted it when it arrived.
  virtual void take(const Offer& offer) = 0;
  virtual Standing standing() const = 0;
  /// The most that this bidder may have to pay for the lot, given the bids so far.
  virtual Amount claim(Paddle paddle) const = 0;
  /// The bidders who have a claim().
  virtual std::vector<Paddle> claimants() const = 0;
  /// Whether bids stay secret until the lot ends.
  virtual bool is_sealed() const { return false; }
};

/// `steps` is the sale's increment table, which applies if the lot has none. `lot` and `steps` must outlive the result.
/// A Dutch auction's price starts to fall at `opened`.
std::unique_ptr<Reckoning> begin_reckoning(const LotTerms& lot, const Steps& steps, WallTime opened);

/// The price of a Dutch auction that has been open for this duration.
Amount fallen_price(const LotTerms& lot, Duration open);

}  // namespace gavel::sale
