// How a lot stands is a function of its terms and of the bids that count, in their order: who leads, at which price,
// whether the reserve is met, whether a bid has ended it. Each kind has its rules as a small state machine that takes
// one bid after the other. It holds no bids, so when one is voided, or the terms change, a new one takes those that
// remain. It knows neither states nor ends of lots (node/sale).
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "common/sale/terms.hpp"

namespace gavel::sale {

/// How a lot stands.
struct Standing {
  /// The leading bid; 0: none, and all else as before the first.
  std::uint64_t offer = 0;
  Paddle leader = 0;
  /// What the leader pays if it ends now; the start price if nobody leads.
  Amount price = 0;
  /// It would be sold to the leader.
  bool met = false;
  /// The leading bid has ended the lot.
  bool ended = false;
  bool operator==(const Standing&) const = default;
};

enum class Judgement : std::uint8_t {
  good,
  too_low,
  below_increment,
  own_maximum  ///< who leads has said that much before
};

class Reckoning {
 public:
  Reckoning() = default;
  Reckoning(const Reckoning&) = delete;
  Reckoning& operator=(const Reckoning&) = delete;
  virtual ~Reckoning() = default;

  /// The least amount that a new bidder may bid at `now`. Everybody may see it.
  virtual Amount enough(WallTime now) const = 0;
  /// `least`: `enough`, or what the clerk asks instead.
  virtual Judgement judge(const Offer& offer, Amount least) const = 0;
  /// The next bid that counts; it was judged good when it came.
  virtual void take(const Offer& offer) = 0;
  virtual Standing standing() const = 0;
  /// What a bidder may have to pay for the lot as it stands, at most.
  virtual Amount claim(Paddle paddle) const = 0;
  /// Everybody with a claim.
  virtual std::vector<Paddle> claimants() const = 0;
  /// Until the end nobody is told of the bids.
  virtual bool is_sealed() const { return false; }
};

/// `steps`: of the sale, for a lot without its own; they and the lot live longer. `opened`: from when on a price falls.
std::unique_ptr<Reckoning> begin_reckoning(const LotTerms& lot, const Steps& steps, WallTime opened);

/// The price of a Dutch auction that has been open for so long.
Amount fallen_price(const LotTerms& lot, Duration open);

}  // namespace gavel::sale
