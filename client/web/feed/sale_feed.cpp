#include "client/web/feed/sale_feed.hpp"

#include <algorithm>

#include "client/web/api/shape.hpp"
#include "client/web/feed/lot_json.hpp"
#include "client/web/storefront/bid_history.hpp"
#include "common/base/digest.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/services/likes.hpp"

namespace gavel::web {
namespace {

bool is_lot_at_rostrum(const sale::LotView& view) {
  return (view.state == sale::State::open || view.state == sale::State::paused) && view.end == WallTime{};
}

/// Omits what bids and their extensions change, but keeps whether the sale has closing times.
Bytes encode_without_bids(sale::SaleView view) {
  view.notices = 0;
  view.first_end = {};
  view.last_end.micros = view.last_end == WallTime{} ? 0 : 1;
  return wire::encode(view);
}

}  // namespace

SaleFeed::SaleFeed(Loop& loop, Reader reader)
    : Feed(loop, [link = reader.link] { return link->now(); }),
      link_(*reader.link),
      reader_(std::move(reader)),
      followers_timer_(loop, [this] { followers_.send_due(head(settle())); }),
      followers_(board(),
                 {bus::steady_now, [this](Duration time) { followers_timer_.within(std::max(time, Duration())); },
                  [this](const auto& lot, const auto& done) { read_open_history(lot, done); }}) {}

SaleFeed::~SaleFeed() {
  for (const auto& [arrived, visit] : waiting_)
    visit->answer(refusal(503, "unavailable", "the sale was archived or restored during the request; try again"));
}

void SaleFeed::serve_when_read(const Visit& visit) {
  wanted_at_ = bus::steady_now();
  if (place_ && (visit->request.upgrades || wanted_at_ < current_until_)) return respond(visit);
  waiting_.emplace_back(wanted_at_, visit);
  check();
}

void SaleFeed::respond(const Visit& visit) {
  if (!visit->request.upgrades || visit->request.query["feed"] != "selective") return serve(visit);
  const std::string& given = visit->request.query["from"];
  const Slot from = given == "now" ? Board::kUnplaced : Slot{number_in(given).value_or(0)};
  visit->upgrade([this, self = shared_from_this(), from](const auto& channel) { add_follower(channel, from); });
}

void SaleFeed::add_follower(const std::shared_ptr<Channel>& channel, Slot from) {
  const Slot place = settle();
  if (from && board().count_from(from, true) <= kMostOwnPieces)
    return followers_.join(channel, head(place) + board().broadcast_from(from), {}, board().broadcast_version());
  const SharedBytes everything = whole(false).plain;
  followers_.join(channel, head(from == Board::kUnplaced ? Slot{} : from), everything, whole_version());
}

void SaleFeed::read_open_history(const std::string& lot, const Followers::HistoryRead& done) {
  constexpr std::uint64_t kPushedRows = 6;
  const auto view = views_.find(lot);
  // A draft is read with a staff member's login, which must not be used for a history.
  if (view == views_.end() || is_draft()) return done({});
  // A shared response from the log entry of the last change may precede that change.
  const Slot after_change{slots_.at(lot).value + 1};
  read_bid_history(reader_, lot, view->second.bids, after_change, kPushedRows,
                   [done](const auto& json) { done(json ? std::optional(*json) : std::nullopt); });
}

bool SaleFeed::is_wanted() const {
  return !denied_ && (visitors() > 0 || bus::steady_now() < wanted_at_ + (is_draft() || archived_ ? 10s : 60s));
}

Link::Done SaleFeed::while_here(Link::Done done) {
  return [weak = weak_from_this(), done = std::move(done)](const client::Outcome& outcome) {
    if (const auto self = weak.lock()) done(outcome);
  };
}

void SaleFeed::ask(const Bytes& question, Link::Done done) { reader_.ask(question, while_here(std::move(done))); }

void SaleFeed::watch(Slot after, const Bytes& topic) {
  if (is_draft() || archived_ || watches_.contains(topic)) return;
  const auto on_gap = [this](const client::Resync& gap) {
    stale_ = true;
    if (!gap.restored) return;
    // After a restore is undone, the log indexes are lower than those that the feed has seen.
    heard_ = {};
    for (auto& [number, changed] : slots_) changed = {};
  };
  // From the beginning of that slot: the question may have stood in its middle.
  watches_[topic] = link_.connection().watch(reader_.group, after, 0, topic,
                                             {[this](const client::Event& event) { on_event(event); }, on_gap});
}

// ---- reading ----------------------------------------------------------------------------------------------------

void SaleFeed::put_view(const sale::SaleView& view) {
  archived_ = view.archived != WallTime{};
  // The conditions and notes can have many KB, which a busy sale must not send to every phone each second.
  const Bytes previous = std::exchange(sale_without_bids_, encode_without_bids(view));
  put("sale", {}, json_of(view), Board::kUnplaced,
      previous == sale_without_bids_ ? Board::Reach::followers : Board::Reach::everyone);
  put("decimals", {}, std::to_string(view.terms.limit.currency.exponent()));
  put("zone", {}, text_of(link_.zone_of(view.terms.zone)));
  put("draft", {}, is_draft() ? "true" : "false");
}

void SaleFeed::read() {
  if (!stale_ || std::exchange(reading_, true)) return;
  stale_ = false;
  reading_since_ = bus::steady_now();
  ask(wire::encode_as<sale::Question>(sale::AskSale{}), [this](const client::Outcome& outcome) {
    const auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
    if (!view) return end_reading(&outcome);
    edition_ = view->edition;
    put_view(*view);
    watch(outcome.slot, {});
    read_lots(outcome.slot, {});
  });
}

/// What has changed since the reading has `begun` comes as an event too, with its own slot.
void SaleFeed::read_lots(Slot begun, std::vector<std::string> order) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskLots{order.empty() ? "" : order.back()});
  ask(question, [this, begun, order = std::move(order)](const client::Outcome& outcome) mutable {
    const auto page = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!page) return end_reading(&outcome);
    // A read may add no log entry. The position must still pass `begun`, or each visitor would get all lots twice.
    if (order.empty()) heard_ = std::max({heard_, outcome.slot, begun.next()});
    for (const auto& lot : page->lots) {
      order.push_back(lot.terms.number);
      put_lot(lot, begun, outcome.slot);
    }
    if (page->lots.size() == sale::kMaxList) return read_lots(begun, std::move(order));
    put("order", {}, text_of(order), begun);
    is_draft() ? end_reading(nullptr) : read_room();
  });
}

/// An import of photographs causes one reading after the other. Only the lots that have changed become JSON again, so
/// that the serving thread stays free for bids.
void SaleFeed::put_lot(const sale::LotEntry& lot, Slot begun, Slot read_at) {
  const std::string& number = lot.terms.number;
  const Digest digest = digest_of(wire::encode(lot));
  Slot& changed = slots_[number];
  if (as_read_[number] == digest) {
    changed = std::max(changed, begun);
    touch("lots", number, begun);
    return touch("views", number, begun);
  }
  put("lots", number, listed_lot_json(lot), begun);
  // At the same index, the read has seen the whole entry, or else its response has arrived before the entry's events.
  if (changed > read_at) return;
  take(lot.view, begun);
  as_read_[number] = digest;
}

void SaleFeed::read_room() {
  ask(wire::encode_as<chat::Question>(chat::AskRoom{{}, {}, kLines}), [this](const client::Outcome& outcome) {
    const auto room = answer_in<chat::RoomState, chat::Answer>(outcome);
    if (!room) return end_reading(&outcome);
    for (const auto& line : room->lines) take(line);
    watch(outcome.slot, room->topic);
    end_reading(nullptr);
  });
}

void SaleFeed::end_reading(const client::Outcome* failure) {
  reading_ = false;
  if (failure) stale_ = true;
  if (!failure && !place_) place_ = {1};
  if (!failure) followers_.expire_histories();
  confirm(reading_since_, failure);
  if (!failure) read();
}

void SaleFeed::check() {
  // Polling would keep an archived sale in the node's memory.
  if (is_final()) return confirm(bus::steady_now(), nullptr);
  stale_ = stale_ || (is_draft() && !reading_);
  read();
  if (reading_ || std::exchange(asking_, true)) return;
  ask(wire::encode_as<sale::Question>(sale::AskSale{}),
      [this, begun = bus::steady_now()](const client::Outcome& outcome) {
        asking_ = false;
        const auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
        if (!view) return confirm(begun, &outcome);
        put_view(*view);
        stale_ = stale_ || view->edition != edition_;
        stale_ || reading_ ? read() : confirm(begun, nullptr);
      });
}

void SaleFeed::confirm(TimePoint begun, const client::Outcome* failure) {
  denied_ = is_draft() && failure && !is_outage(*failure);
  put("available", {}, failure ? "false" : "true");
  current_until_ = failure ? kNever : begun + kMostAge;
  expire_whole();
  for (auto& [arrived, visit] : std::exchange(waiting_, {})) {
    if (failure && !place_)
      visit->answer(refusal_for(*failure));
    else if (visit->request.upgrades || arrived < current_until_)
      respond(visit);
    else
      waiting_.emplace_back(arrived, std::move(visit));
  }
  if (!waiting_.empty()) check();
}

void SaleFeed::refresh() {
  put("visitors", {}, std::to_string(visitors()));
  check();
  if (is_draft()) return;
  link_.find_standing(requests::Group::likes, false, [this, weak = weak_from_this()](const auto& group) {
    if (group && !weak.expired()) read_likes(*group, reader_.sale + '/');
  });
}

void SaleFeed::read_likes(GroupId group, const std::string& from) {
  link_.connection().begin_local(group, wire::encode_as<likes::Question>(likes::AskCounts{from}), 1s,
                                 while_here([this, group, prefix = reader_.sale + '/'](const client::Outcome& outcome) {
                                   const auto page = answer_in<likes::Counts, likes::Answer>(outcome);
                                   if (!page) return;
                                   for (const auto& [thing, total] : page->counts)
                                     if (thing.starts_with(prefix) && slots_.contains(thing.substr(prefix.size())))
                                       put("likes", thing.substr(prefix.size()), std::to_string(total));
                                   if (page->next && page->next->starts_with(prefix)) read_likes(group, *page->next);
                                 }));
}

// ---- following --------------------------------------------------------------------------------------------------

void SaleFeed::on_event(const client::Event& event) {
  if (!event.topic.empty()) {
    const wire::Decoded<chat::Event> talk(event.body);
    if (const auto* said = talk.get_if<chat::Said>()) take(said->line);
    return;
  }
  const wire::Decoded<sale::Event> any(event.body);
  const auto* news = any.get_if<sale::LotNews>();
  // What the house does to a lot has a reason, and may have changed its terms.
  if (!news || !slots_.contains(news->lot.number) || (news->note && !news->note->reason.empty())) stale_ = true;
  if (news && news->note) put("notes", news->lot.number, json_of(*news->note), event.slot);
  // Until the board has been read again, a bid's view may be the first to show a change to the whole sale.
  if (news) take(news->lot, event.slot, !news->note && !stale_ && !reading_);
  heard_ = std::max(heard_, event.slot);
  read();
}

void SaleFeed::take(const sale::LotView& view, Slot slot, bool may_be_bid) {
  Slot& known = slots_[view.number];
  known = std::max(known, slot);
  as_read_.erase(view.number);
  if (unsettled_.empty()) send_soon();
  if (unsettled_.empty() && followers_.size() > 0) followers_timer_.within(1ms);
  sale::LotView& last = views_[view.number];
  Change& change = unsettled_[view.number];
  change.is_at_rostrum = change.is_at_rostrum || is_lot_at_rostrum(last) || is_lot_at_rostrum(view);
  const bool is_bid = may_be_bid && view.state == last.state && view.bids > last.bids;
  if (!is_bid || change.is_at_rostrum) change.reach = Board::Reach::everyone;
  last = view;
}

void SaleFeed::take(const chat::Line& line) {
  if (line.kind != chat::LineKind::said && line.kind != chat::LineKind::notice) return;
  put("lines", std::to_string(line.number), json_of(line));
  lines_.insert(line.number);
  if (lines_.size() > kLines) drop("lines", std::to_string(lines_.extract(lines_.begin()).value()));
}

/// Of a thousand bids for a lot in one round only the last becomes JSON.
Slot SaleFeed::settle() {
  for (const auto& [number, change] : std::exchange(unsettled_, {}))
    if (settled("views", number, lot_view_json(views_[number]), slots_[number], change.reach))
      followers_.on_view_changed(number, change.is_at_rostrum);
  if (!stale_ && !reading_) place_ = heard_;
  return place_;
}

}  // namespace gavel::web
