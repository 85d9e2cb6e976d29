#include "client/remote/chat_room.hpp"

#include <algorithm>

#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// Between two tries to read a room anew.
constexpr Duration kLookAgain = 500ms;
/// Programs say that they stay so often in a lease.
constexpr int kTimesInALease = 3;
/// Nodes come, and are called something.
constexpr Duration kLearnNames = 5s;

}  // namespace

ChatRoom::ChatRoom(Cluster& cluster, RoomPlace place, chat::Speaker who, Hooks hooks, bool names_room)
    : cluster_(cluster),
      place_(std::move(place)),
      who_(std::move(who)),
      hooks_(std::move(hooks)),
      names_room_(names_room),
      outbox_(cluster.connection(), place_, who_,
              {[this](const Outbox::Answered& answered) { on_answered(answered); },
               [this](const std::string& text) { hooks_.warn(text); }}) {}

ChatRoom::~ChatRoom() {
  if (staying_) cluster_.connection().forget(*staying_);
  if (learning_) cluster_.connection().forget(*learning_);
}

// ---- coming, looking, going -----------------------------------------------------------------------------------------

ClusterResult<void> ChatRoom::enter(std::uint32_t history) {
  auto names = cluster_.names();
  if (!names) return fail(names.error());
  names_ = *std::move(names);
  learn_at_ = bus::steady_now() + kLearnNames;
  const auto reply = require_in_room(cluster_, place_, chat::Enter{place_.room, who_});
  if (!reply) return fail(reply.error());
  renewed(reply->rules);
  const auto told = look_into_room(cluster_, place_, who_, history);
  if (!told) return fail(told.error());
  const auto& state = told->value;
  leader_ = state.leader;
  // What came before one entered is history, and told as much of as was asked for.
  for (const auto& line : state.lines) on_line(line);
  last_told_ = std::max(last_told_, state.last);
  seen_ = std::max(seen_, told->outcome.slot);
  for (const auto& member : state.members) people_.insert(member.name);
  Row row_of_room{{"event", "room"}};
  row_of_room.update(row(state, names_));
  hooks_.tell({std::move(row_of_room), describe(state, names_)});
  watch(told->outcome, state.topic);
  return {};
}

ClusterResult<chat::RoomState> ChatRoom::look(std::uint32_t lines) {
  auto names = cluster_.names();
  if (!names) return fail(names.error());
  names_ = *std::move(names);
  return look_into_room(cluster_, place_, who_, lines).map([](auto told) { return std::move(told.value); });
}

ClusterResult<void> ChatRoom::leave(Duration patience) {
  outbox_.clear();
  stay_at_ = kNever;
  if (over_) return {};
  const TimePoint until = bus::steady_now() + patience;
  outbox_.put(chat::Leave{place_.room, who_});
  while (!outbox_.empty() && bus::steady_now() < until) {
    if (interrupted()) return fail(ErrorKind::interrupted, "");
    cluster_.connection().turn(until);
    outbox_.tick();
  }
  return {};
}

// ---- lines ----------------------------------------------------------------------------------------------------------

void ChatRoom::watch(const client::Outcome& read, const Bytes& topic) {
  watch_.reset();
  // Without a position, lines of the read's own log entry come again. on_line() skips them.
  watch_ = cluster_.connection().watch(place_.group, read.slot, read.index.value_or(0), topic,
                                       {[this](const client::Event& event) { on_event(event); },
                                        [this](const client::Resync& resync) {
                                          if (!resync.restored && resync.slot != wire::kNoMoreEvents)
                                            return gap_.open();
                                          recovered_ = resync.recovered;
                                          (resync.restored ? restored_ : group_gone_) = true;
                                        }});
}

void ChatRoom::on_event(const client::Event& event) {
  const wire::Decoded<chat::Event> decoded(event.body);
  if (!decoded || restored_) return;
  if (const auto* said = decoded.get_if<chat::Said>(); said != nullptr && !gap_.hold(said->line)) on_line(said->line);
}

void ChatRoom::on_line(const chat::Line& line) {
  if (line.number <= last_told_) return;
  last_told_ = line.number;
  seen_ = std::max(seen_, line.slot);
  const Uid former = leader_;
  if (line.kind == chat::LineKind::serving) leader_ = line.node;
  if (line.kind == chat::LineKind::entered) people_.insert(line.who);
  if (line.kind == chat::LineKind::left || line.kind == chat::LineKind::lapsed) people_.erase(line.who);
  if (line.slot > former_) hooks_.tell(describe(place_.room, line, {&names_, former, names_room_}));
}

ClusterResult<void> ChatRoom::read_anew() {
  const std::uint64_t gaps = gap_.count();
  const auto now = look(chat::kMostKept);
  if (!now) return fail(now.error());
  const auto& state = *now;
  const auto repair = gap_.repair(gaps, state, last_told_);
  if (repair.is_incomplete)
    hooks_.warn("you missed messages in " + place_.room + ": the room no longer stores those before number " +
                std::to_string(repair.lines.empty() ? state.last + 1 : repair.lines.front().number));
  leader_ = state.leader;
  people_.clear();
  for (const auto& member : state.members) people_.insert(member.name);
  for (const auto& line : repair.lines) on_line(line);
  // Of what is not kept (who came and went) later events may still follow: last_told_ is not moved to state.last.
  return {};
}

ClusterResult<void> ChatRoom::go_on_restored() {
  auto now = place_.auction ? cluster_.auction(place_.room).map([&](const directory::Auction& auction) {
    return RoomPlace{place_.room, auction.group, auction};
  })
                            : find_room(cluster_, place_.room, true);
  if (!now) return fail(now.error());
  if (now->group == place_.group && !restored_)
    return fail(ErrorKind::not_found, "the room " + place_.room + " is closed: its auction has ended and was archived");
  if (now->group != place_.group) outbox_.move_to(*now);
  place_ = *std::move(now);
  hooks_.tell(
      {{{"event", "restored"}, {"room", place_.room}},
       harmless(place_.room) + (recovered_ ? " was recovered after it lost its quorum; its last messages may be lost"
                                           : " was restored from a backup; messages sent after the backup are lost")});
  group_gone_ = restored_ = false;
  gap_ = {};
  former_ = seen_;
  last_told_ = last_own_ = 0;
  return enter(chat::kMostKept);
}

// ---- what is said ---------------------------------------------------------------------------------------------------

void ChatRoom::on_answered(const Outbox::Answered& answered) {
  if (answered.reply) {
    const auto& reply = *answered.reply;
    if (reply.verdict == chat::Verdict::done) renewed(reply.rules);
    if (reply.room == place_.room) last_own_ = std::max(last_own_, reply.number);
    if (std::holds_alternative<chat::Leave>(answered.command)) return;
    if (std::holds_alternative<chat::Enter>(answered.command)) return on_reentry(reply);
  }
  if (hooks_.answered) hooks_.answered(answered);
}

void ChatRoom::on_reentry(const chat::RoomReply& reply) {
  if (reply.verdict == chat::Verdict::done) return;
  over_ = {kind_of(reply.verdict),
           "you are no longer in " + place_.room + " and cannot rejoin: " + harmless(reply.message)};
  outbox_.clear();
}

void ChatRoom::renewed(const chat::RoomRules& rules) {
  if (rules.lease > Duration::zero()) stay_every_ = rules.lease / kTimesInALease;
  stay_at_ = bus::steady_now() + stay_every_;
}

void ChatRoom::stay() {
  stay_at_ = bus::steady_now() + stay_every_;
  if (staying_) return;
  staying_ =
      cluster_.connection().begin_command(place_.group, wire::encode_as<chat::Command>(chat::Stay{place_.room, who_}),
                                          stay_every_, [this](const client::Outcome& outcome) {
                                            staying_.reset();
                                            const wire::Decoded<chat::Reply> reply(outcome.body);
                                            const auto* judged = reply.get_if<chat::RoomReply>();
                                            if (judged == nullptr) return;
                                            if (judged->verdict == chat::Verdict::done) return renewed(judged->rules);
                                            // Not heard of for too long, e.g. because the program was stopped.
                                            outbox_.put_first(chat::Enter{place_.room, who_});
                                          });
}

void ChatRoom::learn_names() {
  learn_at_ = bus::steady_now() + kLearnNames;
  if (learning_) return;
  learning_ =
      cluster_.connection().begin_local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskNodes{}),
                                        kLearnNames, [this](const client::Outcome& outcome) {
                                          learning_.reset();
                                          const wire::Decoded<directory::Answer> answer(outcome.body);
                                          const auto* nodes = answer.get_if<directory::Nodes>();
                                          if (nodes == nullptr) return;
                                          for (const auto& node : nodes->nodes) names_.learn(node.uid, node.name);
                                        });
}

void ChatRoom::tick() {
  if (over_) return;
  const TimePoint now = bus::steady_now();
  if (now >= learn_at_) learn_names();
  if (now >= stay_at_) stay();
  outbox_.tick();
  if ((!gap_.is_open() && !group_gone_ && !restored_) || now < look_again_) return;
  look_again_ = now + kLookAgain;
  const auto done = restored_ || (group_gone_ && place_.auction) ? go_on_restored() : read_anew();
  if (done) return;
  if (done.error().kind == ErrorKind::not_found) over_ = done.error();
  if (done.error().kind == ErrorKind::rejected) outbox_.put_first(chat::Enter{place_.room, who_});
}

TimePoint ChatRoom::next_deadline() const {
  if (over_) return kNever;
  TimePoint at = std::min({stay_at_, learn_at_, outbox_.next_deadline()});
  if (gap_.is_open() || group_gone_ || restored_) at = std::min(at, look_again_);
  return at;
}

}  // namespace gavel::cli
