#include "node/house/sale/legacy/own_rival.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

#include "node/house/sale/party_keys.hpp"

namespace gavel::sale {

Paddle own_rival(const SaleBook& book, const Lot& lot, Paddle paddle) {
  const std::uint64_t person = person_behind(book, book.bidder(paddle));
  if (person == 0 || lot.terms().kind == Kind::sealed) return 0;
  if (lot.state() != State::planned && !lot.is_sealed()) {
    const Paddle leader = lot.standing().leader;
    if (leader == 0 || leader == paddle || person_behind(book, book.bidder(leader)) != person) return 0;
    return lot.highest_of(leader) > lot.standing().price ? leader : 0;
  }
  // A sealed bid that was placed before the merge can still be replaced.
  if (lot.is_sealed() && lot.highest_of(paddle) > 0) return 0;
  std::vector<Paddle> rivals;
  for (const Paddle other : book.paddles_with_same_owner(paddle))
    if (other != paddle && lot.highest_of(other) > 0) rivals.push_back(other);
  if (rivals.empty()) return 0;
  // The refusal names the paddle, so this order is part of the replicated state.
  return std::ranges::min(rivals, {}, [&](Paddle other) {
    const std::uint64_t holder = book.bidder(other).holder();
    return std::tuple(holder != person, holder, other);
  });
}

}  // namespace gavel::sale
