#include "tools/payment/simulator.hpp"

#include <algorithm>

#include "tools/payment/chances.hpp"

namespace gavel::payment {
namespace {

std::string fail_refund(Entry& entry) {
  auto& refunds = entry.details.refunds;
  const auto last = std::find_if(refunds.rbegin(), refunds.rend(),
                                 [](const RefundEntry& one) { return one.status.state != RefundState::failed; });
  if (last == refunds.rend()) return "it has no refund that could fail";
  last->status.state = RefundState::failed;
  last->status.reason = "the card has been closed";
  return {};
}

std::string close_dispute(Entry& entry, DisputeState state) {
  auto& disputes = entry.details.disputes;
  if (disputes.empty() || disputes.back().state == DisputeState::won || disputes.back().state == state)
    return "it has no open dispute";
  disputes.back().state = state;
  return {};
}

}  // namespace

void simulate_provider(Entry& entry, WallTime now) {
  if (entry.details.open && (entry.state != State::pending || now >= entry.details.expires))
    close_unpaid(entry, State::undone);
  for (auto& refund : entry.details.refunds)
    if (refund.status.state == RefundState::requested) refund.status.state = RefundState::succeeded;
}

std::string simulate_incident(Entry& entry, Incident incident) {
  switch (incident) {
    case Incident::pay:
      if (received_for(entry)) return "it is already paid";
      if (!entry.amount || entry.details.url.empty()) return "it never had a checkout";
      receive(entry, *entry.amount);
      return {};
    case Incident::decline:
    case Incident::expire:
      if (!entry.details.open) return "it has no open checkout";
      if (incident == Incident::expire)
        close_unpaid(entry, State::undone);
      else
        close_unpaid(entry, State::declined, std::string(reason_for_decline(entry.key)));
      return {};
    case Incident::fail_refund:
      return fail_refund(entry);
    case Incident::dispute:
      if (refundable(entry) <= 0) return "it has no money left to dispute";
      entry.details.disputes.push_back({"dispute-" + std::to_string(entry.details.disputes.size() + 1),
                                        refundable(entry), DisputeState::open, "fraudulent"});
      return {};
    case Incident::win_dispute:
      return close_dispute(entry, DisputeState::won);
    case Incident::lose_dispute:
      break;
  }
  return close_dispute(entry, DisputeState::lost);
}

}  // namespace gavel::payment
