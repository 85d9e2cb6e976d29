// One member's part in one group: the whole ordering protocol (PROTOCOL.md) as a function of state, time and event. It
// composes the parts of this directory, hands each event to the part it concerns, and afterwards lets follow what
// follows: commit, apply, publish, order, ack. It opens no socket, reads no clock and starts no thread; what it wants
// stands in Effects. Invariants 1 to 7 and 10 of PROTOCOL.md §10 are this directory's to keep.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/order/acquaintance.hpp"
#include "common/order/digest_timer.hpp"
#include "common/order/effects.hpp"
#include "common/order/events.hpp"
#include "common/order/state_machine.hpp"

namespace gavel::order {

/// What a replica starts from: the contents of its store, or nothing (a new member, which waits for a snapshot).
struct Recovered {
  wire::Term promised;
  std::optional<wire::SnapshotRecord> snapshot;
  std::vector<wire::FullEntry> entries;  ///< contiguous, the first at snapshot->slot + 1
  std::optional<Uid> copied_from = {};   ///< See wire::PromiseRecord.
};

/// The genesis of a group with these voters: what every founding member persists (as snapshot at slot 0) before it
/// starts. `level`: the feature level that the group begins with, which all who will ever be members must have.
/// `stamp`: when it begins, before which none of its entries will be. `policy`: how the group orders, for ever; but for
/// the sequencer, it takes members of level 2. `version`: the service's, which `initial` must already follow.
wire::SnapshotRecord genesis(const wire::Config& config, const StateMachine& initial, Level level = kFirstLevel,
                             WallTime stamp = {}, wire::Policy policy = wire::Policy::sequencer,
                             ServiceVersion version = 1);

/// How a replica takes part.
enum class Participation : std::uint8_t {
  member,   ///< as the configuration says; its promises and acks are durable
  observer  ///< follows and applies, never acks, votes or promises: a gateway whose node is no member
};

struct Setup {
  Options options;
  GroupId group;
  wire::Member self;
  Participation participation = Participation::member;
  std::uint64_t seed = 0;  ///< for jitter
  bool held = false;       ///< it says and keeps nothing before LetIn (admission.hpp)
  WallTime served{};       ///< up to when it took part in an earlier life, if the host knows
  /// Set this if the state machine's digest may be slow. The replica then computes it at most once for each log index,
  /// and less often the longer it takes.
  Stopwatch stopwatch = {};
  /// Set this if restore() may refuse a snapshot. The replica then reports that in restore_error() instead of ending
  /// the process, and waits this long before it fetches another. The wait doubles up to Options::backoff_limit.
  Duration restore_pause = {};
};

class Replica {
 public:
  Replica(Setup setup, Recovered recovered, std::unique_ptr<StateMachine> machine, Now now);
  ~Replica();
  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;

  /// Lets one event happen and appends what follows from it to `effects`.
  void step(Now now, Event event, Effects& effects);
  /// When the next Tick is due at the latest; an earlier or a later one does no harm but to speed.
  TimePoint next_deadline() const;

  // ---- for status, tests and checkers: the state as it stands
  wire::GroupStatus status(TimePoint at) const;
  wire::Role role() const;
  /// Its group is idle, and it beats seldom (SetRest).
  bool rests() const;
  /// It is a learner in a pool (SetPool).
  bool quiet() const;
  bool leads() const { return role() == wire::Role::leader; }
  /// Whether it leads by the operator's word.
  bool appointed() const;
  wire::Term promised() const;
  /// The leader that is followed, itself included; {} if none is heard.
  Uid leader(TimePoint at) const;
  Slot first() const;  ///< the first slot that the log still holds as an entry
  Slot base() const;   ///< of the snapshot; 0 for genesis
  bool blank() const;  ///< a new member that has no genesis or snapshot yet
  Slot last() const;
  wire::Term last_term() const;
  Slot commit() const;  ///< everything up to here is applied
  /// What the next entry would be stamped with.
  WallTime time(Now now) const;
  /// It was started with Setup::held, and was not let in yet.
  bool held() const;
  /// What it knows of another member that starts again.
  Acquaintance acquaintance(Uid uid) const;
  /// It takes part, and its log holds a batch of a later life of it: it runs on an old copy, and no batch of its own
  /// is ordered any more.
  bool outlived() const;
  /// The last slot that any member's log is known to hold.
  Slot heard_of() const;
  const wire::Config& config() const;
  const wire::View& view() const;
  /// base() < slot <= last()
  const wire::Entry& entry(Slot slot) const;
  const StateMachine& machine() const;
  /// How the group orders; the sequencer while blank.
  wire::Policy policy() const;
  /// The group's feature level at commit().
  Level level() const;
  /// The service's version at commit(). If the state machine lacks it, the replica has stopped applying.
  ServiceVersion service_version() const;
  /// Why the last snapshot could not be restored, until one is (Setup::restore_pause).
  const std::optional<Error>& restore_error() const;
  /// With which word a session was opened: empty if with none; nothing if there is no such session at commit().
  std::optional<BytesView> owner_of(SessionId session) const;
  /// Of the applied state at commit(), sessions and history included.
  Digest digest() const;
  /// The digests after the last few slots that hold a mark.
  const std::map<Slot, Digest>& marks() const;
  /// Why a TransferTo would not begin now; empty if it would.
  std::string transfer_objection(Uid to, TimePoint at) const;
  /// The state at commit(), as a snapshot that another replica could start from: for backups and archives. Not if
  /// blank().
  wire::SnapshotRecord snapshot() const;
  /// Of the state machine's file, as snapshot() has it now: for backups. Null if it has none, or it cannot be copied
  /// now.
  std::shared_ptr<const StateCopy> copy_file();
  /// Its group is given up, and its log is all that there will be: applies it to the end, though nobody says what of it
  /// was committed. Nobody hears of that; only snapshot() is of use afterwards.
  void apply_all(Now now);
  /// For simulations: the time moves forward by this much, which is not an outage.
  void skip(Duration time);
  /// Stops taking part in the group, as if it had been started with Setup::held.
  void hold();
  /// The entries after commit(), with their payloads.
  std::vector<wire::FullEntry> tail() const;
  /// The state machine's file. Null if it has none.
  StateFile* file();
  /// The last time at which this replica knows that the group was served.
  WallTime served() const;
  /// Whether a request can be submitted without being answered Busy.
  bool accepts_requests() const;
  /// Its state differed from the others', or its file failed: it serves nothing until it has the state again.
  bool retakes_state() const;
  /// Its digest differs from another voter's, and too few replicas agree to tell which is right.
  bool disputed() const;
  /// Whether that member's last digest differs from this replica's at the same log index.
  bool differs_from(Uid member) const;
  /// Whether this replica hears that member, and that member's last heartbeat says the same of this replica.
  bool is_connected_to(Uid member) const;
  /// The writes that replace everything that the disk holds of this replica: its promise, snapshot and entries. Their
  /// tickets mean nothing, and they must become durable together.
  std::vector<Persist> durable_state() const;
  /// Every bounded queue within its bound (invariant 10); empty, or the name of one that is not.
  const char* overfull() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace gavel::order
