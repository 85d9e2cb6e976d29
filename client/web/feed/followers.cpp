#include "client/web/feed/followers.hpp"

#include <algorithm>
#include <utility>

#include "client/web/api/json.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::web {

Followers::~Followers() {
  for (const auto& [time, follower] : schedule_)
    if (const auto channel = follower->channel.lock()) channel->close();
}

void Followers::join(const std::shared_ptr<Channel>& channel, const std::string& greeting, SharedBytes backlog,
                     Board::Version seen) {
  constexpr std::size_t kMaxInput = std::size_t{24} << 10U;
  // The visitors' batches are spread over the interval, so that no bid waits behind a message to everyone.
  constexpr std::int64_t kPhases = 100;
  const TimePoint now = host_.now();
  const auto follower = std::make_shared<Follower>();
  follower->channel = channel;
  follower->backlog = std::move(backlog);
  follower->seen = seen;
  follower->joined_at = follower->sent_at = now;
  follower->batch_at = now - (now - TimePoint()) % kBatchInterval + kBatchInterval * (joins_++ % kPhases) / kPhases;
  follower->turn = schedule_.emplace(now, follower);
  channel->accept_messages(kMaxInput, [this, weak = std::weak_ptr(follower)](std::string_view text) {
    const auto sender = weak.lock();
    return sender ? receive(*sender, text) : std::string_view();
  });
  send(*follower, *channel, greeting + R"(,"elapsed":0,"selection":0)");
  host_.wake_within({});
}

// ---- messages from visitors -------------------------------------------------------------------------------------

std::string_view Followers::receive(Follower& follower, std::string_view text) {
  constexpr std::string_view kInvalid =
      R"(invalid message: send {"selection": N, "lots": ["1"], "open": "2"}, or {"ack": N} with the server's number)";
  const TimePoint now = host_.now();
  follower.input_paid_until = std::max(follower.input_paid_until, now) + 5ms * (1 + std::ssize(text) / 1024);
  if (follower.input_paid_until > now + 1s)
    return "too many messages: wait until the server confirms a selection before you send the next";

  // Deep nesting could overflow the stack, and many keys take quadratic time to parse. A valid message has few of both.
  constexpr std::ptrdiff_t kMaxArraysAndKeys = 32;
  if (std::ranges::count(text, '[') + std::ranges::count(text, ':') > kMaxArraysAndKeys) return kInvalid;
  Json message = Json::parse(text, nullptr, false);
  if (!message.is_object()) return kInvalid;
  if (message.contains("ack")) {
    const Json& ack = message["ack"];
    if (!ack.is_number_unsigned() || ack.get<std::uint64_t>() > follower.ack_requested) return kInvalid;
    if (follower.is_blocked()) wake(follower, now);
    follower.acknowledged = std::max(follower.acknowledged, ack.get<std::uint64_t>());
    return {};
  }

  const Json open = message.value("open", Json(""));
  if (!message["selection"].is_number_unsigned() || !message["lots"].is_array() || !open.is_string()) return kInvalid;
  if (message["lots"].size() > kMaxLots) return "too many lots: select at most 1000, or use the whole feed";
  Selection selection{message["selection"].get<std::uint64_t>(), {}, {}};
  message["lots"].push_back(open);
  for (const Json& lot : message["lots"]) {
    if (!lot.is_string()) return kInvalid;
    if (const auto& number = lot.get_ref<const std::string&>(); sale::is_lot_number(number))
      selection.lots.insert(number);
  }
  if (const auto& number = open.get_ref<const std::string&>(); selection.lots.contains(number)) selection.open = number;
  follower.requested = std::move(selection);
  wake(follower, std::max(now, follower.select_at));
  return {};
}

void Followers::select(Follower& follower, const Selection& selection) {
  if (!follower.open.empty()) lots_.at(follower.open)->viewers.erase(&follower);
  for (auto each = follower.lots.begin(); each != follower.lots.end();) {
    if (selection.lots.contains(each->first)) {
      ++each;
      continue;
    }
    const auto lot = lots_.find(each->first);
    each = follower.lots.erase(each);
    if (lot->second.use_count() == 1) lots_.erase(lot);
  }
  for (const std::string& number : selection.lots) {
    auto& lot = lots_[number];
    if (!lot) lot = std::make_shared<Lot>();
    follower.lots[number].lot = lot;
  }
  if (std::exchange(follower.open, selection.open) != selection.open) follower.sent_history.reset();
  if (follower.open.empty()) return;
  Lot& open = *lots_.at(follower.open);
  // A history is kept current only while its lot has viewers.
  if (open.viewers.empty() && open.is_history_stale) open.history.reset();
  open.viewers.insert(&follower);
}

// ---- changes in the sale ----------------------------------------------------------------------------------------

void Followers::on_view_changed(const std::string& number, bool is_at_rostrum) {
  std::vector<Follower*> audience;
  if (const auto found = lots_.find(number); found != lots_.end()) {
    Lot& lot = *found->second;
    ++lot.revision;
    lot.is_history_stale = true;
    if (!is_at_rostrum) audience.assign(lot.viewers.begin(), lot.viewers.end());
  }
  if (is_at_rostrum) {
    rostrum_version_ = board_.broadcast_version();
    for (const auto& [time, follower] : schedule_) audience.push_back(follower.get());
  }
  // Without a pause between a visitor's messages, a bidding war in front of a crowd would use the whole thread.
  const Duration pause = std::clamp<Duration>(30us * std::ssize(audience), 20ms, kBatchInterval);
  const TimePoint now = host_.now();
  for (Follower* follower : audience)
    if (!follower->is_blocked()) wake(*follower, std::max(now, follower->sent_at + pause));
}

void Followers::expire_histories() {
  for (const auto& [number, lot] : lots_) lot->is_history_stale = true;
}

void Followers::refresh_history(const std::string& number, TimePoint now) {
  const std::shared_ptr<Lot>& open = lots_.at(number);
  if (!open->is_history_stale || now < open->history_due) return;
  open->is_history_stale = false;
  open->history_due = kNever;
  host_.read_history(number, [this, number, weak = std::weak_ptr(open)](const std::optional<std::string>& json) {
    const auto lot = weak.lock();
    if (!lot) return;
    const TimePoint read_at = host_.now();
    lot->history_due = read_at + (json ? 400ms : 2000ms);
    lot->is_history_stale = lot->is_history_stale || !json;
    if (!json) return;
    std::string member = R"(,"history":{)" + text_of(number) + ':' + *json + '}';
    if (!lot->history || *lot->history != member) lot->history = share(std::move(member));
    for (Follower* viewer : lot->viewers)
      if (!viewer->sent_history) wake(*viewer, read_at);
  });
}

// ---- sending ----------------------------------------------------------------------------------------------------

void Followers::reschedule(Follower& follower, TimePoint time) {
  auto entry = schedule_.extract(follower.turn);
  entry.key() = time;
  follower.turn = schedule_.insert(std::move(entry));
}

void Followers::wake(Follower& follower, TimePoint time) {
  if (time >= follower.turn->first) return;
  reschedule(follower, time);
  if (follower.turn == schedule_.begin()) host_.wake_within(time - host_.now());
}

void Followers::send_due(const std::string& head) {
  // A bid needs several turns of the event loop, and waits for one slice in each.
  const TimePoint end = host_.now() + 1ms;
  while (!schedule_.empty()) {
    const TimePoint now = host_.now();
    Follower& follower = *schedule_.begin()->second;
    if (follower.turn->first > now || now > end) return host_.wake_within(follower.turn->first - now);
    const auto channel = follower.channel.lock();
    if (!channel) {
      select(follower, {});
      schedule_.erase(schedule_.begin());
      continue;
    }
    if (now >= follower.batch_at) {
      follower.is_batch_due = true;
      follower.batch_at += kBatchInterval * (1 + (now - follower.batch_at) / kBatchInterval);
    }
    reschedule(follower, std::min(serve(follower, *channel, head, now), follower.batch_at));
    if (!follower.open.empty()) refresh_history(follower.open, now);
  }
}

TimePoint Followers::serve(Follower& follower, Channel& channel, const std::string& head, TimePoint now) {
  if (follower.is_blocked()) return kNever;
  if (!channel.is_ready()) return now + 50ms;
  // A shared message cannot ask for its own acknowledgement.
  if (follower.sent - follower.ack_requested >= kAckBytes) {
    send(follower, channel, head);
    return now;
  }
  if (!follower.backlog && board_.broadcast_exceeds(follower.seen, kWindowBytes))
    follower.backlog = shared_update(std::exchange(follower.seen, board_.broadcast_version()), head);
  if (follower.backlog) {
    follower.sent += follower.backlog->size();
    channel.send(std::exchange(follower.backlog, {}));
    return now;
  }
  send_update(follower, channel, head, now);
  return follower.requested ? follower.select_at : kNever;
}

void Followers::send_update(Follower& follower, Channel& channel, const std::string& head, TimePoint now) {
  const bool is_batch = std::exchange(follower.is_batch_due, false);
  std::string members;
  if (follower.requested && now >= follower.select_at) {
    members = R"(,"selection":)" + std::to_string(follower.requested->id);
    select(follower, *follower.requested);
    follower.requested.reset();
    follower.select_at = now + kSelectionInterval;
  }
  std::vector<std::string> views;
  for (auto& [number, followed] : follower.lots) {
    const Lot& lot = *followed.lot;
    const bool is_open = number == follower.open;
    if (followed.sent_revision != lot.revision && (is_batch || is_open || followed.sent_revision == 0)) {
      followed.sent_revision = lot.revision;
      views.push_back(number);
    }
    if (is_open && lot.history && lot.history != follower.sent_history && (is_batch || !follower.sent_history)) {
      follower.sent_history = lot.history;
      members += *lot.history;
    }
  }
  // Every second batch is sent even if it is empty, so that a page notices a stalled link within 2 s.
  const bool needs_heartbeat = is_batch && now - follower.sent_at > kBatchInterval * 3 / 2;
  const bool has_broadcast = follower.seen < (is_batch ? board_.broadcast_version() : rostrum_version_);
  if (members.empty() && views.empty() && !has_broadcast && !needs_heartbeat) return;
  follower.sent_at = now;
  send(follower, channel,
       head + R"(,"elapsed":)" + std::to_string((now - follower.joined_at) / 1ms) +
           board_.broadcast_since(std::exchange(follower.seen, board_.broadcast_version()), views) + members);
}

void Followers::send(Follower& follower, Channel& channel, std::string text) {
  follower.sent += text.size();
  if (follower.sent - follower.ack_requested >= kAckBytes) {
    follower.ack_requested = follower.sent;
    text += R"(,"ack":)" + std::to_string(follower.sent);
  }
  text += '}';
  channel.send(share(std::move(text)));
}

/// A kept update cannot undo a later bid. Every message with a view also has all broadcast changes, so a visitor who
/// needs the update has received no view since it was built.
SharedBytes Followers::shared_update(Board::Version seen, const std::string& head) {
  constexpr std::size_t kMaxKept = 16;
  const Board::Version version = board_.broadcast_version();
  if (std::exchange(shared_version_, version) != version || shared_updates_.size() > kMaxKept) shared_updates_.clear();
  SharedBytes& text = shared_updates_[seen];
  if (!text) text = share(head + board_.broadcast_since(seen, {}) + '}');
  return text;
}

}  // namespace gavel::web
