// A sale as somebody would keep it on paper: every lot with all of its bids, and each question answered from the whole
// list by what the rules say. Slow, without events, snapshots or anything kept beside the bids, and written to be read.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

struct PaperBid {
  Paddle bidder = 0;
  Amount amount = 0;
  bool maximum = false;
  Amount asked = 0;  ///< what a falling price was at that moment
  bool counts = true;
};

struct PaperLot {
  LotTerms terms;
  State state = State::planned;
  WallTime start, end;
  WallTime latest;         ///< bids do not put the end off beyond it
  WallTime paused;         ///< since when
  Duration stood_still{};  ///< in all, since it opened
  std::vector<PaperBid> bids;
  Paddle buyer = 0;
  Amount price = 0;
  bool offered_on = false;  ///< since it ended, to who was next
  bool entered = false;     ///< Staff entered its result.
  Paddle offered_to = 0;
  WallTime until;
  std::vector<Paddle> out;

  std::vector<PaperBid> that_count() const {
    std::vector<PaperBid> some;
    std::copy_if(bids.begin(), bids.end(), std::back_inserter(some), [](const PaperBid& bid) { return bid.counts; });
    return some;
  }
};

/// Who would get the lot if it ended now, and what for.
struct PaperLead {
  Paddle bidder = 0;
  Amount price = 0;
  Amount highest = 0;  ///< that the bidder has bid
  bool sells = false;
  bool ends = false;  ///< at once
};

inline Amount step_on_paper(const Steps& steps, Amount price) {
  for (auto row = steps.rbegin(); row != steps.rend(); ++row)
    if (row->from <= price) return row->step;
  return steps.front().step;
}

/// The highest of the bids; of equal ones the first.
inline const PaperBid& highest(const std::vector<PaperBid>& bids) {
  return *std::max_element(bids.begin(), bids.end(), [](auto& a, auto& b) { return a.amount < b.amount; });
}
inline std::vector<PaperBid> without(std::vector<PaperBid> bids, Paddle bidder) {
  std::erase_if(bids, [bidder](const PaperBid& bid) { return bid.bidder == bidder; });
  return bids;
}
/// Of each bidder the last one.
inline std::vector<PaperBid> last_ones(const std::vector<PaperBid>& bids) {
  std::vector<PaperBid> last;
  for (const auto& bid : bids) {
    last = without(last, bid.bidder);
    last.push_back(bid);
  }
  return last;
}

inline PaperLead english_lead(const LotTerms& lot, const Steps& steps, const std::vector<PaperBid>& bids) {
  if (lot.buy_now != 0)
    for (const auto& bid : bids)
      if (bid.amount >= lot.buy_now) return {bid.bidder, lot.buy_now, lot.buy_now, true, true};
  const PaperBid best = highest(bids);
  std::vector<Amount> at_least{lot.start_price.minor};
  if (const auto others = without(bids, best.bidder); !others.empty()) {
    const Amount rival = highest(others).amount;
    at_least.push_back(std::min(best.amount, rival + step_on_paper(steps, rival)));
  }
  for (const auto& bid : bids)
    if (bid.bidder == best.bidder && !bid.maximum) at_least.push_back(bid.amount);
  if (best.amount >= lot.reserve) at_least.push_back(lot.reserve);
  return {best.bidder, *std::max_element(at_least.begin(), at_least.end()), best.amount, best.amount >= lot.reserve,
          false};
}

inline PaperLead sealed_lead(const LotTerms& lot, const std::vector<PaperBid>& bids) {
  const auto last = last_ones(bids);
  const PaperBid best = highest(last);
  const bool sells = best.amount >= lot.reserve;
  if (lot.kind == Kind::sealed) return {best.bidder, best.amount, best.amount, sells, false};
  Amount price = std::max(lot.start_price.minor, sells ? lot.reserve : 0);
  for (const auto& other : without(last, best.bidder)) price = std::max(price, other.amount);
  return {best.bidder, price, best.amount, sells, false};
}

inline PaperLead lead_on_paper(const PaperLot& lot, const Steps& steps) {
  const auto bids = lot.that_count();
  if (bids.empty()) return {0, lot.terms.start_price.minor, 0, false, false};
  if (lot.terms.kind == Kind::english) return english_lead(lot.terms, steps, bids);
  if (lot.terms.kind != Kind::dutch) return sealed_lead(lot.terms, bids);
  return {bids.front().bidder, bids.front().asked, bids.front().amount, true, true};
}

/// A falling price, step by step.
inline Amount fallen_on_paper(const PaperLot& lot, WallTime now) {
  Amount price = lot.terms.start_price.minor;
  for (Duration open = now - lot.start - lot.stood_still; open >= lot.terms.every; open -= lot.terms.every)
    price = std::max(price - lot.terms.fall, lot.terms.floor);
  return price;
}

/// The highest maximum that the bidder has left before the lot opens.
inline Amount left_on_paper(const PaperLot& lot, Paddle bidder) {
  Amount left = 0;
  for (const auto& bid : lot.that_count())
    if (bid.bidder == bidder) left = std::max(left, bid.amount);
  return left;
}

/// What the bidder may have to pay for the lot.
inline Amount claim_on_paper(const PaperLot& lot, const Steps& steps, Paddle bidder) {
  if (lot.state == State::sold) return lot.buyer == bidder ? lot.price : 0;
  if (has_ended(lot.state)) return 0;
  if (lot.state == State::planned)
    return std::min(left_on_paper(lot, bidder), lot.terms.buy_now != 0 ? lot.terms.buy_now : kMaxAmount);
  if (lot.terms.kind == Kind::sealed || lot.terms.kind == Kind::vickrey) {
    for (const auto& bid : last_ones(lot.that_count()))
      if (bid.bidder == bidder) return bid.amount;
    return 0;
  }
  const auto lead = lead_on_paper(lot, steps);
  return lead.bidder == bidder ? lead.highest : 0;
}

}  // namespace gavel::sale
