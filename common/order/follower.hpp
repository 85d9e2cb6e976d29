// Taking entries from whoever owns their slots, as Raft takes an append, whether they come by multicast, by fetch, by
// recovery or as a snapshot (PROTOCOL.md §3.4, §4, §5). Orders that come before their batches, or before the order of
// the slot before, are put aside by slot for a short while. Keeps invariant 2 (log matching); everything that it
// accepts goes to the journal before anybody hears an ack.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "common/order/core.hpp"
#include "common/order/transfer.hpp"

namespace gavel::order {

class Follower {
 public:
  Follower(Core& core, Transfer& transfer) : core_(core), transfer_(transfer), lag_(core.alarms) {}

  void on_beat(const wire::Member& from, const wire::Beat& beat);
  /// A member that rests counts as heard until `since`, and no longer.
  void doubt(Uid member, TimePoint since);
  /// This replica has spent `pause` on digests, and the others probably compute the same ones.
  void excuse_silence(Duration pause);
  void on_order(const wire::Member& from, wire::Order order);
  void on_entries(const wire::Member& from, wire::Entries entries);
  void on_chunk(const wire::Member& from, const wire::SnapshotChunk& chunk);
  /// A batch came: an entry may have waited for it.
  void on_batch_held(const wire::BatchRef& ref) {
    if (awaited_ == ref) take_parked();
  }
  /// What was parked under a lower promise than the present one goes.
  void forget_former_terms();
  /// A commit slot heard: bounded by the own match index, in the same term only.
  Slot hinted() const;

  /// Asks somebody who is ahead for what is missing: entries, or a snapshot if the applied state diverged.
  void catch_up();
  /// The leader beats and orders nothing although it could: stop believing in it.
  void watch_for_stall();
  /// The first batch that a parked entry waits for.
  const std::optional<wire::BatchRef>& awaited() const { return awaited_; }
  std::size_t parked() const { return parked_.size(); }

 private:
  enum class Taken { all, waits_for_batch, mismatch };
  /// Appends what follows the own log; `from` is who sent it and, if `direct`, must own the slots.
  Taken take(Uid from, wire::Order& order, std::vector<wire::FullEntry>* full, bool direct);
  void doubt_leader(TimePoint since);
  /// An order or entries of that term came.
  void hear_term(const wire::Member& from, const wire::Term& term);
  void park(const wire::Member& from, wire::Order order);
  void take_parked();
  void fetch_from(Uid member);
  const std::vector<Uid>& ahead();
  bool patient();
  void heard_commit(const wire::Term& term, Slot commit);
  void matched(Slot slot);

  struct Parked {
    Uid from;
    wire::Order order;
  };

  Core& core_;
  Transfer& transfer_;
  std::map<Slot, Parked> parked_;  ///< by the slot before their first
  std::optional<wire::BatchRef> awaited_;
  Slot hinted_;
  wire::Term hinted_term_;
  wire::Term tail_refuted_;           // the term in which the own tail was found to differ from the leader's
  TimePoint lagging_since_ = kNever;  // others are ahead, and the match index has not moved since
  Slot lagging_at_;
  Alarm lag_;               // catch_up has something to do then
  std::vector<Uid> ahead_;  // scratch
  Slot stall_slot_;
  RetryInterval fetches_{core_.options.fetch_interval};
};

}  // namespace gavel::order
