// The person bids, and a paddle is a label. A merge can leave one person several paddles in a sale, so a request
// resolves its paddle to a Participant once, and the rules read that.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

/// A view of the book, which is valid until a paddle changes its owner.
class Participant {
 public:
  /// Each paddle stands alone before Feature::person_bids. If `named` is 0, which is the floor, do not call
  /// is_blocked(), sells() or the functions for limits.
  Participant(const SaleBook& book, Paddle named, Level level);

  /// In ascending order.
  std::span<const Paddle> paddles() const { return several_.empty() ? std::span(&named_, 1) : several_; }
  bool holds(Paddle paddle) const { return std::ranges::binary_search(paddles(), paddle); }
  /// The paddle that stands for the person on this lot. Lots and audits compute prices by paddle, so a new bid must be
  /// stored under this one, or it would compete with the person's earlier bid.
  Paddle paddle_on(const Lot& lot) const { return several_.empty() ? named_ : best_paddle_on(lot); }
  bool has_bid_on(const Lot& lot) const;
  Amount highest_bid_on(const Lot& lot) const;
  /// The lots with a bid or a result, in ascending order.
  std::vector<LotIndex> lots() const;

  bool is_blocked() const;
  bool sells(const LotTerms& lot, Level level) const;

  /// The lowest limit that staff have set on any of the paddles, or 0.
  Amount staff_limit() const;
  /// The limit from staff, or else the lower of the account's and the sale's. 0 means none.
  Amount limit() const;
  /// The most that the person may have to pay for this lot, and for all lots.
  Amount claim(const Lot& lot) const;
  Amount committed() const;
  /// Whether owing `amount` for this lot would exceed the limit. If a clerk asks, a sealed bid counts at its lot's
  /// start price, because a refusal would otherwise reveal its amount.
  bool exceeds_limit(const Lot& lot, Amount amount, bool by_clerk) const;

 private:
  Paddle best_paddle_on(const Lot& lot) const;
  Amount account_limit() const;

  const SaleBook& book_;
  Paddle named_;
  std::span<const Paddle> several_;  ///< Empty if the person has only one paddle.
};

}  // namespace gavel::sale
