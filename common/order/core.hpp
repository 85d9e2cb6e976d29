// What the parts of a replica share: the member's durable state and its log, its place in the group, and the few moves
// that keep them consistent (promise, append, cut). Each move keeps the invariant that it names; who makes a move, and
// when, is the business of the parts.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "common/base/random.hpp"
#include "common/order/alarm.hpp"
#include "common/order/applier.hpp"
#include "common/order/candidacy.hpp"
#include "common/order/effects.hpp"
#include "common/order/journal.hpp"
#include "common/order/log.hpp"
#include "common/order/outages.hpp"
#include "common/order/pacer.hpp"
#include "common/order/peers.hpp"
#include "common/order/print.hpp"
#include "common/order/publisher.hpp"
#include "common/order/reads.hpp"
#include "common/order/reliability.hpp"
#include "common/order/replica.hpp"
#include "common/order/rest.hpp"
#include "common/order/role.hpp"
#include "common/order/streams.hpp"
#include "common/order/timeouts.hpp"
#include "common/wire/limits.hpp"

namespace gavel::order {

class Carrier;
class Election;

struct Core {
  Core(Setup setup_, Recovered recovered, std::unique_ptr<StateMachine> machine, Now now_);

  // ---- fixed
  const Setup setup;
  const Options& options = setup.options;
  Uid self() const { return setup.self.uid; }
  bool observer() const { return setup.participation == Participation::observer; }

  // ---- this step
  Now now;
  Effects* out = nullptr;
  Random random;
  Alarms alarms;  ///< of all parts

  // ---- by the group's policy; null until the replica has chosen them
  Election* election = nullptr;
  Carrier* carrier = nullptr;

  // ---- the member's memory of its disk, and what follows from it
  Journal journal;
  Log log;
  Streams streams;
  Applier applier;
  Publisher publisher;
  Peers peers;
  Reliability reliability{options, peers};
  Timeouts timeouts{options};
  Outages outages{*this};
  Reads reads{*this};
  Pacer pacer;

  wire::Term promised;  ///< nobody learns of it before it is durable (PROTOCOL.md §4)
  Slot match;           ///< up to where the log is known to match that of the leader of `promised`
  Slot commit;          ///< committed, and applied
  RoleState role_state;
  bool held = setup.held;  ///< it does not take part yet

  // ---- following
  TimePoint leader_heard = kLongAgo;  ///< as Peer::heard
  wire::Term leader_term;
  Alarm silence{alarms};         ///< the leader counts as dead if nothing is heard of it until then
  TimePoint leaderless_since;    ///< kNever while it hears a leader
  WallTime served;               ///< until when it knows that somebody led, in this life or an earlier one
  TimePoint woke_at = kLongAgo;  ///< its process had stood still
  bool stalled = false;          ///< the leader beats, and orders nothing that could be ordered
  TimePoint stalled_since = kLongAgo;
  Candidacy candidacy;
  std::uint64_t highest_round = 0;  ///< seen anywhere
  wire::Term barred;                ///< a term in which this member stepped down

  // ---- the operator's and the directory's wishes
  wire::Config goal;  ///< empty: no wish
  bool draining = false;
  bool narrates_slots = options.narrate;
  std::uint32_t load = 0;
  std::size_t log_room = options.compact_bytes;
  std::uint32_t rank = 0;
  TimePoint ranked_since = kLongAgo;
  SetPool pool;
  TimePoint digest_differed_at = kLongAgo;  ///< A quiet learner then needs the digests of all voters.

  std::string unsaid;     ///< what was wrong when it started, until it can be said
  bool diverged = false;  ///< the applied state differs from the majority's; it is not served
  bool disputed = false;  ///< Replicas have different digests, and too few agree to tell which of them is right.
  Alarm beat{alarms};     ///< the next one is due
  /// Whose snapshot this replica has installed. Until the copy is confirmed, its digest is no evidence of its own.
  std::optional<Uid> copied_from;
  std::optional<Error> restore_error;        ///< See Replica::restore_error().
  TimePoint snapshot_not_before = kLongAgo;  ///< No snapshot is fetched until then.
  Duration snapshot_pause{};                 ///< The length of the last such pause.
  Rest rest{options};
  TimePoint fetch_not_before = kLongAgo;
  TimePoint forget_at = kNever;                       ///< looks next for members and streams to forget
  TimePoint stamped_at;                               ///< when the log's last entry came
  std::optional<wire::SnapshotRecord> awaiting_file;  ///< the next snapshot, of which the file does not hold all yet
  std::optional<Slot> copied_at;  ///< members take a copy of the file at this slot: what follows it stays in memory

  // ---- questions
  /// What the next entry would be stamped with: the host's time, and never less than the last stamp. Where the log is
  /// ahead of the host, because somebody's clock was wrong, its time goes on at half the pace until the host is there,
  /// or at the whole where what it measures is to last as long as it was told.
  WallTime time(Now at) const {
    return std::max(at.wall, log.last_stamp() + (at.at - stamped_at) / (options.keeps_pace ? 1 : 2));
  }
  wire::Role role() const;
  bool follows() const { return std::holds_alternative<Following>(role_state); }
  bool leads() const { return std::holds_alternative<Reign>(role_state); }
  /// Null if it is no candidate.
  Ballot* ballot() { return std::get_if<Ballot>(&role_state); }
  const Ballot* ballot() const { return std::get_if<Ballot>(&role_state); }
  /// Null if it does not lead.
  Reign* reign() { return std::get_if<Reign>(&role_state); }
  const Reign* reign() const { return std::get_if<Reign>(&role_state); }
  /// By whom the next slots are filled, and who elects whom.
  wire::Policy policy() const { return log.policy(); }
  /// Takes entries that others made: a leader does if others have a turn, too.
  bool takes_orders() const { return follows() || (leads() && log.derived().view.rotation.size() > 1); }
  const wire::Config& config() const;
  bool is_voter() const { return config().is_voter(self()); }
  bool pooled() const { return pool.pace > Duration{}; }
  /// This member is a learner in a pool, or is waiting to become one.
  bool quiet() const { return pooled() && follows() && !is_voter(); }
  bool wants_to_leave() const;
  bool hears_leader() const;
  /// It is led, and nothing waits.
  bool idle() const;
  bool has_uncommitted_requests() const;
  /// A founder that has not seen a leader yet.
  bool founding() const { return candidacy.founding(now.at) && !hears_leader(); }
  Standing standing(Uid uid) const { return uid == self() ? Standing{rank, uid} : peers.standing(uid); }
  /// Hears a majority of the voters and is heard by them.
  bool mutually_heard() const;
  /// This member and that peer receive each other's heartbeats.
  bool connected_to(Uid uid) const;
  /// This member forms a quorum with the connected voters that `counts` accepts.
  template <class Counts>
  bool has_quorum(Counts counts) const {
    const auto count = std::count_if(config().voters.begin(), config().voters.end(), [&](Uid voter) {
      return voter == self() || (connected_to(voter) && counts(voter, peers.find(voter)->beat));
    });
    return is_majority(static_cast<std::size_t>(count), config());
  }
  bool eligible() const;
  /// A majority of the voters says that it hears no live leader.
  bool gate_open() const;
  /// A voter that it hears follows a leader.
  bool hears_followers() const;
  Slot ack_slot() const;
  wire::Ack own_ack() const;
  const Streams::Marks& last_ordered() const;

  // ---- moves
  /// A leader is heard, or has followers: it serves, if its view is committed. What is heard just after this process
  /// stood still was said before.
  void note_service();
  /// The leader of that term lives.
  void hear_leader(const wire::Term& term) { hear_leader(term, now.at); }
  void hear_leader(const wire::Term& term, TimePoint at);
  void lose_leader();
  /// The next beat leaves with this step.
  void beat_now() { beat.set(now.at); }
  void set_rank(std::uint32_t wish);
  /// Promises `term`: the highest so far. Whatever the member was, it follows now, and the match index starts again
  /// from the commit slot.
  void promise(const wire::Term& term);
  /// I2: an entry follows what is there; what it orders counts as ordered from now on.
  void append(wire::FullEntry entry);
  /// I3: a committed entry is never cut.
  void cut_to(Slot last_kept);
  /// Starts from a foreign snapshot. Error: the snapshot cannot be read. `source` becomes `copied_from`.
  Result<void> install(const wire::SnapshotRecord& snapshot, Rope encoded, std::optional<Uid> source = {});
  /// Records that the state machine has refused a snapshot, if Setup::restore_pause is set.
  void refuse_snapshot(const Error& error);
  /// Delays the next snapshot, and doubles the delay if the last one was recent.
  void pause_snapshots();
  void set_copied_from(std::optional<Uid> source);
  /// Bytes of entries after the snapshot from which on another one is due.
  std::size_t log_bound() const { return std::max(log_room, 2 * log.snapshot().size()); }
  /// As many entries after `previous`, up to `upto`, as one message carries; with their payloads.
  wire::Entries entries_after(Slot previous, Slot upto) const {
    return entries_after(previous, upto, wire::kMaxEntriesBytes);
  }
  /// The same, but no entry follows the one that reaches `limit` bytes.
  wire::Entries entries_after(Slot previous, Slot upto, std::size_t limit) const;
  /// The state at `commit`. The log is not blank.
  wire::SnapshotRecord snapshot() const;
  /// Cuts the log up to `commit`; where the state machine has a file, as soon as that holds as much.
  void make_snapshot();
  /// One waits for the state machine's file.
  bool snapshot_waits() const { return awaiting_file.has_value(); }
  /// Tells the state machine's file when the log begins after `slot` on the disk, too.
  void forget_before(Slot slot);
  void run_when_durable(std::function<void()> then) { journal.when_durable(std::move(then)); }

  void say(NoteKind kind, std::string text) { out->notes.push_back({kind, std::move(text)}); }
  void send(Uid to, wire::OrderMessage message);
  void cast(Lane lane, wire::OrderMessage message);
};

}  // namespace gavel::order
