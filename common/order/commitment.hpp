// What is committed, and what came of it (PROTOCOL.md §3.5, §3.6): every member counts the acks that it hears by
// itself, applies what a majority holds, and compares its state's digest with the others' (§8). Invariants 3, 4 and 6
// meet here.
#pragma once

#include <vector>

#include "common/order/core.hpp"

namespace gavel::order {

class Commitment {
 public:
  explicit Commitment(Core& core) : core_(core) {}

  /// Commits and applies as far as the acks, or a commit slot heard (`hinted`), allow. True if anything was.
  bool advance(Slot hinted);
  /// Makes a snapshot if one is due.
  void compact();
  /// Compares a peer's digest with this replica's. Returns true if that shows this replica to have diverged.
  bool compare(const wire::Ack& ack);
  /// Records a digest after each Options::digest_period without a commit. Idle replicas are at the same index.
  void mark_if_idle();

 private:
  Slot counted();
  /// The state machine's file failed: what it holds counts no more.
  bool lost_file();
  /// The entry at `slot` has raised the service's version beyond the state machine's.
  bool is_outdated(Slot slot);
  bool snapshot_due() const;
  void apply(Slot slot);
  bool compares_by_time() const;
  bool begins_period(Slot slot) const;
  bool copy_may_count();
  bool awaits_unreachable_voters(Slot digest_slot);

  Core& core_;
  std::vector<Slot> acked_;  // scratch
  Slot idle_at_;
  TimePoint idle_since_ = kLongAgo;
  std::optional<TimePoint> copy_digested_at_;
  std::optional<Slot> copy_doubted_at_;       ///< The latest digest at which another voter was unreachable or differed.
  std::optional<TimePoint> undecided_since_;  ///< Since then, only an unreachable voter can decide a difference.
};

}  // namespace gavel::order
