#include "node/host/charges.hpp"

#include <utility>

#include "common/base/digest.hpp"

namespace gavel::host {

void Charges::run(Now now, NodeEffects& effects) {
  auto before = std::exchange(asked_, {});
  for (const auto& [key, asked] : before)
    if (replicas_.find(asked.group) && !replicas_.in_upkeep().contains(asked.group)) asked_.emplace(key, asked);
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    if (hosted.observer || !leads_surely(*hosted.replica)) continue;
    for (auto& charge : hosted.machine().charges_due()) {
      const std::string key = std::visit([](const auto& one) { return one.key; }, charge);
      Asked& asked = asked_[key] = {group, before[key].again};
      if (now.at < asked.again) continue;
      asked.again = now.at + kAskAgain;
      effects.payments.emplace_back(std::move(charge));
    }
  }
}

void Charges::on_payment(Now now, const payment::Outcome& outcome, NodeEffects& effects) {
  const auto asked = asked_.find(std::visit([](const auto& one) { return one.key; }, outcome));
  if (asked == asked_.end()) return;
  if (const auto* hosted = replicas_.find(asked->second.group))
    proposals_.propose(now, hosted->group, Proposals::About::charged, digest_of(asked->first).value,
                       hosted->machine().charged(outcome), effects);
}

std::string Charges::trouble() const {
  if (setup_.takes_payments || asked_.empty()) return {};
  return "invoices wait to be paid: this node leads their sale and knows no payment service. Start it with --payment "
         "HOST:PORT";
}

}  // namespace gavel::host
