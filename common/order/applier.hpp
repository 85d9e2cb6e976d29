// Applies committed entries, in slot order, to the sessions and the state machine, and digests what came of it.
// Deterministic: two replicas that applied the same slots have the same digest (invariant 4). The answers to this
// node's own requests come out of it; those of other gateways are computed all the same and kept in the sessions.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "common/base/features.hpp"
#include "common/order/digest_timer.hpp"
#include "common/order/effects.hpp"
#include "common/order/sessions.hpp"
#include "common/order/state_machine.hpp"

namespace gavel::order {

/// What became of one request of a batch.
struct Outcome {
  wire::AnswerStatus status = wire::AnswerStatus::ok;
  Slot slot;
  SessionId session;
  Bytes body;
  std::optional<std::uint32_t> index = {};  ///< Of a query: how many events of its entry came before it.
};

/// What SnapshotRecord::state holds.
struct AppliedState {
  Digest chain;  ///< over everything that was applied
  SessionList sessions;
  Rope machine;  ///< the state machine's own snapshot
  Level level = kFirstLevel;
  ServiceVersion version = 1;  ///< It is left out while it is 1, so that Gavel 2.0.0 can read the snapshot.
  GAVEL_FIELDS(chain, sessions, machine, level, version);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::service_versions) ? 5 : at < 2 ? 3 : 4; }
};
/// Fails, with advice for the operator, unless `version` is one of these.
Result<void> check_version(ServiceVersions implemented, ServiceVersion version);
/// Gives the machine the snapshot's version, and then its state.
Result<void> restore_machine(StateMachine& machine, const AppliedState& state);
/// A replica's digest, of which `machine` is the state machine's part.
Digest digest_of_applied(Digest chain, Digest machine);

/// GroupView::outage for this entry. Other entries report their outage through StateMachine::on_outage.
inline Duration outage_of_view(const wire::Entry& entry) {
  return entry.kind == wire::EntryKind::view ? entry.outage : Duration{};
}

class Applier {
 public:
  Applier(const Options& options, std::unique_ptr<StateMachine> machine, Stopwatch stopwatch = {});

  /// Applies the entry at `slot`. For each of its batches of `stream`, the outcomes of its requests, in order.
  struct OwnBatch {
    BatchNumber number;
    std::vector<Outcome> outcomes;
  };
  /// `view`: who serves the group from this slot on, if the entry says so.
  std::vector<OwnBatch> apply(Slot slot, const wire::FullEntry& entry, const wire::Member& stream,
                              const GroupView* view, std::vector<Happened>& events);

  /// The group's feature level.
  Level level() const { return level_; }
  /// The service's version.
  ServiceVersion version() const { return version_; }
  /// An entry or a snapshot has brought a version that the state machine lacks. Nothing more may be applied.
  bool is_too_old() const { return version_ > implemented_.newest; }
  DigestTimer& digest_timer() { return digest_timer_; }
  const Sessions& sessions() const { return sessions_; }
  const StateMachine& machine() const { return *machine_; }
  /// Of the state machine; null if its snapshots hold everything.
  StateFile* file() { return machine_->file(); }
  void settle() { machine_->settle(); }
  /// Whether a snapshot of this kind of service can be restored.
  bool become(std::uint16_t kind) { return machine_->become(kind); }
  Digest digest() const;
  /// The digests at the last few multiples of the digest interval.
  const std::map<Slot, Digest>& marks() const { return marks_; }
  /// Adds the current digest to marks(). `slot` is the last one that was applied.
  void mark(Slot slot) { keep(marks_, slot); }
  /// The digests after the last few slots that hold a mark request.
  const std::map<Slot, Digest>& asked_marks() const { return asked_marks_; }

  /// Sessions, digest chain and state machine, whose pieces are shared.
  Rope snapshot() const;
  Result<void> restore(const Rope& snapshot);
  /// The same for a state machine to which nothing was applied yet.
  static Rope genesis(const StateMachine& initial, Level level = kFirstLevel, ServiceVersion version = 1);

 private:
  void keep(std::map<Slot, Digest>& marks, Slot slot);
  void upgrade();
  void tell(Slot slot);
  void apply_batch(Slot slot, WallTime time, BytesView payload, bool own, std::size_t& index,
                   std::vector<Outcome>& outcomes);
  Outcome apply_request(Slot slot, WallTime time, const wire::RequestView& request, bool own, std::size_t index);

  const Options& options_;
  Sessions sessions_;
  std::unique_ptr<StateMachine> machine_;
  Digest chain_{1};
  Level level_ = kFirstLevel;
  ServiceVersions implemented_ = machine_->service_versions();
  ServiceVersion version_ = 1;
  ServiceVersion requested_version_ = 1;  ///< It takes effect after the current entry.
  DigestTimer digest_timer_;
  std::map<Slot, Digest> marks_;
  std::map<Slot, Digest> asked_marks_;
  bool mark_asked_ = false;  // in the entry at hand
  Events events_;            // of the request at hand
  std::vector<Happened>* happened_ = nullptr;
  std::uint32_t event_index_ = 0;
};

}  // namespace gavel::order
