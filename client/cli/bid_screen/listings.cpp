#include "client/cli/bid_screen/listings.hpp"

#include <algorithm>

#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {
namespace {

/// A gateway accepts 64 watches from one client, and each sale needs one.
constexpr std::size_t kMaxWatchedSales = 32;
/// New sales cause no event. This is also the pause after a failed read, which holds up all other reads.
constexpr Duration kRereadAfter = 5s;

}  // namespace

Listing WatchedSale::listing_of(const sale::LotEntry& lot) const {
  Listing listing{remote.id() + "/" + lot.terms.number, lot.terms.title, lot.view.end};
  if (board.view().paused != WallTime{} && !has_ended(lot.view.state))
    listing.status = "paused";
  else if (lot.view.state != sale::State::open || lot.view.end == WallTime{} || lot.view.calls != 0)
    listing.status = time_left(lot.view, board.now());
  return listing;
}

ListingWatch::ListingWatch(Cluster& cluster)
    : cluster_(cluster),
      directory_(
          cluster, [this](const Telling& /*event*/) { read_at_ = kLongAgo; }, false) {
  static_cast<void>(directory_.follow_directory());  // It fails only if interrupted.
}

ClusterResult<void> ListingWatch::catch_up(const std::string& selected) {
  ClusterResult<void> result;
  if (bus::steady_now() >= read_at_) {
    read_at_ = kNever;
    result = read_auctions(selected);
    if (result) result = read_sales(LotAddress(selected).sale);
    read_at_ = std::min(read_at_, bus::steady_now() + kRereadAfter);
  }
  for (const auto& [id, watched] : sales_) {
    if (bus::steady_now() < watched->retry_at) continue;
    if (const auto read = watched->board.catch_up(); !read) {
      watched->retry_at = bus::steady_now() + kRereadAfter;
      result = read;
    }
  }
  return result;
}

/// Reads the gateway's own copy of the metadata, which needs no quorum and adds no log entry.
ClusterResult<void> ListingWatch::read_auctions(const std::string& selected) {
  std::vector<directory::Auction> found;
  for (std::optional<std::string> from = ""; from;) {
    const auto page = expect<directory::Auctions, directory::Answer>(cluster_.connection().local(
        kDirectoryGroup,
        wire::encode_as<directory::Question>(directory::AskAuctions{directory::Which::running, *from})));
    if (!page) return fail(page.error());
    found.insert(found.end(), page->auctions.begin(), page->auctions.end());
    from = page->next;
  }
  const auto* kept = find_auction(selected);
  if (kept != nullptr && std::ranges::count(found, selected, &directory::Auction::id) == 0) found.push_back(*kept);
  std::ranges::sort(found, counts_before, &directory::Auction::id);
  auctions_ = std::move(found);
  return {};
}

ClusterResult<void> ListingWatch::read_sales(const std::string& selected_sale) {
  auto listed = cluster_.current_sales(true);
  if (!listed) return fail(listed.error());
  std::ranges::sort(*listed, std::greater<>(),
                    [&](const directory::Sale& one) { return std::pair(one.id == selected_sale, one.added); });
  std::map<std::string, std::shared_ptr<WatchedSale>> newest;
  for (const directory::Sale& one : *listed) {
    if (one.archived || newest.size() == kMaxWatchedSales) continue;
    const auto known = find_sale(one.id);
    newest[one.id] = known ? known : std::make_shared<WatchedSale>(cluster_, one);
  }
  sales_ = std::move(newest);
  return {};
}

Listings ListingWatch::listings(const std::string& selected) const {
  Listings all;
  for (const auto& one : auctions_) all.push_back({one.id, one.terms.title, one.terms.end});
  std::vector<std::string> ids;
  for (const auto& [id, watched] : sales_) ids.push_back(id);
  std::ranges::sort(ids, counts_before);
  const LotAddress kept(selected);
  for (const std::string& id : ids) {
    const WatchedSale& watched = *sales_.at(id);
    for (const auto& lot : watched.board.lots())
      if (!has_ended(lot.view.state) || (id == kept.sale && lot.terms.number == kept.lot))
        all.push_back(watched.listing_of(lot));
  }
  return all;
}

const directory::Auction* ListingWatch::find_auction(const std::string& id) const {
  const auto found = std::ranges::find(auctions_, id, &directory::Auction::id);
  return found == auctions_.end() ? nullptr : &*found;
}

std::shared_ptr<WatchedSale> ListingWatch::find_sale(const std::string& id) const {
  const auto found = sales_.find(id);
  return found == sales_.end() ? nullptr : found->second;
}

}  // namespace gavel::cli::bid_screen
