#include "client/cli/bid_screen/auction_prices.hpp"

#include <algorithm>

#include "client/print/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {

AuctionPrices::~AuctionPrices() {
  for (const auto& [id, known] : known_) connection_.forget(known.call);
}

void AuctionPrices::poll(const std::vector<directory::Auction>& auctions, const std::string& selected,
                         const std::string& bidder) {
  bidder_ = bidder;
  if (known_.size() > auctions.size())
    std::erase_if(known_, [&auctions](const auto& item) {
      return item.second.read_at != kNever && std::ranges::count(auctions, item.first, &directory::Auction::group) == 0;
    });
  // The auctions in which the user has not bid share one read for each call, which goes to the most overdue.
  std::vector<const directory::Auction*> due;
  const directory::Auction* oldest = nullptr;
  for (const directory::Auction& one : auctions) {
    const Known& known = known_[one.group];
    if (one.id == selected || bus::steady_now() < known.read_at || (known.summary && known.summary->outcome)) continue;
    if (known.has_bid)
      due.push_back(&one);
    else if (oldest == nullptr || known.read_at < known_[oldest->group].read_at)
      oldest = &one;
  }
  if (oldest != nullptr) due.push_back(oldest);
  for (const directory::Auction* one : due) {
    const auto on_response = [this, group = one->group](const client::Outcome& outcome) {
      if (const auto summary = expect<auction::Summary, auction::Answer>(outcome))
        record(group, *summary, false);
      else
        known_[group].summary.reset();
      known_[group].read_at = bus::steady_now() + (known_[group].has_bid ? 500ms : 3000ms);
    };
    known_[one->group].read_at = kNever;
    known_[one->group].call = connection_.begin_local(
        one->group, wire::encode_as<auction::Question>(auction::AskShow{connection_.client().level()}), 2s,
        on_response);
  }
}

bool AuctionPrices::is_high_bidder(const auction::Summary& summary) const {
  return summary.leading && summary.leading->bidder == bidder_;
}

void AuctionPrices::record(GroupId group, const auction::Summary& summary, bool has_bid) {
  Known& known = known_[group];
  if (known.summary && summary.bids < known.summary->bids) return;  // This replica lags.
  known.summary = summary;
  known.has_bid = known.has_bid || has_bid || is_high_bidder(summary);
  if (has_bid && known.read_at != kNever) known.read_at = kLongAgo;
  ++changes_;
}

bool AuctionPrices::knows_standing(GroupId group) const {
  const auto found = known_.find(group);
  return found != known_.end() && found->second.has_bid && found->second.summary.has_value();
}

Listing AuctionPrices::listing_of(const directory::Auction& listed) const {
  const auto found = known_.find(listed.group);
  if (found == known_.end() || !found->second.summary) return {listed.id, listed.terms.title, listed.terms.end};
  const auction::Summary& summary = *found->second.summary;
  Listing listing{listed.id, summary.terms.title, end_of(summary), summary.outcome ? "closed" : ""};
  listing.price = summary.leading ? summary.leading->amount : summary.terms.start_price;
  listing.bids = std::to_string(summary.bids);
  listing.ended = summary.outcome.has_value();
  if (!found->second.has_bid || bidder_.empty()) return listing;
  if (summary.outcome)
    listing.standing = summary.outcome->winner && is_high_bidder(summary) ? "won" : "lost";
  else
    listing.standing = is_high_bidder(summary) ? "leads" : "outbid";
  return listing;
}

}  // namespace gavel::cli::bid_screen
