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
  const auto* hosted = replicas_.find(asked->second.group);
  if (!hosted) return;
  Bytes command = hosted->machine().charged(outcome, hosted->replica->level());
  if (command.empty()) return;  // The answer settles nothing, so the request stays open.
  proposals_.propose(now, hosted->group, Proposals::About::charged, digest_of(asked->first).value, std::move(command),
                     effects);
}

std::string Charges::trouble() const {
  if (setup_.takes_payments || asked_.empty()) return {};
  return "invoice payments are pending: this node leads their sale but has no payment service. Restart it with "
         "--payment HOST:PORT";
}

}  // namespace gavel::host
