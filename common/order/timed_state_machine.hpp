// A state machine with timers, such as leases. Its deadlines are part of its state, so they survive a failover, a
// restart and a restore.
#pragma once

#include <optional>

#include "common/order/state_machine.hpp"

namespace gavel::order {

/// When the group's time reaches next_deadline(), the leader puts deadline_command() into the log, and every member
/// passes it to apply() with session 0.
///
/// The command can arrive twice, or after its cause is gone, and another command can arrive between the deadline and
/// it. So begin every apply() by removing whatever is due at `context.time`, and never trust the command itself. Each
/// timer then takes effect exactly once, and never early.
class TimedStateMachine : public StateMachine {
 public:
  /// The earliest deadline, in the time of CommandContext::time. The host asks very often, so this must be cheap.
  virtual std::optional<WallTime> next_deadline() const = 0;
  /// A command that makes apply() handle what is due. Its reply is discarded.
  virtual Bytes deadline_command() const = 0;
};

}  // namespace gavel::order
