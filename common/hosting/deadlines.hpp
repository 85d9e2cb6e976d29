// When a host proposes the deadline command of an order::TimedStateMachine.
#pragma once

#include <optional>
#include <string>

#include "common/order/replica.hpp"
#include "common/order/timed_state_machine.hpp"

namespace gavel::hosting {

/// The replica leads, and has applied everything that earlier leaders committed.
bool leads_surely(const order::Replica& replica);

/// When the group's time reaches the machine's next deadline, by the steady clock. It is `now.at` if that has passed,
/// and kNever without a deadline. The group's time can run slower, so ask again then.
TimePoint deadline_at(const order::Replica& replica, const order::TimedStateMachine& machine, Now now);

/// Whether this replica's host must propose the machine's deadline command.
bool is_deadline_due(const order::Replica& replica, const order::TimedStateMachine& machine, Now now);

/// Keeps one deadline command in flight, for a host that has no other proposals.
class DeadlineProposer {
 public:
  static constexpr order::SubmitId kId{std::uint64_t{1} << 63U};
  /// A command that has not moved the deadline is repeated after this long.
  static constexpr Duration kPause = 100ms;

  /// `machine` is the replica's.
  DeadlineProposer(const order::Replica& replica, const order::TimedStateMachine& machine)
      : replica_(replica), machine_(machine) {}

  /// The command to submit now, if one is due.
  std::optional<order::Submission> take(Now now);
  /// Call this when the replica has answered kId.
  void on_answer() { in_flight_ = false; }
  /// When to call take() again, unless the replica takes a step first.
  TimePoint next_deadline(Now now) const;
  /// Why the due command cannot be submitted. Otherwise it is empty.
  const std::string& trouble() const { return trouble_; }

 private:
  const order::Replica& replica_;
  const order::TimedStateMachine& machine_;
  bool in_flight_ = false;
  std::optional<WallTime> proposed_for_;
  TimePoint proposed_at_ = kLongAgo;
  std::string trouble_;
};

}  // namespace gavel::hosting
