#include "node/host/purchases.hpp"

#include <iterator>
#include <utility>

namespace gavel::host {
namespace {

GroupId group_of(const DirectoryService& directory, ServiceKind service) {
  for (const auto& [name, standing] : directory.state().standing)
    if (standing.service == service) return standing.group;
  return {};
}

PurchaseSteps::Ask asking(const Hosted* hosted) {
  if (!hosted || hosted->observer || !hosted->machine().has_state()) return {};
  return [hosted](BytesView question) { return hosted->machine().query(question); };
}

}  // namespace

void Purchases::run(Now now, const DirectoryService& directory, NodeEffects& effects) {
  const GroupId products = group_of(directory, ServiceKind::products);
  if (std::exchange(products_, products) != products) steps_ = {};  // it goes on from a backup, and counts anew
  customers_ = group_of(directory, ServiceKind::customers);
  if (!drives()) return;
  PurchaseSteps::Due due;
  if (now.at >= look_at_) {
    look_at_ = now.at + kLook;
    steps_.look_again(now.at, shop(), due);
  }
  if (now.at >= settle_at_) {
    settle_at_ = now.at + kSettle;
    steps_.settle(replicas_.find(products_)->replica->time(now), directory.auctions(), shop(), due);
  }
  carry_out(now, std::move(due), effects);
}

void Purchases::on_changed(Now now, GroupId group, NodeEffects& effects) {
  if (!group || group != products_ || !drives()) return;
  PurchaseSteps::Due due;
  steps_.look_at_new(now.at, shop(), due);
  carry_out(now, std::move(due), effects);
}

void Purchases::on_answer(Now now, const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects) {
  const bool is_ours = key.group && (key.group == products_ || key.group == customers_);
  if (!is_ours || answer.status != wire::AnswerStatus::ok || !drives()) return;
  PurchaseSteps::Due due;
  steps_.on_answer(now.at, key.about, key.subject, answer.body, shop(), due);
  carry_out(now, std::move(due), effects);
}

void Purchases::on_payment(Now now, const PaymentCalls::Outcome& outcome, NodeEffects& effects) {
  const auto* hosted = replicas_.find(kDirectoryGroup);
  const auto* directory = hosted ? service_in<DirectoryService>(hosted->machine()) : nullptr;
  if (!drives() || !directory) return;  // The request is sent again, and gets the same answer.
  PurchaseSteps::Due due;
  steps_.on_payment(now.at, outcome, replicas_.find(products_)->replica->level(), directory->auctions(), due);
  carry_out(now, std::move(due), effects);
}

std::string Purchases::trouble() const {
  if (setup_.takes_payments || !steps_.anything_to_pay()) return {};
  return "shop payments are pending: this node leads shop/products but has no payment service. Restart it with "
         "--payment HOST:PORT";
}

bool Purchases::drives() {
  const auto* hosted = replicas_.find(products_);
  if (hosted && !hosted->observer && leads_surely(*hosted->replica)) return true;
  steps_ = {};
  return false;
}

PurchaseSteps::Shop Purchases::shop() const {
  return {asking(replicas_.find(products_)), asking(replicas_.find(customers_))};
}

void Purchases::carry_out(Now now, PurchaseSteps::Due due, NodeEffects& effects) {
  std::move(due.payments.begin(), due.payments.end(), std::back_inserter(effects.payments));
  for (auto& one : due.proposals) {
    const GroupId group = one.group == ServiceKind::products ? products_ : customers_;
    if (group) proposals_.gather(now, {group, one.about, one.subject}, std::move(one.command));
  }
}

}  // namespace gavel::host
