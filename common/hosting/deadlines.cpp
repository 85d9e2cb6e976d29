#include "common/hosting/deadlines.hpp"

#include <algorithm>
#include <utility>

#include "common/order/mistakes.hpp"
#include "common/wire/limits.hpp"

namespace gavel::hosting {

bool leads_surely(const order::Replica& replica) {
  return replica.leads() && replica.view().slot && replica.commit() >= replica.view().slot;
}

TimePoint deadline_at(const order::Replica& replica, const order::TimedStateMachine& machine, Now now) {
  const auto deadline = machine.next_deadline();
  if (!deadline) return kNever;
  const WallTime time = replica.time(now) + (broken(order::Mistake::deadline_early) ? 5ms : 0ms);
  // The limits keep an extreme deadline from overflowing.
  return now.at + (std::clamp(*deadline, time, time + 24h) - time);
}

bool is_deadline_due(const order::Replica& replica, const order::TimedStateMachine& machine, Now now) {
  return leads_surely(replica) && deadline_at(replica, machine, now) <= now.at;
}

TimePoint DeadlineProposer::next_deadline(Now now) const {
  if (!leads_surely(replica_) || in_flight_) return kNever;
  const bool pauses = machine_.next_deadline() == proposed_for_ || broken(order::Mistake::deadline_always_pauses);
  return std::max(deadline_at(replica_, machine_, now), pauses ? proposed_at_ + kPause : kLongAgo);
}

std::optional<order::Submission> DeadlineProposer::take(Now now) {
  if (!is_deadline_due(replica_, machine_, now)) {
    trouble_.clear();
    return {};
  }
  if (next_deadline(now) > now.at && !broken(order::Mistake::deadline_floods)) return {};
  proposed_for_ = machine_.next_deadline();
  proposed_at_ = now.at;
  Bytes command = machine_.deadline_command();
  in_flight_ = command.size() <= wire::kMaxRequestBytes;
  trouble_ =
      in_flight_ ? "" : "timers do not fire, because deadline_command() exceeds 64 KiB; return a shorter command";
  if (!in_flight_) return {};
  return order::Submission{kId, {wire::RequestKind::proposal, {}, {}, std::move(command)}};
}

}  // namespace gavel::hosting
