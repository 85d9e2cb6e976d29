// Leading (PROTOCOL.md §4, §6): the first entry of a reign, counting who follows, giving way to a higher term, to a
// higher standing or to the operator's choice, and changing the membership one step at a time. Ordering batches is the
// Sequencer's work.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "common/order/core.hpp"
#include "common/order/election.hpp"
#include "common/order/rotation.hpp"

namespace gavel::order {

class Leadership {
 public:
  /// `put` appends and multicasts one entry (Sequencer::put).
  Leadership(Core& core, std::function<void(wire::Entry)> put) : core_(core), put_(std::move(put)) {}

  /// The election is won and the newest log is here: leads.
  void begin(const Victory& victory);
  void on_time();
  /// An ack came: the successor may hold the whole log now, or a learner what it lacked.
  void on_ack() {
    measure_rounds();
    check_probe();
    if (core_.reign() != nullptr && core_.reign()->hand_over) drive_hand_over();
  }
  /// Puts the next configuration into the log if one is due, none is under way, and it is this member's turn
  /// (`may_fill`). If it is another's, it asks for its turn.
  bool change_membership(bool may_fill);
  /// A probe waits for its entry.
  bool probe_due() const { return core_.leads() && core_.reign()->probe && !core_.reign()->probe->slot; }
  /// Appends that entry if it is this member's turn (`may_fill`), and otherwise asks for the turn.
  bool put_probe(bool may_fill);
  /// The same for any entry without requests.
  bool put_empty(bool may_fill);
  void step_down(const std::string& why);
  /// This process did nothing for so long. If all did, the group served nobody: that is for a new reign to say.
  void wake(Duration stood_still);
  /// The operator wants that voter to lead: hands over as soon as it has caught up, within the back-off limit.
  void transfer(Uid to);
  /// Why a transfer would not begin now; empty if it would.
  std::string objection(Uid to, TimePoint at) const;

 private:
  /// For how long nobody led before this reign, by what its voters know.
  Duration outage(WallTime heard) const;
  Duration least_outage() const;
  bool keeps_majority(Reign& reign);
  /// A connected quorum has promised no higher term, so it follows this leader or will.
  bool may_be_followed() const;
  bool yields_to_higher_promise(Reign& reign);
  /// A higher round, under the same leader.
  void lead_anew() { core_.election->start_next(core_.reign()->appointed ? Cause::appointment : Cause::hand_over); }
  void hand_over_if_due(Reign& reign);
  void transfer_if_due(Reign& reign);
  /// The voter that should lead instead of this member. Empty if there is none.
  Uid successor(Reign& reign) const;
  void check_probe();
  Duration next_backoff(Duration last) const;
  /// The time in which a healthy voter writes an entry and acknowledges it, which takes a round trip.
  Duration prompt_ack() const;
  /// The time that a voter needs beyond that, by its recent acks.
  Duration allowance_for(Uid uid);
  void measure_acks(Reign& reign);
  /// The voter is not eligible, but it has a quorum. It can lead if an operator asks or if this leader must leave.
  bool is_last_resort(Uid uid, TimePoint at) const;
  void hand_over_to(Uid chosen, bool appointed);
  void drive_hand_over();
  void give_up_hand_over();
  /// Why that member cannot succeed, now or later; null if it can.
  const char* unfit(Uid uid, TimePoint at) const;
  /// It is fit and has caught up, and it is eligible or a last resort.
  bool can_succeed(Uid uid, TimePoint at) const;
  /// Close to the end of the log.
  bool caught_up(Uid uid) const;
  void measure_rounds();
  std::optional<wire::Config> next_step() const;

  Core& core_;
  std::function<void(wire::Entry)> put_;
  Rotation rotation_{core_};
};

}  // namespace gavel::order
