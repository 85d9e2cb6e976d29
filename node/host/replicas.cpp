#include "node/host/replicas.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <memory_resource>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/lives.hpp"
#include "common/base/print.hpp"
#include "common/hosting/records.hpp"
#include "common/hosting/topics.hpp"
#include "common/order/outages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/host/database_machine.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/pool_topics.hpp"

namespace gavel::host {
namespace {

/// A log may hold so much of what one alone may (Options::compact_bytes), however many there are.
constexpr std::size_t kLeastShare = 16;
/// Each may mean a snapshot.
constexpr std::size_t kToldAtOnce = 4;
/// Replicas are counted in the low 24 bits of the incarnation. Beyond them the others would take the count for a later
/// life of this node, and the node for an old copy.
constexpr std::uint64_t kMostStarts = 16'000'000;

/// Of the events that are kept beside a log of such a size: what a large entry brings about, in any case.
EventHistory::Bounds bounds_beside(std::size_t log_room) {
  constexpr std::size_t kLeast = 256U << 10U;
  EventHistory::Bounds bounds;
  bounds.bytes = std::clamp(log_room / 8, kLeast, bounds.bytes);
  return bounds;
}

const wire::Beat* beat_in(const order::Event& event) {
  const auto* received = std::get_if<order::Received>(&event);
  return received ? std::get_if<wire::Beat>(&received->message) : nullptr;
}

/// What a restart would read from the replica's log, once all its writes are durable.
order::Recovered stored_log_of(const order::Replica& replica) {
  order::Recovered stored;
  stored.promised = replica.promised();
  for (const auto& record : replica.durable_state()) {
    if (record.kind == order::PersistKind::promise)
      stored.copied_from = wire::decode<wire::PromiseRecord>(*record.bytes.joined()).value().copied_from;
    else if (record.kind == order::PersistKind::snapshot)
      stored.snapshot = wire::decode<wire::SnapshotRecord>(*record.bytes.joined()).value();
    else if (record.kind == order::PersistKind::append)
      stored.entries.push_back(wire::decode<wire::FullEntry>(*record.bytes.joined()).value());
  }
  return stored;
}

}  // namespace

bool has_closing(const Hosted& hosted) {
  return hosted.machine().handles_outages() && has(hosted.replica->level(), Feature::stall_outages) &&
         hosted.serves() && hosted.replica->config().is_voter(hosted.self.uid) && hosted.machine().next_deadline();
}

Topic topic_of(GroupId group, order::Lane lane) {
  const auto topic = hosting::topic_of(group, lane);
  return {topic.data(), topic.size()};
}
Bytes topic_prefix(GroupId group) { return hosting::topic_prefix(group); }

Replicas::Replicas(const NodeSetup& setup, Counters& counters)
    : setup_(setup), counters_(counters), log_level_(setup.log_level) {}

void Replicas::start(Now now, GroupId group, bool observer, order::Recovered recovered,
                     std::unique_ptr<ServiceMachine> machine, NodeEffects& effects) {
  GAVEL_CHECK(!hosted_.contains(group), "a group lives on a node once");
  order::Setup setup;
  setup.options = setup_.options;
  setup.options.narrate = log_level_ == LogLevel::trace;
  setup.options.batch_gap = machine->batch_gap();
  const auto room = log_room();
  setup.options.compact_bytes = room;
  setup.group = group;
  // A later replica of the same group in this life must not number its stream from 1 again: it is a life of its own.
  setup.self = {setup_.self.uid, {setup_.self.incarnation.value + ++lives_}};
  const auto self = setup.self;
  if ((self.incarnation.value & kReplicaCount) == kMostStarts)
    effects.exit = Exit{1, "this process has reached its limit of 16 million replica starts; restart the node"};
  setup.participation = observer ? order::Participation::observer : order::Participation::member;
  setup.served = now.wall;
  setup.options.keeps_pace = machine->keeps_pace();
  setup.seed = setup_.seed ^ (group.value * 0x9e3779b97f4a7c15ULL) ^ lives_;
  setup.held = holds_new_;
  auto replica = std::make_unique<order::Replica>(std::move(setup), std::move(recovered), std::move(machine), now);
  const Slot start_slot = replica->commit();
  const Slot kept = replica->last();
  hosted_.emplace(group, Hosted{group,
                                lives_,
                                self,
                                observer,
                                std::move(replica),
                                EventHistory(start_slot, bounds_beside(room)),
                                {},
                                now.at,
                                kept,
                                now.at,
                                now.at,
                                room});
  deadlines_.emplace(kNever, group);
  note_deadline(hosted_.at(group));
  in_upkeep_.emplace(group, hosted_.at(group));
  effects.subscriptions.push_back({topic_prefix(group), true});
  if (storage_failed_ && !observer) step(now, group, order::StorageFailed{}, effects);
  if (draining_ && !observer) step(now, group, order::SetDraining{true}, effects);
  if (rest_ > Duration{} && group != kDirectoryGroup) step(now, group, order::SetRest{rest_}, effects);
  changed_.push_back(group);
}

void Replicas::start_member(Now now, GroupId group, order::Recovered recovered, std::unique_ptr<ServiceMachine> machine,
                            NodeEffects& effects) {
  if (const auto* present = find(group)) {
    GAVEL_CHECK(present->observer, "a member is not started twice");
    stop(group, effects);
  }
  start(now, group, false, std::move(recovered), std::move(machine), effects);
}

void Replicas::found(Now now, GroupId group, const wire::Config& config, Level level,
                     std::unique_ptr<ServiceMachine> machine, NodeEffects& effects, WallTime begins,
                     wire::Policy order) {
  order::Recovered recovered;
  recovered.snapshot = order::genesis(config, *machine, level, begins, order);
  write(hosting::operation_for_genesis(group, *recovered.snapshot), effects);
  start_member(now, group, std::move(recovered), std::move(machine), effects);
}

void Replicas::found_from(Now now, GroupId group, order::Recovered recovered, NodeEffects& effects) {
  auto machine = setup_.services.blank(recovered.snapshot->service, setup_.machine_of(group));
  write(hosting::operation_for_promise(group, {recovered.promised}), effects);
  write(hosting::operation_for_genesis(group, *recovered.snapshot), effects);
  start_member(now, group, std::move(recovered), std::move(machine), effects);
}

void Replicas::restart_from(Now now, GroupId group, order::Recovered recovered, std::vector<store::Operation> first,
                            NodeEffects& effects) {
  drop(group, {}, effects);
  for (auto& operation : first) write(std::move(operation), effects);
  found_from(now, group, std::move(recovered), effects);
}

// The new replica takes its whole log and its promise as durable, so no write may be pending.
bool Replicas::reopen(Now now, GroupId group, NodeEffects& effects) {
  const Hosted& hosted = hosted_.at(group);
  const bool writing = std::ranges::find(awaited_, group, &Awaited::group) != awaited_.end();
  if (writing || storage_failed_ || hosted.observer || hosted.replica->blank() || hosted.replica->held()) return false;
  auto stored = stored_log_of(*hosted.replica);
  const auto service = hosted.machine().kind();
  const WallTime served = hosted.replica->served();
  drop(group, {}, effects);
  start_member({now.at, served}, group, std::move(stored), setup_.services.blank(service, setup_.machine_of(group)),
               effects);
  step(now, group, order::Tick{}, effects);
  return true;
}

void Replicas::clear_away(GroupId group, NodeEffects& effects) {
  GAVEL_CHECK(!find(group), "a living group is stopped");
  write(hosting::operation_for_removal(group), effects);
  setup_.services.clear_away(setup_.machine_of(group));
}

void Replicas::start_observer(Now now, GroupId group, std::unique_ptr<ServiceMachine> machine, NodeEffects& effects) {
  ++counters_.observers_started;
  start(now, group, true, {}, std::move(machine), effects);
}

void Replicas::stop(GroupId group, NodeEffects& effects) {
  const auto* hosted = find(group);
  if (!hosted) return;
  if (hosted->observer)
    drop(group, {}, effects);
  else
    drop(group, hosting::operation_for_removal(group), effects);
}

void Replicas::retire(GroupId group, std::string name, Bytes archive, NodeEffects& effects) {
  drop(group, hosting::operation_for_retirement(group, std::move(name), std::move(archive)), effects);
}

void Replicas::drop(GroupId group, std::optional<store::Operation> last_write, NodeEffects& effects) {
  const bool durable = last_write.has_value();
  if (last_write) write(*std::move(last_write), effects);
  if (group == kDirectoryGroup) {
    pool_ = {};
    if (std::exchange(quiet_, false)) narrow_subscription(false, effects);
  }
  effects.subscriptions.push_back({topic_prefix(group), false});
  if (const auto* hosted = find(group)) deadlines_.erase({hosted->deadline, group});
  in_upkeep_.erase(group);
  all_kept_up_ = kLongAgo;  // they go one at a time
  hosted_.erase(group);
  if (durable) setup_.services.clear_away(setup_.machine_of(group));
}

Hosted* Replicas::find(GroupId group) {
  const auto it = hosted_.find(group);
  return it == hosted_.end() ? nullptr : &it->second;
}

const Hosted* Replicas::find(GroupId group) const {
  const auto it = hosted_.find(group);
  return it == hosted_.end() ? nullptr : &it->second;
}

bool Replicas::step(Now now, GroupId group, order::Event&& event, NodeEffects& effects) {
  auto* hosted = find(group);
  if (hosted) step(now, *hosted, std::move(event), effects);
  return hosted != nullptr;
}

void Replicas::note_deadline(Hosted& hosted) {
  if (std::exchange(hosted.rests, hosted.replica->rests()) && !hosted.rests) in_upkeep_.emplace(hosted.group, hosted);
  const TimePoint former = std::exchange(hosted.deadline, hosted.replica->next_deadline());
  if (former == hosted.deadline) return;
  auto entry = deadlines_.extract({former, hosted.group});
  entry.value().first = hosted.deadline;
  deadlines_.insert(std::move(entry));
}

const std::vector<GroupId>& Replicas::due_by(TimePoint at) {
  due_.clear();
  for (auto next = deadlines_.begin(); next != deadlines_.end() && next->first <= at; ++next)
    due_.push_back(next->second);
  std::sort(due_.begin(), due_.end());
  return due_;
}

void Replicas::begin_upkeep(Now now, bool all) {
  if (all || now.at - all_kept_up_ >= rest_) {
    if (!all_in_upkeep()) in_upkeep_.insert(hosted_.begin(), hosted_.end());
    all_kept_up_ = now.at;
    return;
  }
  std::erase_if(in_upkeep_, [&](const auto& entry) {
    const Hosted& hosted = entry.second;
    if (!hosted.rests || hosted.log_room != log_room()) return false;
    const auto due = hosted.replica->leads() ? hosted.machine().next_deadline() : std::nullopt;
    return !due || *due - hosted.replica->time(now) > 2 * rest_;
  });
}

void Replicas::tick(Now now, NodeEffects& effects) {
  for (const GroupId group : due_by(now.at)) step(now, group, order::Tick{}, effects);
}

void Replicas::beat_along(Now now, NodeEffects& effects) {
  if (!beats_pass_) return;
  for (const GroupId group : due_by(now.at + setup_.options.heartbeat)) {
    Hosted& hosted = hosted_.at(group);
    if (now.at - hosted.beaten < setup_.options.heartbeat / 2) continue;
    hosted.beaten = now.at;  // an observer does not beat, and looks round as often
    step(now, hosted, order::BeatEarly{}, effects);
  }
  beats_pass_ = false;
}

void Replicas::step(Now now, Hosted& hosted, order::Event&& event, NodeEffects& effects) {
  const Duration pause = now.at - std::exchange(stepped_at_, now.at);
  if (pause >= order::kShortestOutage)
    for (auto& [group, each] : hosted_)
      if (each.rests) step(now, each, order::StoodStill{pause}, effects);
  const Slot applied = hosted.replica->commit();
  const Slot last = hosted.replica->last();
  const wire::Role role = hosted.replica->role();
  const bool metadata = hosted.group == kDirectoryGroup;
  // Reports arrive at a voter all the time, and would double the rate of its heartbeats.
  if (const auto* beat = beat_in(event); beat && (!metadata || quiet_ || beat->rest == Duration{})) beats_pass_ = true;
  scratch_.clear();
  hosted.replica->step(now, std::move(event), scratch_);
  note_deadline(hosted);
  if (metadata && quiet_ != hosted.replica->quiet()) {
    quiet_ = !quiet_;
    narrow_subscription(quiet_, effects);
  }
  count_verdicts(hosted, applied);
  time_commits(now, hosted, last);
  note_beat(now, hosted);
  emit(hosted, effects);
  if (hosted.replica->commit() != applied || hosted.replica->role() != role) changed_.push_back(hosted.group);
}

/// A fresh request is answered with a slot that this very step applied, a repeated one with that of its first time.
void Replicas::count_verdicts(const Hosted& hosted, Slot applied_before) {
  for (const auto& answer : scratch_.answers) {
    if (answer.status != wire::AnswerStatus::ok || answer.slot <= applied_before) continue;
    if (const auto verdict = hosted.machine().verdict_of(answer.body))
      ++counters_.metrics.verdicts[{hosted.machine().kind(), *verdict}];
  }
}

void Replicas::time_commits(Now now, Hosted& hosted, Slot last_before) {
  if (!hosted.replica->leads()) return hosted.times.clear();
  hosted.times.appended(now.at, last_before, hosted.replica->last());
  hosted.times.committed(now.at, hosted.replica->commit(), counters_.metrics.commit);
}

void Replicas::note_beat(Now now, Hosted& hosted) {
  for (const auto& multicast : scratch_.multicasts)
    if (multicast.lane == order::Lane::beat) {
      hosted.beaten = now.at;
      beats_pass_ = true;
    }
}

void Replicas::emit(Hosted& hosted, NodeEffects& effects) {
  const wire::Envelope envelope{setup_.cluster, hosted.group, hosted.self.uid, hosted.self.incarnation};
  for (const auto& multicast : scratch_.multicasts) {
    effects.publishes.push_back(
        {topic_for(hosted.group, multicast, hosted.self.uid), wire::seal(envelope, multicast.message)});
    counters_.count_out(effects.publishes.back().frame);
  }
  for (const auto& unicast : scratch_.unicasts) {
    effects.peers.push_back({unicast.to, wire::seal(envelope, unicast.message)});
    counters_.count_out(effects.peers.back().frame);
    counters_.metrics.count(unicast);
  }
  GAVEL_CHECK(!hosted.observer || scratch_.persists.empty(), "an observer keeps nothing on the disk");
  for (const auto& persist : scratch_.persists) {
    write(hosting::operation_for(hosted.group, persist), effects);
    awaited_.push_back({last_ticket_, hosted.group, hosted.life, persist.ticket});
  }
  if (answers_.empty()) answers_.reserve(scratch_.answers.size());
  for (auto& answer : scratch_.answers) answers_.emplace_back(hosted.group, std::move(answer));
  narrate(hosted, effects);
  hosted.history.append(scratch_.events);
}

void Replicas::narrate(Hosted& hosted, NodeEffects& effects) {
  for (auto& note : scratch_.notes) {
    counters_.metrics.count(note);
    if (note.kind == order::NoteKind::snapshot_installed) hosted.history.restart(hosted.replica->base());
    if (note.kind == order::NoteKind::diverged) {
      if (const auto* machine = database_machine_of(hosted.machine()))
        if (const auto condition = machine->condition(); !condition.failure.empty())
          note.text += ". The error in " + condition.path + " was: " + condition.failure;
      hosted.fault = note.text;
      if (hosted.replica->retakes_state()) ++counters_.metrics.integrity.replica_corruptions;
    }
    hosted.repaired = hosted.repaired || note.kind == order::NoteKind::repaired;
    effects.notes.push_back({hosted.group, note.kind, std::move(note.text), hosted.replica->promised()});
  }
}

void Replicas::write(store::Operation operation, NodeEffects& effects) {
  ++counters_.disk_writes;
  effects.writes.push_back({++last_ticket_, std::move(operation)});
}

void Replicas::on_durable(Now now, DiskTicket upto, NodeEffects& effects) {
  std::array<std::byte, 2048> room;  // A sync of up to 32 groups allocates nothing.
  std::pmr::monotonic_buffer_resource memory(room.data(), room.size());
  std::pmr::map<GroupId, std::pair<std::uint64_t, order::Ticket>> reached(&memory);
  for (; !awaited_.empty() && awaited_.front().disk <= upto; awaited_.pop_front())
    reached[awaited_.front().group] = {awaited_.front().life, awaited_.front().ticket};
  for (const auto& [group, last] : reached) {
    const auto* hosted = find(group);
    if (hosted && hosted->life == last.first) step(now, group, order::Persisted{last.second}, effects);
  }
}

void Replicas::on_storage_failed(Now now, NodeEffects& effects) {
  storage_failed_ = true;
  awaited_.clear();
  for (auto& [group, hosted] : hosted_)
    if (!hosted.observer) step(now, hosted, order::StorageFailed{}, effects);
}

// These writes follow all earlier ones in the same queue, and the store makes them durable in one round.
void Replicas::rewrite_log(NodeEffects& effects) {
  if (storage_failed_) return;
  for (const auto& [group, hosted] : hosted_)
    for (const auto& persist : hosted.replica->durable_state()) write(hosting::operation_for(group, persist), effects);
}

void Replicas::set_draining(Now now, bool draining, NodeEffects& effects) {
  if (draining_ == draining) return;
  draining_ = draining;
  step_all(now, order::SetDraining{draining}, effects);
}

void Replicas::set_rest(Now now, Duration pace, NodeEffects& effects) {
  if (std::exchange(rest_, pace) == pace) return;
  for (auto& [group, hosted] : hosted_)
    if (group != kDirectoryGroup) step(now, hosted, order::SetRest{pace}, effects);
}

void Replicas::set_pooled(Now now, bool pooled, NodeEffects& effects) {
  constexpr Duration kLongestPace = 500ms;  // Several parts of a node expect a sign of life every second.
  order::SetPool pool;
  if (pooled)
    pool = {std::max(setup_.options.heartbeat, std::min(setup_.options.suspicion, kLongestPace)),
            rest_ > Duration{} && hosted_.size() > 1};
  if (std::exchange(pool_, pool) != pool) step(now, kDirectoryGroup, pool, effects);
}

void Replicas::set_log_level(Now now, LogLevel level, NodeEffects& effects) {
  effects.log_level = level;
  const bool slots = level == LogLevel::trace;
  if (slots != (log_level_ == LogLevel::trace)) step_all(now, order::SetNarration{slots}, effects);
  log_level_ = level;
}

std::size_t Replicas::log_room() const {
  const auto most = setup_.options.compact_bytes;
  const std::size_t share = setup_.log_memory / std::bit_ceil(std::max<std::size_t>(hosted_.size(), 1));
  return std::clamp(share, most / kLeastShare, most);
}

void Replicas::share_memory(Now now, NodeEffects& effects) {
  const auto room = log_room();
  std::size_t told = 0;
  for (const auto& [group, kept_up] : in_upkeep_) {
    if (kept_up.log_room == room) continue;
    Hosted& hosted = hosted_.at(group);
    if (told++ == kToldAtOnce) break;
    hosted.log_room = room;
    hosted.history.bound(bounds_beside(room));
    step(now, hosted, order::SetLogRoom{room}, effects);
  }
}

TimePoint Replicas::next_deadline() const { return deadlines_.empty() ? kNever : deadlines_.begin()->first; }

}  // namespace gavel::host
