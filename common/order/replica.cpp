#include "common/order/replica.hpp"

#include <algorithm>

#include "common/order/announcer.hpp"
#include "common/order/carrier.hpp"
#include "common/order/commitment.hpp"
#include "common/order/core.hpp"
#include "common/order/election.hpp"
#include "common/order/follower.hpp"
#include "common/order/invariants.hpp"
#include "common/order/leadership.hpp"
#include "common/order/mistakes.hpp"
#include "common/order/repair.hpp"
#include "common/order/sequencer.hpp"
#include "common/order/transfer.hpp"

namespace gavel::order {

wire::SnapshotRecord genesis(const wire::Config& config, const StateMachine& initial, Level level, WallTime stamp,
                             wire::Policy policy, ServiceVersion version) {
  wire::SnapshotRecord record;
  record.policy = policy;
  record.stamp = stamp;
  record.config = config;
  record.service = initial.kind();
  record.state = Applier::genesis(initial, level, version);
  return record;
}

namespace {

// A round is the last one plus one: no group lives to see this many. A sender that claims more is broken, and must not
// take the others with it.
constexpr std::uint64_t kMaxRound = 1ULL << 48U;

template <class Message>
bool is_plausible(const Message& message) {
  std::uint64_t highest = 0;
  const auto count = [&highest](const wire::Term& term) { highest = std::max(highest, term.round); };
  if constexpr (requires { message.term; }) count(message.term);
  if constexpr (requires { message.promised; }) count(message.promised);
  if constexpr (requires { message.heard_promise; }) count(message.heard_promise);
  if constexpr (requires { message.ack->term; })
    if (message.ack) count(message.ack->term);
  return highest < kMaxRound;
}

}  // namespace

// The parts, in the order in which they stand on each other, and the routing between them. Nothing is decided here.
struct Replica::Parts {
  Parts(Setup setup, Recovered recovered, std::unique_ptr<StateMachine> machine, Now now)
      : core(std::move(setup), std::move(recovered), std::move(machine), now) {
    choose();
  }

  // The ways of electing and carrying that belong to the group's policy. A blank member learns of it from its first
  // snapshot.
  void choose() {
    if (election && policy == core.policy()) return;
    policy = core.policy();
    election = make_election(policy, core, transfer);
    carrier = make_carrier(policy, core);
    core.election = election.get();
    core.carrier = carrier.get();
  }

  void on(Received& received) {
    if (core.held) return;  // whatever matters is said again
    std::visit(
        [&](auto& message) {
          if (is_plausible(message)) on_message(received.from, message);
        },
        received.message);
  }
  void on(const Persisted& persisted) {
    for (auto& then : core.journal.complete(persisted.upto)) then();
  }
  void on(const StorageFailed& /*event*/) {
    if (core.journal.failed()) return;
    core.journal.fail();
    core.say(NoteKind::storage_failed, "cannot write to its disk: it no longer acknowledges entries, votes or leads");
  }
  void on(Submit& submit) {
    for (auto& one : submit.requests) core.reads.submit(std::move(one));
  }
  void on(const PeerLost& lost) {
    core.peers.lost(lost.uid, core.now.at);
    election->on_peer_lost(lost.uid);
    if (core.promised.uid != lost.uid || !core.follows()) return;
    core.lose_leader();  // or the candidate that was to become leader is gone
    core.candidacy.leader_gone(core.now.at, election->patience(false));
  }
  void on(SetGoal& goal) {
    core.goal = std::move(goal.config);
    std::sort(core.goal.voters.begin(), core.goal.voters.end());
    std::sort(core.goal.learners.begin(), core.goal.learners.end());
  }
  void on(const SetDraining& event) {
    if (core.draining == event.draining) return;
    core.draining = event.draining;
    core.beat_now();
  }
  void on(const SetLoad& load) {
    core.load = load.clients;
    if (core.quiet()) core.beat_now();
  }
  void on(const SetPool& pool) {
    core.pool = pool;
    core.beat_now();
  }
  void on(const SetLogRoom& room) {
    core.log_room = room.bytes;
    commitment.compact();
  }
  void on(const TakeSnapshot& wish) {
    if (core.log.blank() || core.diverged) return;
    if (core.log.base() < wish.slot)
      core.make_snapshot();
    else
      core.forget_before(core.log.base());
  }
  void on(const SetNarration& wish) { core.narrates_slots = wish.slots; }
  void on(const SetRank& wish) { core.set_rank(wish.rank); }
  void on(const TransferTo& wish) { leadership.transfer(wish.uid); }
  void on(const LetIn& /*event*/) { core.held = false; }
  void on(const SetRest& wish) { core.rest.allow(wish.pace); }
  void on(const PeerSilent& silent) {
    if (trusts(silent)) follower.doubt(silent.uid, silent.since);
  }
  void on(const SetAvailable& event) { core.outages.set_available(event.available); }
  void on(const RetractDowntime& event) { core.outages.retract(event.time); }
  void on(const StoodStill& /*event*/) {}
  void on(const Tick& /*tick*/) {}
  void on(const BeatEarly& /*event*/) { core.beat_now(); }

  void on_message(const wire::Member& /*from*/, wire::Batch& batch) {
    const auto ref = batch.ref;
    if (!core.streams.hold(ref, std::move(batch.payload), core.last_ordered())) return;
    follower.on_batch_held(ref);
    if (core.streams.complete(ref.publisher, ref.incarnation) < ref.number)
      repair.notice(ref.publisher, ref.incarnation, ref.number.prev());
  }
  void on_message(const wire::Member& from, wire::Order& order) { follower.on_order(from, std::move(order)); }
  void on_message(const wire::Member& from, wire::Ack& ack) { on_ack(from.uid, ack); }
  void on_message(const wire::Member& from, wire::Beat& beat) {
    const auto ack = beat.ack;
    // The sender may not have measured its digest yet.
    beat.rest = std::max(beat.rest, core.applier.digest_timer().pause());
    announcer.pool().on_beat(from.uid, beat);
    follower.on_beat(from, beat);
    if (ack) on_ack(from.uid, *ack);
    for (const auto& mark : beat.held) repair.notice(mark.publisher, mark.incarnation, mark.number);
    follower.catch_up();
    if (!core.hears_leader()) election->consider();  // the gate may have opened
  }
  void on_message(const wire::Member& /*from*/, wire::Rouse& /*rouse*/) {}  // stir() did
  void on_message(const wire::Member& from, wire::ReadIndex& request) { core.reads.on_request(from, request); }
  void on_message(const wire::Member& from, wire::ReadIndexReply& reply) { core.reads.on_reply(from.uid, reply); }
  void on_message(const wire::Member& from, wire::Missing& missing) { repair.on_missing(from, missing); }
  void on_message(const wire::Member& from, wire::Repair& repaired) {
    for (auto& batch : repaired.batches) on_message(from, batch);
  }
  void on_message(const wire::Member& from, wire::Token& token) { election->on_token(from, std::move(token)); }
  void on_message(const wire::Member& /*from*/, wire::TokenAck& ack) { election->on_token_ack(ack); }
  void on_message(const wire::Member& /*from*/, wire::Rejected& rejected) { election->on_rejected(rejected); }
  void on_message(const wire::Member& from, wire::HandOver& message) { election->on_hand_over(from, message); }
  void on_message(const wire::Member& from, wire::AskVote& question) { election->on_ask_vote(from, question); }
  void on_message(const wire::Member& from, wire::Voted& answer) { election->on_voted(from, answer); }
  void on_message(const wire::Member& from, wire::Fetch& fetch) { repair.on_fetch(from, fetch); }
  void on_message(const wire::Member& from, wire::Entries& entries) { follower.on_entries(from, std::move(entries)); }
  void on_message(const wire::Member& from, wire::SnapshotChunk& chunk) {
    follower.on_chunk(from, chunk);
    choose();
  }
  void on_message(const wire::Member& from, wire::SnapshotFetch& fetch) { transfer.on_fetch(from.uid, fetch); }

  void on_ack(Uid from, const wire::Ack& ack) {
    core.highest_round = std::max(core.highest_round, ack.term.round);
    core.peers.ack(from, ack);
    // Repeated acks count too: this member may have applied that slot meanwhile.
    if (commitment.compare(ack)) transfer.stop_serving();
    leadership.on_ack();
  }

  // Forgets who left long ago. The replicated state keeps the number of its last batch: that may never be ordered
  // again.
  void forget_strangers() {
    if (core.now.at < core.forget_at) return;
    core.forget_at = core.now.at + core.options.forget_after / 4;
    core.peers.forget(core.config(), core.now.at - core.options.forget_after);
    core.reliability.forget();
    core.pacer.forget(core.now.at);
    const auto gone = [this](Uid uid) {
      return uid != core.self() && !core.config().is_member(uid) && core.peers.find(uid) == nullptr;
    };
    core.streams.forget(core.last_ordered(), gone);
    repair.forget(gone);
  }

  bool trusts(const PeerSilent& silent) const {
    const auto* peer = core.peers.find(silent.uid);
    return peer != nullptr && peer->heard > silent.since;
  }

  // What an event means for a rest. One that ends, ends with a tick before the event: whatever is timed from the last
  // look round is as fresh then as if there had been no rest.
  void stir(const Event& event) {
    if (std::holds_alternative<Tick>(event) || std::holds_alternative<BeatEarly>(event) ||
        std::holds_alternative<SetLoad>(event) || std::holds_alternative<SetLogRoom>(event) ||
        std::holds_alternative<TakeSnapshot>(event))
      return;
    if (const auto* silent = std::get_if<PeerSilent>(&event); silent && !trusts(*silent)) return;
    const auto* received = std::get_if<Received>(&event);
    const auto* beat = received ? std::get_if<wire::Beat>(&received->message) : nullptr;
    if (beat && beat->rest > Duration{}) return;
    beat ? core.rest.watched(core.now.at) : core.rest.busy(core.now.at);
    if (!core.rest.resting()) return;
    core.beat_now();
    on_time();
  }

  // Whatever is due by now.
  void on_time() {
    transfer.on_time();
    follower.watch_for_stall();
    commitment.mark_if_idle();
    announcer.on_time();
    election->on_time();
    leadership.on_time();
    follower.catch_up();
    repair.on_time();
    forget_strangers();
    // Whoever orders may not have been reached: by now it is to come there through anybody.
    if (auto batch = core.publisher.offer_again(core.now.at)) core.cast(Lane::batch, std::move(*batch));
  }

  // Lets follow what follows from what happened, until nothing more does.
  void settle() {
    if (std::exchange(was_quiet, core.quiet()) && !was_quiet) {  // A voter detects failures at the usual speed.
      for (const auto& [uid, peer] : core.peers.all()) follower.doubt(uid, core.now.at);
      core.beat_now();
    }
    follower.forget_former_terms();
    if (const auto& awaited = follower.awaited())
      repair.notice(awaited->publisher, awaited->incarnation, awaited->number);
    begin_to_lead();
    for (bool more = true; more;) {
      more = commitment.advance(follower.hinted());
      core.reads.advance();
      while (auto batch = core.publisher.next_batch(core.now.at)) {
        core.streams.hold(batch->ref, batch->payload, core.last_ordered());
        carrier->publish(std::move(*batch));
        more = true;
      }
      while (leadership.change_membership(sequencer.may_fill())) more = true;
      if (leadership.probe_due() && leadership.put_probe(sequencer.may_fill())) more = true;
      if (sequencer.fill()) more = true;
      if (core.outages.entry_due() && leadership.put_empty(sequencer.may_fill())) more = true;
      if (begin_to_lead()) more = true;
    }
    sequencer.flush();
    announcer.ack();
    carrier->settle();
    publishing.set(std::min(core.publisher.offer_at(), core.publisher.gathered_at()));
  }

  bool begin_to_lead() {
    const auto victory = election->take_victory();
    if (victory) leadership.begin(*victory);
    return victory.has_value();
  }

  Core core;
  Transfer transfer{core};
  wire::Policy policy = wire::Policy::sequencer;
  std::unique_ptr<Election> election;
  std::unique_ptr<Carrier> carrier;
  Follower follower{core, transfer};
  Repair repair{core, transfer};
  Sequencer sequencer{core};
  Leadership leadership{core, [this](wire::Entry entry) { sequencer.put(std::move(entry)); }};
  Commitment commitment{core};
  Announcer announcer{core};
  bool was_quiet = false;
  Duration digest_pause{};        ///< How long digests took in the last step.
  Alarm publishing{core.alarms};  ///< requests have gathered for long enough, or a batch is to be offered again
};

Replica::Replica(Setup setup, Recovered recovered, std::unique_ptr<StateMachine> machine, Now now)
    : parts_(std::make_unique<Parts>(std::move(setup), std::move(recovered), std::move(machine), now)) {}
Replica::~Replica() = default;

namespace {

Progress progress_of(const Core& core) {
  return {core.self(),
          core.promised,
          core.leads(),
          core.takes_orders(),
          core.diverged,
          core.applier.level(),
          core.log.base(),
          core.commit,
          core.match,
          core.log.last(),
          core.log.derived().view.term};
}

}  // namespace

void Replica::step(Now now, Event event, Effects& effects) {
  auto& parts = *parts_;
  if (const auto* received = std::get_if<Received>(&event);
      received && parts.announcer.pool().absorb(*received, now.at))
    return;
  const Progress before = progress_of(parts.core);
  Duration since = now.at - std::exchange(parts.core.now, now).at;
  if (rests()) since = now.at - parts.core.beat.at();
  if (const auto* stood = std::get_if<StoodStill>(&event)) since = stood->time;
  parts.core.out = &effects;
  if (!parts.core.unsaid.empty()) parts.core.say(NoteKind::diverged, std::exchange(parts.core.unsaid, {}));
  parts.core.outages.begin_step(since);
  parts.leadership.wake(since - parts.digest_pause);
  parts.stir(event);
  std::visit([&](auto& happened) { parts.on(happened); }, event);
  if (!parts.core.held) {
    const bool urgent = std::holds_alternative<Tick>(event) || std::holds_alternative<PeerLost>(event);
    if (urgent || now.at >= parts.core.alarms.next()) parts.on_time();
    parts.settle();
  }
  parts.digest_pause = parts.core.applier.digest_timer().take_pause();
  if (parts.digest_pause > Duration{}) parts.follower.excuse_silence(parts.digest_pause);
  parts.core.outages.end_step();
  parts.core.out = nullptr;
  if (has_injected_bug()) return;
  const char* const invariant = broken_invariant(before, progress_of(parts.core));
  GAVEL_CHECK(invariant == nullptr, invariant);
}

void Replica::apply_all(Now now) {
  auto& core = parts_->core;
  Effects unheard;
  core.now = now;
  core.out = &unheard;
  core.match = core.log.last();
  parts_->commitment.advance(core.log.last());
  core.out = nullptr;
}

void Replica::skip(Duration time) { parts_->core.outages.skip(time); }
void Replica::hold() { parts_->core.held = true; }
StateFile* Replica::file() { return parts_->core.applier.file(); }
WallTime Replica::served() const {
  const auto& core = parts_->core;
  // An uncommitted entry can be lost together with the outage that it declares.
  return std::max(core.served, core.outages.enabled() ? core.log.stamp_at(core.commit) : core.log.last_stamp());
}

std::vector<wire::FullEntry> Replica::tail() const {
  std::vector<wire::FullEntry> entries;
  for (auto slot = commit().next(); slot <= last(); ++slot) entries.push_back(parts_->core.log.at(slot));
  return entries;
}

TimePoint Replica::next_deadline() const { return parts_->core.held ? kNever : parts_->core.alarms.next(); }

// ---- the state as it stands -------------------------------------------------------------------------------------

wire::Role Replica::role() const { return parts_->core.role(); }
wire::Term Replica::promised() const { return parts_->core.promised; }
Slot Replica::first() const { return parts_->core.log.first(); }
Slot Replica::base() const { return parts_->core.log.base(); }
bool Replica::blank() const { return parts_->core.log.blank(); }
Slot Replica::last() const { return parts_->core.log.last(); }
wire::Term Replica::last_term() const { return parts_->core.log.last_term(); }
bool Replica::rests() const { return parts_->core.rest.resting(); }
bool Replica::quiet() const { return parts_->core.quiet(); }
bool Replica::held() const { return parts_->core.held; }
Acquaintance Replica::acquaintance(Uid uid) const {
  return order::acquaintance(parts_->core.log, parts_->core.peers, uid);
}
bool Replica::outlived() const {
  const auto& marks = parts_->core.last_ordered();
  const auto own = marks.find(parts_->core.self());
  return !held() && own != marks.end() && own->second.incarnation > parts_->core.setup.self.incarnation;
}
Slot Replica::commit() const { return parts_->core.commit; }
const wire::Config& Replica::config() const { return parts_->core.log.derived().config; }
const wire::View& Replica::view() const { return parts_->core.log.derived().view; }
const wire::Entry& Replica::entry(Slot slot) const { return parts_->core.log.at(slot).entry; }
const StateMachine& Replica::machine() const { return parts_->core.applier.machine(); }
WallTime Replica::time(Now now) const { return parts_->core.time(now); }
Slot Replica::heard_of() const {
  Slot newest = last();
  const auto& core = parts_->core;
  // A quiet learner gets no further heartbeat from a former leader, whose last entries may have been discarded.
  const bool only_live = core.quiet();
  for (const auto& [uid, peer] : core.peers.all())
    if (!only_live || core.peers.hears(uid, core.now.at)) newest = std::max(newest, peer.beat.last);
  return newest;
}
wire::Policy Replica::policy() const { return parts_->core.policy(); }
Level Replica::level() const { return parts_->core.applier.level(); }
ServiceVersion Replica::service_version() const { return parts_->core.applier.version(); }
const std::optional<Error>& Replica::restore_error() const { return parts_->core.restore_error; }
std::optional<BytesView> Replica::owner_of(SessionId session) const {
  return parts_->core.applier.sessions().owner_of(session);
}
wire::SnapshotRecord Replica::snapshot() const { return parts_->core.snapshot(); }
std::shared_ptr<const StateCopy> Replica::copy_file() {
  auto* const file = parts_->core.applier.file();
  return file == nullptr ? nullptr : file->copy();
}
const std::map<Slot, Digest>& Replica::marks() const { return parts_->core.applier.asked_marks(); }
bool Replica::appointed() const { return leads() && parts_->core.reign()->appointed; }
std::string Replica::transfer_objection(Uid to, TimePoint at) const { return parts_->leadership.objection(to, at); }
Digest Replica::digest() const { return parts_->core.applier.digest(); }

Uid Replica::leader(TimePoint at) const {
  const auto& core = parts_->core;
  if (core.leads()) return core.self();
  const bool hears = core.leader_term == core.promised && at - core.leader_heard < core.options.suspicion;
  return hears ? core.leader_term.uid : Uid{};
}

bool Replica::retakes_state() const { return parts_->core.diverged; }
bool Replica::disputed() const { return parts_->core.disputed; }
bool Replica::is_connected_to(Uid member) const { return parts_->core.connected_to(member); }

bool Replica::differs_from(Uid member) const {
  const auto* peer = parts_->core.peers.find(member);
  if (peer == nullptr || !peer->ack.digest_slot) return false;
  const auto& own = parts_->core.applier.marks();
  const auto mark = own.find(peer->ack.digest_slot);
  return mark != own.end() && mark->second != peer->ack.digest;
}
bool Replica::accepts_requests() const { return !parts_->core.diverged && !parts_->core.reads.full(); }

std::vector<Persist> Replica::durable_state() const {
  const auto& core = parts_->core;
  std::vector<Persist> writes;
  Journal journal(!core.observer(), core.journal.copied_from());
  if (core.promised) journal.promise(core.promised, writes);
  if (core.log.blank()) return writes;
  journal.snapshot(core.log.base(), core.log.snapshot(), false, false, writes);
  for (auto slot = core.log.base().next(); slot <= core.log.last(); ++slot)
    journal.append(slot, core.log.at(slot), writes);
  return writes;
}

const char* Replica::overfull() const {
  const auto& core = parts_->core;
  const auto& options = core.options;
  if (core.publisher.waiting() + core.reads.waiting() >
      options.requests_waiting + options.batches_in_flight * wire::kMaxBatchRequests)
    return "requests waiting at the gateway";
  if (core.streams.fullest() > options.stream_window + options.batches_retained) return "batches held of one stream";
  if (parts_->follower.parked() > options.orders_parked) return "orders parked";
  if (core.leads() && core.log.last().since(core.commit) > options.slots_in_flight + 8 &&
      core.log.derived().view.slot <= core.commit)
    return "slots ordered and not committed";
  return nullptr;
}

wire::GroupStatus Replica::status(TimePoint at) const {
  const auto& core = parts_->core;
  wire::GroupStatus status;
  status.group = core.setup.group;
  status.service = core.applier.machine().kind();
  status.role = core.role();
  status.observer = core.observer();
  status.promised = core.promised;
  status.level = core.applier.level();
  status.order = core.policy();
  status.leader = leader(at);
  status.first = core.log.first();
  status.last = core.log.last();
  status.last_term = core.log.last_term();
  status.last_time = core.log.last_stamp();
  status.repairing = core.diverged;
  status.commit = status.applied = core.commit;
  if (!core.applier.marks().empty()) {
    status.digest_slot = core.applier.marks().rbegin()->first;
    status.digest = core.applier.marks().rbegin()->second;
  }
  for (const auto& [slot, digest] : marks()) status.marks.push_back({slot, digest});
  status.config = core.log.derived().config;
  const auto add = [&](Uid uid, bool voter) {
    if (uid == core.self()) {
      status.members.push_back({uid, voter, true, core.role(), core.ack_slot(), core.commit, core.load, core.draining});
      return;
    }
    const auto* peer = core.peers.find(uid);
    if (peer == nullptr) {
      status.members.push_back({uid, voter, false, wire::Role::follower, {}, {}, 0, false});
      return;
    }
    const bool current = peer->ack.term == core.promised;
    status.members.push_back({uid, voter, at - peer->heard < core.options.suspicion, peer->beat.role,
                              current ? peer->ack.durable : Slot{}, current ? peer->ack.applied : Slot{},
                              peer->beat.load, peer->beat.draining});
  };
  for (const auto uid : status.config.voters) add(uid, true);
  for (const auto uid : status.config.learners) add(uid, false);
  parts_->announcer.pool().complete(status);
  status.way = parts_->election->way();
  return status;
}

}  // namespace gavel::order
