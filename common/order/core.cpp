#include "common/order/core.hpp"

#include <algorithm>
#include <utility>

#include "common/order/mistakes.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/limits.hpp"

namespace gavel::order {
namespace {

// In memory, as a multiple of what the log may hold else, while members take a copy of the state machine's file.
constexpr std::size_t kLogsWhileCopied = 4;

// Nobody can lead yet: a founder has promised nothing and holds the genesis alone, or is the only voter there is.
bool founds(const Recovered& recovered, Uid self) {
  if (!recovered.snapshot || recovered.promised || !recovered.entries.empty()) return false;
  const auto& config = recovered.snapshot->config;
  return config.is_voter(self) && (!recovered.snapshot->slot || config.voters.size() == 1);
}

}  // namespace

Core::Core(Setup setup_, Recovered recovered, std::unique_ptr<StateMachine> machine, Now now_)
    : setup(std::move(setup_)),
      now(now_),
      random(setup.seed),
      journal(setup.participation == Participation::member, recovered.copied_from),
      streams(setup.options.stream_window, setup.options.batches_retained),
      applier(setup.options, std::move(machine), setup.stopwatch),
      publisher(setup.options, setup.self),
      peers(setup.options.suspicion, setup.options.heartbeat),
      candidacy(options, random, alarms, now.at) {
  promised = recovered.promised;
  copied_from = recovered.copied_from;
  highest_round = promised.round;
  journal.recovered(promised);
  stalled_since = leaderless_since = stamped_at = now.at;
  beat.set(now.at);
  forget_at = now.at + options.forget_after;
  if (founds(recovered, self())) candidacy.founds(now.at, recovered.snapshot->config.voters.back() == self());
  if (!recovered.snapshot) return;
  log = Log(*recovered.snapshot);
  const auto restored = applier.restore(recovered.snapshot->state);
  if (!restored) refuse_snapshot(restored.error());
  GAVEL_CHECK(restored || restore_error || applier.file() != nullptr,
              "a snapshot that the store vouches for must be readable");
  if (!restored && applier.file() != nullptr) {
    diverged = true;  // its file is lost: others have the state
    unsaid = "cannot use its database file and will fetch the state from another replica: " + restored.error().message;
  }
  // The replica learns what a digest costs before it takes part.
  if (restored && log.base() && applier.digest_timer().enabled()) applier.mark(log.base());
  for (auto& entry : recovered.entries) log.append(std::move(entry));
  streams.settle(last_ordered());
  for (auto slot = log.base().next(); slot <= log.last(); ++slot)
    for (std::size_t i = 0; i < log.at(slot).payloads.size(); ++i)
      streams.ordered(log.at(slot).entry.batches[i], log.at(slot).payloads[i]);
  served = std::max(setup.served, log.last_stamp());
  timeouts.started(log.last_term().round, now.at);
  commit = log.base();
  match = broken(Mistake::match_restart) ? log.last() : commit;
}

void Core::note_service() {
  if (outages.enabled()) return;
  const auto& view = log.derived().view;
  const bool serves = view.slot && view.term == promised && commit >= view.slot;
  if (serves && now.at - woke_at >= 2 * options.suspicion) served = time(now);
}

wire::Role Core::role() const {
  if (leads()) return wire::Role::leader;
  if (follows()) return wire::Role::follower;
  return ballot()->home ? wire::Role::recovering : wire::Role::candidate;
}

const wire::Config& Core::config() const {
  if (!broken(Mistake::config_committed)) return log.derived().config;
  static thread_local wire::Config committed;
  // Callers ask again while they walk through its voters.
  if (auto now_committed = log.derived_at(commit).config; now_committed != committed)
    committed = std::move(now_committed);
  return committed;
}

bool Core::wants_to_leave() const { return draining || (!goal.voters.empty() && !goal.is_voter(self())); }

bool Core::hears_leader() const {
  if (leads()) return true;
  return !stalled && leader_term == promised && now.at - leader_heard < options.suspicion;
}

bool Core::idle() const {
  return hears_leader() && !log.blank() && !diverged && commit == log.last() && publisher.waiting() == 0 &&
         reads.waiting() == 0 && streams.orderable(last_ordered()).batches == 0 &&
         (goal.voters.empty() || goal == config());
}

bool Core::has_uncommitted_requests() const {
  for (auto slot = commit.next(); slot <= log.last(); ++slot)
    if (!log.at(slot).entry.batches.empty()) return true;
  return false;
}

bool Core::connected_to(Uid uid) const {
  return peers.hears(uid, now.at) && std::ranges::binary_search(peers.find(uid)->beat.hears, self());
}

bool Core::mutually_heard() const {
  return has_quorum([](Uid /*voter*/, const wire::Beat& /*heartbeat*/) { return true; });
}

bool Core::eligible() const {
  return now.sure && is_voter() && !draining && !diverged && !journal.failed() && !candidacy.has_lost() && !ballot() &&
         has_quorum([this](Uid voter, const wire::Beat& /*heartbeat*/) { return !reliability.lossy(voter, now.at); });
}

bool Core::gate_open() const {
  std::size_t leaderless = 0;
  for (const auto voter : config().voters) {
    const bool none = voter == self() || (peers.hears(voter, now.at) && !peers.find(voter)->beat.following);
    if (none) ++leaderless;
  }
  return is_majority(leaderless, config());
}

bool Core::hears_followers() const {
  const auto& voters = config().voters;
  return std::any_of(voters.begin(), voters.end(), [this](Uid voter) {
    return voter != self() && peers.hears(voter, now.at) && peers.find(voter)->beat.following;
  });
}

Slot Core::ack_slot() const {
  const auto upto = broken(Mistake::ack_last) ? log.last() : match;
  return broken(Mistake::ack_early) ? upto : std::min(upto, journal.durable(log.last()));
}

wire::Ack Core::own_ack() const {
  wire::Ack ack{promised, ack_slot(), commit, {}, {}};
  if (!applier.marks().empty() && !diverged && !copied_from) {
    ack.digest_slot = applier.marks().rbegin()->first;
    ack.digest = applier.marks().rbegin()->second;
  }
  return ack;
}

const Streams::Marks& Core::last_ordered() const {
  if (!broken(Mistake::last_ordered_applied)) return log.derived().last_ordered;
  static thread_local Streams::Marks applied;
  const auto marks = log.derived_at(std::max(commit, log.base())).last_ordered;
  if (marks != applied) applied = marks;  // the caller may hold an iterator
  return applied;
}

void Core::hear_leader(const wire::Term& term, TimePoint at) {
  leader_heard = at;
  leader_term = term;
  silence.set(at + options.suspicion);
}

void Core::lose_leader() {
  leader_heard = kLongAgo;
  silence.clear();
}

void Core::set_rank(std::uint32_t wish) {
  if (rank == wish) return;
  rank = wish;
  ranked_since = now.at;
  beat_now();
}

void Core::promise(const wire::Term& term) {
  GAVEL_CHECK(term > promised || broken(Mistake::round_only), "I1: promises only grow");
  promised = term;
  highest_round = std::max(highest_round, term.round);
  if (!broken(Mistake::match_kept)) match = commit;
  journal.promise(term, out->persists);
  timeouts.promised(now.at);
  run_when_durable([this, began = now.at] { timeouts.promise_took(now.at - began); });
  role_state = Following{};
  stalled = false;
  stalled_since = now.at;
  if (!observer()) say(NoteKind::promised, "moves to term " + print(term));
}

void Core::append(wire::FullEntry entry) {
  const auto slot = log.last().next();
  GAVEL_CHECK(entry.payloads.size() == entry.entry.batches.size(), "I6: an entry holds every batch that it names");
  journal.append(slot, entry, out->persists);
  for (std::size_t i = 0; i < entry.payloads.size(); ++i) streams.ordered(entry.entry.batches[i], entry.payloads[i]);
  if (entry.entry.config)
    say(NoteKind::configured, "changes its membership at log index " + print(slot) + ": " + print(*entry.entry.config));
  outages.on_append(entry.entry);
  log.append(std::move(entry));
  stamped_at = now.at;
}

void Core::cut_to(Slot last_kept) {
  GAVEL_CHECK(last_kept >= commit, "I3: a committed entry is never cut");
  say(NoteKind::cut, "discards its uncommitted entries " + print(last_kept.next()) + " to " + print(log.last()));
  auto gone = log.cut(last_kept);
  journal.cut(last_kept, out->persists);
  match = std::min(match, last_kept);
  streams.settle(last_ordered());
  for (auto& entry : gone)  // its batches are there to be ordered again
    for (std::size_t i = 0; i < entry.payloads.size(); ++i)
      streams.hold(entry.entry.batches[i], entry.payloads[i], last_ordered());
}

void Core::set_copied_from(std::optional<Uid> source) {
  copied_from = source;
  if (!source || has(applier.level(), Feature::remembered_copies))
    journal.set_copied_from(source, promised, out->persists);
}

void Core::refuse_snapshot(const Error& error) {
  if (setup.restore_pause == Duration{}) return;
  restore_error = error;
  diverged = !log.blank();  // A failed restore() may have changed a part of the state.
  pause_snapshots();
}

void Core::pause_snapshots() {
  if (setup.restore_pause == Duration{}) return;
  const bool is_repeated = now.at < snapshot_not_before + options.backoff_limit;
  snapshot_pause = is_repeated ? std::min(2 * snapshot_pause, options.backoff_limit) : setup.restore_pause;
  snapshot_not_before = now.at + snapshot_pause;
}

Result<void> Core::install(const wire::SnapshotRecord& snapshot, Rope encoded, std::optional<Uid> source) {
  if (auto restored = applier.restore(snapshot.state); !restored) {
    refuse_snapshot(restored.error());
    return restored;
  }
  restore_error.reset();
  if (diverged) pause_snapshots();  // A faulty state machine diverges again at once.
  // A crash between these writes must not leave an unconfirmed copy on the disk without its source.
  if (source) set_copied_from(source);
  auto kept = snapshot;
  if (broken(Mistake::snapshot_without_config) && snapshot.slot) kept.config = log.derived().config;
  const bool agrees = !log.blank() && log.knows(snapshot.slot) && log.term_at(snapshot.slot) == snapshot.term;
  log.install(kept, encoded);
  stamped_at = now.at;
  journal.snapshot(snapshot.slot, std::move(encoded), agrees, !agrees, out->persists);
  if (!source) set_copied_from({});
  commit = snapshot.slot;
  match = std::min(std::max(match, commit), log.last());
  streams.settle(last_ordered());
  const auto mine = last_ordered().find(self());
  if (mine != last_ordered().end() && mine->second.incarnation == setup.self.incarnation)
    publisher.covered(mine->second.number);
  awaiting_file.reset();
  forget_before(snapshot.slot);
  say(NoteKind::snapshot_installed, "installs the snapshot at log index " + print(snapshot.slot));
  return {};
}

wire::Entries Core::entries_after(Slot previous, Slot upto, std::size_t limit) const {
  wire::Entries entries;
  entries.term = promised;
  entries.previous = previous;
  entries.previous_term = log.term_at(previous);
  entries.commit = commit;
  // About as much as one entry may carry: never more than a frame takes.
  const auto most = std::min(limit, options.bytes_per_entry);
  std::size_t bytes = 0;
  for (auto slot = previous.next(); slot <= upto && bytes < most; ++slot) {
    entries.entries.push_back(log.at(slot));
    bytes += weight(log.at(slot));
  }
  return entries;
}

wire::SnapshotRecord Core::snapshot() const {
  GAVEL_CHECK(!log.blank(), "a blank member has no state to show");
  const auto derived = log.derived_at(commit);
  wire::SnapshotRecord snapshot;
  snapshot.slot = commit;
  snapshot.term = log.term_at(commit);
  snapshot.stamp = log.stamp_at(commit);
  snapshot.config = derived.config;
  snapshot.view = derived.view;
  for (const auto& ordered : derived.last_ordered) snapshot.last_ordered.push_back(ordered.second);
  snapshot.service = applier.machine().kind();
  snapshot.state = applier.snapshot();
  snapshot.policy = log.policy();
  return snapshot;
}

void Core::make_snapshot() {
  if (log.blank() || commit <= log.base()) return;
  auto* const file = applier.file();
  if (file != nullptr && !awaiting_file) {
    awaiting_file = snapshot();
    file->keep();
  }
  if (file != nullptr && !file->kept() && !broken(Mistake::cut_before_file)) return;
  const auto made = file != nullptr ? *std::exchange(awaiting_file, std::nullopt) : snapshot();
  auto encoded = wire::encode_shared(made);
  auto retained = options.retained_entries;
  auto retained_bytes = std::min(options.retained_bytes, log_bound() / 4);
  if (copied_at && *copied_at < made.slot && copied_at->next() >= log.first()) {
    retained = std::max(retained, made.slot.since(*copied_at));
    retained_bytes = kLogsWhileCopied * log_bound();
  }
  log.compact(made, encoded, retained, retained_bytes);
  journal.snapshot(made.slot, std::move(encoded), true, false, out->persists);
  forget_before(made.slot);
  say(NoteKind::snapshot_made, "takes a snapshot at log index " + print(made.slot));
}

void Core::forget_before(Slot slot) {
  if (applier.file() != nullptr) run_when_durable([this, slot] { applier.file()->forget(slot); });
}

void Core::send(Uid to, wire::OrderMessage message) { out->unicasts.push_back({to, std::move(message)}); }

void Core::cast(Lane lane, wire::OrderMessage message) {
  const bool commits = lane == Lane::ack && pooled() && is_voter();
  out->multicasts.push_back({lane, std::move(message), commits ? Audience::pool : Audience::group});
}

}  // namespace gavel::order
