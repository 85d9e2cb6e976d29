#include "client/cli/bid_screen/listings.hpp"

#include <algorithm>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/lot_table.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {
namespace {

/// A gateway accepts 64 watches from one client, and each sale needs one.
constexpr std::size_t kMaxWatchedSales = 32;
/// New sales cause no event. This is also the pause after a failed read, which holds up all other reads.
constexpr Duration kRereadAfter = 5s;

std::string rule_of(const std::string& sale_id, const sale::LotEntry& lot, const OwnLots& own) {
  if (own.owns(lot.view.offered_to)) return "To buy it, run: gavel lot accept " + sale_id + "/" + lot.terms.number;
  if (has_ended(lot.view.state)) return {};
  if (lot.terms.kind == sale::Kind::dutch) return "Dutch lot: the price falls, and a bid buys it.";
  if (lot.terms.kind == sale::Kind::sealed) return "Sealed bids: the winner pays their own bid.";
  if (lot.terms.kind == sale::Kind::vickrey) return "Sealed bids: the second-highest sets the price.";
  if (lot.terms.buy_now == 0) return {};
  return "A bid of " + format({lot.terms.buy_now, lot.view.price.currency}) + " or more buys this lot.";
}

}  // namespace

WatchedSale::WatchedSale(Cluster& cluster, const directory::Sale& listed)
    : remote(cluster, listed), board(cluster, remote) {
  board.on_lot = [this](const sale::LotEntry& lot, const std::optional<sale::Note>& /*note*/) {
    own.observe(lot.view);
  };
}

// A read is needed only for what no event shows, such as a maximum bid from another device.
bool WatchedSale::own_lots_are_due(bool is_selected) const {
  const TimePoint now = bus::steady_now();
  if (board.changes() != own_read_changes) return now - 2s >= own_read_at;
  return own_read_at == kLongAgo || ((is_selected || own.paddle() != 0) && now - 15s >= own_read_at);
}

Listing WatchedSale::listing_of(const sale::LotEntry& lot) const {
  const WallTime now = board.now();
  const LotCells cells = lot_cells(lot, now, own);
  Listing listing{.id = remote.id() + "/" + lot.terms.number,
                  .title = cells.title,
                  .end = lot.view.end,
                  .price = own.price(view_at(lot, now)),
                  .below_reserve = cells.below_reserve,
                  .bids = cells.bids,
                  .standing = cells.standing,
                  .rule = rule_of(remote.id(), lot, own),
                  .ended = has_ended(lot.view.state)};
  if (board.view().paused != WallTime{} && !has_ended(lot.view.state))
    listing.status = "paused";
  else if (lot.view.state != sale::State::open || lot.view.end == WallTime{} || lot.view.calls != 0)
    listing.status = cells.time;
  return listing;
}

ListingWatch::ListingWatch(Cluster& cluster)
    : cluster_(cluster),
      directory_(
          cluster, [this](const Telling& /*event*/) { read_at_ = kLongAgo; }, false),
      prices_(cluster.connection()) {
  static_cast<void>(directory_.follow_directory());  // It fails only if interrupted.
}

ClusterResult<void> ListingWatch::catch_up(const std::string& selected, const OwnNames& user) {
  const std::string selected_sale = LotAddress(selected).sale;
  if (bus::steady_now() >= std::max(read_at_, listed_at_ + 1s)) {
    read_at_ = kNever;
    listed_ = read_auctions(selected);
    if (listed_) listed_ = read_sales(selected_sale);
    listed_at_ = bus::steady_now();
    read_at_ = std::min(read_at_, listed_at_ + kRereadAfter);
    ++reads_;
  }
  prices_.poll(auctions_, selected, user.bidder);
  const bool user_changed = std::exchange(user_, user.name) != user.name;
  ClusterResult<void> result = listed_;
  for (const auto& [id, watched] : sales_) {
    if (user_changed) watched->own_read_at = kLongAgo;
    if (bus::steady_now() >= watched->retry_at) {
      watched->last_read = watched->board.catch_up();
      if (watched->last_read && watched->own_lots_are_due(id == selected_sale)) {
        watched->own_read_changes = watched->board.changes();
        watched->last_read = watched->own.read(cluster_, watched->remote, user.name);
        watched->own_read_at = watched->last_read ? bus::steady_now() : kLongAgo;
        ++reads_;
      }
      if (!watched->last_read) watched->retry_at = bus::steady_now() + kRereadAfter;
    }
    if (!watched->last_read) result = watched->last_read;
  }
  return result;
}

void ListingWatch::reread_own_lots(const std::string& id) {
  if (const auto watched = find_sale(LotAddress(id).sale)) watched->own_read_at = kLongAgo;
}

std::uint64_t ListingWatch::changes() const {
  std::uint64_t total = reads_ + prices_.changes();
  for (const auto& [id, watched] : sales_) total += watched->board.changes();
  return total;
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
  for (const directory::Auction& known : auctions_) {
    const bool stays_when_closed = known.id == selected || prices_.knows_standing(known.group);
    if (stays_when_closed && std::ranges::count(found, known.id, &directory::Auction::id) == 0) found.push_back(known);
  }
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
  for (const auto& one : auctions_) all.push_back(prices_.listing_of(one));
  std::vector<std::string> ids;
  for (const auto& [id, watched] : sales_) ids.push_back(id);
  std::ranges::sort(ids, counts_before);
  const LotAddress kept(selected);
  for (const std::string& id : ids) {
    const WatchedSale& watched = *sales_.at(id);
    for (const auto& lot : watched.board.lots())
      if (!has_ended(lot.view.state) || watched.own.contains(lot.terms.number) ||
          (id == kept.sale && lot.terms.number == kept.lot))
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
