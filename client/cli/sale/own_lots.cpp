#include "client/cli/sale/own_lots.hpp"

namespace gavel::cli {

ClusterResult<void> OwnLots::read(RemoteSale& remote, const std::string& bidder) {
  const auto mine = bidder.empty() ? sale::Mine{} : remote.mine(bidder);
  if (!mine && mine.error().kind != ErrorKind::not_allowed) return fail(mine.error());
  *this = {};
  if (!mine) return {};
  paddle_ = mine->paddle;
  for (const sale::MyLot& lot : mine->lots) lots_[lot.view.number] = lot;
  return {};
}

void OwnLots::observe(const sale::LotView& lot) {
  if (paddle_ == 0 || lot.leader != paddle_) return;
  sale::Amount& known = lots_[lot.number].highest;
  if (known < lot.price.minor) known = 0;
}

std::string OwnLots::standing(const sale::LotView& lot) const {
  if (!contains(lot.number) || lot.state == sale::State::withdrawn) return {};
  if (lot.offered_to == paddle_) return "offered";
  if (has_ended(lot.state)) return lot.state == sale::State::sold && lot.leader == paddle_ ? "won" : "lost";
  // The read can be ahead of the events, which then still show the previous high bidder.
  if (const sale::MyLot& mine = lots_.at(lot.number); lot.bids < mine.view.bids)
    return std::string(words_for(mine.fate));
  return lot.bids == 0 ? "waits" : lot.leader == paddle_ ? "leads" : "outbid";
}

}  // namespace gavel::cli
