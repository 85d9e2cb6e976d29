#include "client/cli/house/sale/own_lots.hpp"

namespace gavel::cli {

bool has_only_voided_bids(Cluster& cluster, const std::string& bidder, const sale::MyLot& lot) {
  if (lot.highest != 0) return false;
  if (lot.fate != sale::Fate::waits) return lot.fate == sale::Fate::outbid;
  // A sealed bid also has no amount, unless its bidder is logged in.
  if (bidder != cluster.settings().account) return false;
  const auto rules = cluster.house_rules_near();
  return rules && rules->accounts_required;
}

ClusterResult<void> OwnLots::read(Cluster& cluster, RemoteSale& remote, const std::string& bidder) {
  const auto mine = bidder.empty() ? sale::Mine{} : remote.mine(bidder);
  if (!mine && mine.error().kind != ErrorKind::not_allowed) return fail(mine.error());
  *this = {};
  if (!mine) return {};
  paddle_ = mine->paddle;
  paddles_ = {paddle_};
  paddles_.insert(mine->other_paddles.begin(), mine->other_paddles.end());
  for (const sale::MyLot& lot : mine->lots) {
    lots_[lot.view.number] = lot;
    if (has_only_voided_bids(cluster, bidder, lot)) voided_.insert(lot.view.number);
  }
  return {};
}

void OwnLots::observe(const sale::LotView& lot) {
  if (!owns(lot.leader)) return;
  voided_.erase(lot.number);
  sale::Amount& known = lots_[lot.number].highest;
  if (known < lot.price.minor) known = 0;
}

std::string OwnLots::standing(const sale::LotView& lot) const {
  if (!contains(lot.number) || lot.state == sale::State::withdrawn) return {};
  if (owns(lot.offered_to)) return "offered";
  if (has_ended(lot.state)) return lot.state == sale::State::sold && owns(lot.leader) ? "won" : "lost";
  if (voided_.contains(lot.number)) return "voided";
  // The read can be ahead of the events, which then still show the previous high bidder.
  if (const sale::MyLot& mine = lots_.at(lot.number); lot.bids < mine.view.bids)
    return std::string(words_for(mine.fate));
  return lot.bids == 0 ? "waits" : owns(lot.leader) ? "leads" : "outbid";
}

std::optional<Money> OwnLots::price(const sale::LotView& lot) const {
  if (lot.offered_to == 0 || lot.price.minor != 0) return lot.price;
  if (!owns(lot.offered_to) || !contains(lot.number)) return {};
  const sale::LotView& own = lots_.at(lot.number).view;
  if (own.offered_to != lot.offered_to || own.price.minor == 0) return {};
  return own.price;
}

}  // namespace gavel::cli
