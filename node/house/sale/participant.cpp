#include "node/house/sale/participant.hpp"

#include <tuple>

#include "common/house/sale/mistakes.hpp"
#include "node/house/sale/parties.hpp"

namespace gavel::sale {
namespace {

/// A limit of 0 means none.
Amount stricter_limit(Amount one, Amount other) {
  return one == 0 || other == 0 ? std::max(one, other) : std::min(one, other);
}

}  // namespace

Participant::Participant(const SaleBook& book, Paddle named, Level level) : book_(book), named_(named) {
  if (const auto all = book.paddles_with_same_owner(named); all.size() > 1 && has(level, Feature::person_bids))
    several_ = all;
}

/// A paddle with only voided bids still comes before an unused one, so that the lot's notices go out only once.
Paddle Participant::best_paddle_on(const Lot& lot) const {
  if (broken(Mistake::paddles_compete)) return named_;
  return std::ranges::max(several_, {}, [&](Paddle paddle) {
    const Fate fate = lot.fate_of(paddle);
    const bool has_bid = std::ranges::binary_search(lot.paddles(), paddle);
    return std::tuple(fate != Fate::outbid && fate != Fate::lost, has_bid ? lot.highest_of(paddle) : 0, has_bid,
                      paddle == named_);
  });
}

bool Participant::has_bid_on(const Lot& lot) const {
  return std::ranges::any_of(paddles(), [&lot](Paddle one) { return std::ranges::binary_search(lot.paddles(), one); });
}

Amount Participant::highest_bid_on(const Lot& lot) const {
  Amount highest = 0;
  for (const Paddle paddle : paddles()) highest = std::max(highest, lot.highest_of(paddle));
  return highest;
}

std::vector<LotIndex> Participant::lots() const {
  if (several_.empty()) return book_.lots_of(named_);
  std::vector<LotIndex> all;
  for (const Paddle paddle : several_)
    all.insert(all.end(), book_.lots_of(paddle).begin(), book_.lots_of(paddle).end());
  std::ranges::sort(all);
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

bool Participant::is_blocked() const {
  return std::ranges::any_of(paddles(), [this](Paddle paddle) { return book_.bidder(paddle).blocked; });
}

bool Participant::sells(const LotTerms& lot, Level level) const {
  return std::ranges::any_of(paddles(), [&](Paddle paddle) { return is_own_lot(book_, paddle, lot, level); });
}

Amount Participant::staff_limit() const {
  if (broken(Mistake::limits_one_paddle)) return book_.bidder(named_).limit;
  Amount lowest = 0;
  for (const Paddle paddle : paddles()) lowest = stricter_limit(lowest, book_.bidder(paddle).limit);
  return lowest;
}

/// The login's paddle has the account's limit. The others may still have the default for bidders without an account.
Amount Participant::account_limit() const {
  Amount lowest = 0;
  for (const Paddle paddle : paddles()) {
    const Bidder& bidder = book_.bidder(paddle);
    if (!bidder.without_account) return bidder.cover;
    lowest = stricter_limit(lowest, bidder.cover);
  }
  return lowest;
}

Amount Participant::limit() const {
  const Amount from_staff = staff_limit();
  return from_staff != 0 ? from_staff : stricter_limit(account_limit(), book_.terms().limit.minor);
}

/// Two paddles may have hidden bids from before their merge, but only one of them can win.
Amount Participant::claim(const Lot& lot) const {
  Amount most = 0;
  for (const Paddle paddle : paddles()) most = std::max(most, lot.claim(paddle));
  return most;
}

Amount Participant::committed() const {
  if (several_.empty() || broken(Mistake::sums_one_paddle)) return book_.committed(named_);
  Amount sum = 0;
  for (const LotIndex index : lots()) sum += claim(book_.lot(index));
  return sum;
}

bool Participant::exceeds_limit(const Lot& lot, Amount amount, bool by_clerk) const {
  const Amount most = limit();
  if (most == 0) return false;
  if (!by_clerk) return committed() - claim(lot) + amount > most;
  for (const LotIndex index : lots()) {
    const Lot& other = book_.lot(index);
    if (&other == &lot) continue;
    amount += other.is_sealed() ? std::min(claim(other), other.terms().start_price.minor) : claim(other);
  }
  return amount > most;
}

}  // namespace gavel::sale
