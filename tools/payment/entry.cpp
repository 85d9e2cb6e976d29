#include "tools/payment/entry.hpp"

#include <algorithm>
#include <utility>

namespace gavel::payment {
namespace {

void refund_the_rest(Entry& entry) {
  const std::string key = whole_refund_key(entry.key);
  if (const std::int64_t rest = refundable(entry); rest > 0 && !find_refund(entry, key))
    entry.details.refunds.push_back({{key, rest}});
}

}  // namespace

std::optional<Money> received_for(const Entry& entry) {
  return entry.state == State::approved ? entry.amount : entry.details.received;
}

std::int64_t refundable(const Entry& entry) {
  std::int64_t rest = received_for(entry).value_or(Money{}).minor;
  for (const auto& refund : entry.details.refunds)
    if (refund.status.state != RefundState::failed) rest -= refund.status.amount;
  for (const auto& dispute : entry.details.disputes)
    if (withholds_money(dispute.state, dispute.reason)) rest -= dispute.amount;
  return rest;
}

RefundEntry* find_refund(Entry& entry, const std::string& key) {
  auto& refunds = entry.details.refunds;
  const auto found = std::ranges::find_if(refunds, [&key](const RefundEntry& one) { return one.status.key == key; });
  return found == refunds.end() ? nullptr : &*found;
}

void receive(Entry& entry, Money amount) {
  if (received_for(entry)) return;
  entry.details.received = amount;
  entry.details.open = entry.details.processing = false;
  entry.state = entry.state == State::pending && entry.amount == amount ? State::approved : State::undone;
  if (entry.state == State::undone) refund_the_rest(entry);
}

void end(Entry& entry) {
  if (entry.state == State::declined) return;
  entry.details.received = received_for(entry);
  entry.state = State::undone;
  refund_the_rest(entry);
}

void close_unpaid(Entry& entry, State state, std::string reason) {
  entry.details.open = entry.details.processing = false;
  if (entry.state != State::pending) return;
  entry.state = state;
  entry.details.reason = std::move(reason);
}

void refuse_checkout(Entry& entry, const std::string& why) {
  close_unpaid(entry, State::declined, std::string(kNoCheckout) + ": " + why);
}

void wake(Entry& entry, WallTime now) {
  entry.details.due = now;
  ++entry.details.wakes;
}

std::optional<Status> status_of(const Entry& entry) {
  const auto received = received_for(entry);
  const Details& details = entry.details;
  if (!received || (details.refunds.empty() && details.disputes.empty())) return {};
  Status status{entry.key, entry.payer,      details.description,         *received,
                {},        details.disputes, entry.state == State::undone};
  for (const auto& refund : details.refunds) {
    RefundStatus& one = status.refunds.emplace_back(refund.status);
    // The ledger must book a late payment together with its refund, or the payment would settle the invoice.
    if (one.key == whole_refund_key(entry.key)) one.state = std::max(one.state, RefundState::pending);
  }
  return status;
}

}  // namespace gavel::payment
