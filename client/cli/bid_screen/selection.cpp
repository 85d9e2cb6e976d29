#include "client/cli/bid_screen/selection.hpp"

#include <algorithm>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {
namespace {

constexpr std::uint32_t kShownBids = 50;
/// A room's lines include the announcements of bids, which the screen omits.
constexpr std::uint32_t kChatLinesToRead = 200;

bool announces_bid(const client::Event& event) {
  if (event.topic.empty()) return false;  // It is not from the room.
  const wire::Decoded<chat::Event> decoded(event.body);
  const auto* said = decoded.get_if<chat::Said>();
  return said != nullptr && said->line.kind == chat::LineKind::bid;
}

std::uint64_t first_shown(std::uint64_t bids) { return bids - std::min<std::uint64_t>(bids, kShownBids) + 1; }

/// `high_bidder` is empty if there is no public bid.
screen::Span standing_of(const std::string& high_bidder, bool is_user, bool is_outbid, bool sold) {
  if (high_bidder.empty()) return {"No bids yet"};
  if (is_user) return {sold ? "You won" : "You are the high bidder", Ink::good};
  if (sold) return {"Sold to " + high_bidder};
  if (is_outbid) return {"You were outbid by " + high_bidder, Ink::bad};
  return {"The high bidder is " + high_bidder};
}

std::string paddle_label(sale::Paddle paddle) { return paddle == 0 ? "the floor" : "paddle " + std::to_string(paddle); }

screen::Span standing_in(const sale::LotEntry& lot, const OwnLots& own) {
  const sale::LotView& view = lot.view;
  const bool sold = view.state == sale::State::sold;
  if (has_ended(view.state) && !sold) return {own.owns(view.offered_to) ? "Offered to you" : "Not sold"};
  if (view.state == sale::State::planned) return {"Not open yet"};
  if (!sold && (lot.terms.kind == sale::Kind::sealed || lot.terms.kind == sale::Kind::vickrey))
    return {"Bids are sealed until the close"};
  auto standing = standing_of(view.bids > 0 || sold ? paddle_label(view.leader) : "", own.owns(view.leader),
                              own.standing(view) == "outbid", sold);
  if (!sold && view.bids > 0 && view.reserve == sale::Reserve::not_met) standing.text += "; the reserve is not met";
  return standing;
}

std::string describe_own_bid(const sale::LotEntry& lot, const OwnLots& own) {
  const std::string standing = own.standing(lot.view);
  if (standing.empty()) return {};
  if (standing == "voided") return "The auction house voided your bid.";
  const sale::Amount highest = own.highest(lot.terms.number);
  const bool is_sealed = lot.terms.kind >= sale::Kind::sealed;
  if (highest == 0)
    return is_sealed && standing == "waits" ? "You placed a sealed bid. This screen cannot check it." : "";
  const bool bids_automatically = standing == "waits" || (standing == "leads" && highest > lot.view.price.minor);
  const char* label = is_sealed            ? "Your sealed bid is "
                      : bids_automatically ? "Your maximum is "
                                           : "Your highest bid is ";
  return label + format({highest, lot.view.price.currency}) + ".";
}

}  // namespace

SelectionWatch::SelectionWatch(Cluster& cluster, OwnNames user, const std::string& id)
    : cluster_(cluster),
      user_(std::move(user)),
      id_(id),
      likes_(cluster, id, [this](const likes::Count& count, bool /*restored*/) { details_.likes = count.total; }) {}

void SelectionWatch::arm(Trigger& trigger, GroupId group, Slot after, const Bytes& topic) {
  if (std::exchange(trigger.group, group) == group) return;
  const auto on_event = [&trigger](const client::Event& event) {
    trigger.stale = trigger.stale || !announces_bid(event);
  };
  const auto on_gap = [&trigger](const client::Resync& /*gap*/) { trigger.stale = true; };
  // A bid can follow the query within one log entry. An event that is already known only causes another read.
  trigger.watch = cluster_.connection().watch(group, after, 0, topic, {on_event, on_gap});
}

ClusterResult<void> SelectionWatch::catch_up(ListingWatch& listings) {
  const LotAddress address(id_);
  const auto watched = listings.find_sale(address.sale);
  ClusterResult<void> read;
  if (const auto* listed = listings.find_auction(id_)) {
    read = read_auction(*listed, listings.prices());
    if (read) read = read_chat({id_, listed->group, *listed});
  } else if (const auto* lot = watched ? watched->board.find(address.lot) : nullptr) {
    read = read_lot(*watched, sale::LotEntry(*lot));  // A copy, because events change the board.
    const RoomPlace room{address.sale, watched->remote.listed().group, {}};
    if (read) read = read_chat(room);
    if (read) poll_leader(room);
  } else {
    return fail(ErrorKind::not_found, id_ + " is not running");
  }
  if (read)
    read_likes();
  else
    bids_.stale = chat_.stale = true;
  return read;
}

ClusterResult<void> SelectionWatch::read_auction(const directory::Auction& listed, AuctionPrices& prices) {
  if (details_.listing.status == "closed") return {};
  if (!std::exchange(bids_.stale, false) && bids_.group == listed.group) return {};
  const auto shown = cluster_.show(listed);
  if (!shown) return fail(shown.error());
  const auction::Summary& summary = shown->value;
  arm(bids_, listed.group, shown->outcome.slot, {});
  const auto history = expect<auction::History, auction::Answer>(cluster_.connection().query(
      listed.group, wire::encode_as<auction::Question>(auction::AskHistory{first_shown(summary.bids), kShownBids})));
  if (!history) return fail(history.error());

  details_.bids.clear();
  for (const auto& bid : history->bids) {
    if (bid.ordinal > summary.bids) break;
    details_.bids.push_back({bid.time, bid.bidder, format(bid.amount), bid.bidder == user_.bidder});
  }
  const bool closed = summary.outcome.has_value();
  const std::string high_bidder = summary.leading ? summary.leading->bidder : "";
  prices.record(listed.group, summary, std::ranges::any_of(details_.bids, &BidLine::own));
  details_.listing = prices.listing_of(listed);
  details_.price = format(summary.leading ? summary.leading->amount : summary.terms.start_price);
  details_.minimum = closed ? "" : format(summary.enough);
  details_.bid_count = summary.bids;
  details_.standing = closed && !summary.outcome->winner ? screen::Span{"Not sold"}
                                                         : standing_of(high_bidder, high_bidder == user_.bidder,
                                                                       !details_.listing.standing.empty(), closed);
  return {};
}

ClusterResult<void> SelectionWatch::read_lot(WatchedSale& watched, const sale::LotEntry& lot) {
  const Currency currency = lot.view.price.currency;
  const sale::Paddle own = watched.own.owns(lot.view.leader) ? lot.view.leader : watched.own.paddle();
  if (shown_lot_ != lot.view || shown_paddle_ != own) {
    const auto page = watched.remote.call(sale::AskBids{lot.terms.number, first_shown(lot.view.bids)});
    if (!page) return fail(page.error());
    details_.bids.clear();
    for (const sale::Offer& bid : page->bids) {
      if (std::ranges::binary_search(page->voided, bid.ordinal)) continue;
      const bool outbid = std::ranges::binary_search(page->outbid, bid.ordinal);
      std::string amount = outbid ? "outbid" : bid.amount == 0 ? "private" : format({bid.amount, currency});
      if (bid.maximum && !page->at_prices && lot.terms.kind == sale::Kind::english) amount.insert(0, "max ");
      details_.bids.push_back({bid.time, paddle_label(bid.paddle), amount, watched.own.owns(bid.paddle)});
    }
    // A list of the bids as they were placed omits the leading maximum bid. Its price is public, but its time is
    // unknown.
    const BidLine leading{{}, paddle_label(lot.view.leader), format(lot.view.price), watched.own.owns(lot.view.leader)};
    const auto is_leading = [&](const BidLine& bid) {
      return bid.bidder == leading.bidder && bid.amount == leading.amount;
    };
    if (!page->at_prices && !has_ended(lot.view.state) && lot.view.leader != 0 &&
        std::ranges::none_of(details_.bids, is_leading))
      details_.bids.push_back(leading);
    shown_paddle_ = own;
    shown_lot_ = lot.view;
  }
  details_.standing = standing_in(lot, watched.own);
  details_.own_bid = describe_own_bid(lot, watched.own);
  const sale::LotView view = view_at(lot, watched.board.now());  // The price of a Dutch lot falls without an event.
  details_.listing = watched.listing_of(lot);
  details_.price = details_.listing.price ? format(*details_.listing.price) : "";
  details_.minimum = view.enough == 0 ? "" : format({view.enough, currency});
  details_.bid_count = view.bids;
  return {};
}

ClusterResult<void> SelectionWatch::read_chat(const RoomPlace& place) {
  if (!std::exchange(chat_.stale, false) && (!chat_.group || chat_.group == place.group)) return {};
  const auto room = look_into_room(cluster_, place, {}, kChatLinesToRead);
  if (!room && room.error().kind == ErrorKind::unavailable) return fail(room.error());
  if (!room) {
    details_.chat = {"Cannot show the chat: " + room.error().message};
    return {};
  }
  arm(chat_, place.group, room->outcome.slot, room->value.topic);
  leader_ = room->value.leader;
  details_.chat.clear();
  for (const chat::Line& said : room->value.lines) {
    if (said.kind == chat::LineKind::said || said.kind == chat::LineKind::going)
      details_.chat.push_back(said.who + ": " + said.text);
    if (said.kind == chat::LineKind::notice) details_.chat.push_back(said.who + " " + said.text);
  }
  return {};
}

/// A sale announces a new leader only if its room has members. This read adds no log entry.
void SelectionWatch::poll_leader(const RoomPlace& place) {
  if (bus::steady_now() < poll_leader_at_) return;
  const auto outcome =
      cluster_.connection().local(place.group, wire::encode_as<chat::Question>(chat::AskRoom{place.room, {}, 0}));
  const auto room = expect<chat::RoomState, chat::Answer>(outcome);
  if (room && room->leader != leader_) chat_.stale = true;
  poll_leader_at_ = bus::steady_now() + 1s;
}

/// The first like in a cluster creates the group that counts them. If that group fails, bidding continues.
void SelectionWatch::read_likes() {
  if (bus::steady_now() < read_likes_at_) return;
  ClusterResult<void> read;
  if (likes_.is_watching())
    read = likes_.catch_up();
  else if (const auto groups = cluster_.standing_near();
           groups && std::ranges::count(*groups, std::string("likes"), &directory::StandingGroup::name) > 0)
    read = likes_.begin();
  read_likes_at_ = bus::steady_now() + (read ? 1s : 10s);
}

}  // namespace gavel::cli::bid_screen
