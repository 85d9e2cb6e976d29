#include "tools/payment/cashier.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"
#include "tools/payment/simulator.hpp"

namespace gavel::payment {
namespace {

std::string key_rule() { return "the key must be 1 to " + std::to_string(kMaxKey) + " visible ASCII characters"; }
std::string payer_rule() { return "the payer must be 1 to " + std::to_string(kMaxPayer) + " bytes of text"; }

std::string wrong_with(const Charge& asked) {
  if (!is_key(asked.key)) return key_rule();
  if (!is_payer(asked.payer)) return payer_rule();
  if (asked.amount.minor <= 0) return "the amount must be more than 0, not " + format(asked.amount);
  if (!is_plain_text(asked.description, 0, kMaxDescription))
    return "the description must be one line of at most " + std::to_string(kMaxDescription) + " bytes";
  if (!asked.return_path.empty() && !(asked.return_path.starts_with('/') && is_key(asked.return_path)))
    return "the return path must start with a slash";
  return {};
}

Answer answer_for(const Entry& entry, WallTime now) {
  const Details& details = entry.details;
  switch (entry.state) {
    case State::approved:
      return Charged{entry.key, Verdict::approved, entry.amount, {}};
    case State::declined:
      return Charged{entry.key, Verdict::declined, entry.amount,
                     details.reason.empty() ? std::string(reason_for_decline(entry.key)) : details.reason};
    case State::undone:
      return Charged{entry.key, Verdict::undone, entry.amount, {}};
    case State::pending:
      break;
  }
  // While the provider cannot be reached, a payment would go unnoticed, so the operator must see the trouble.
  if (details.url.empty() || !details.trouble.empty())
    return Charged{entry.key, Verdict::unavailable, entry.amount, details.trouble};
  return Pending{entry.key, details.url, std::max(details.expires - now, Duration{})};
}

}  // namespace

bool is_provisional(const Answer& answer) {
  if (const auto* charged = std::get_if<Charged>(&answer))
    return charged->verdict == Verdict::unavailable && charged->message.empty();
  if (const auto* refunded = std::get_if<Refunded>(&answer))
    return refunded->verdict == Verdict::unavailable && refunded->message.empty();
  const auto* part = std::get_if<PartRefunded>(&answer);
  return part && part->state == RefundState::requested && part->message.empty();
}

Result<std::vector<Answer>> Cashier::serve(const std::vector<Request>& requests, WallTime now) {
  std::vector<Answer> answers;
  const auto written = journal_.together([&] {
    for (const auto& request : requests)
      answers.push_back(std::visit([this, now](const auto& one) { return on(one, now); }, request));
  });
  if (!written) return tl::unexpected<Error>(written.error());
  return answers;
}

Answer Cashier::on(const Charge& asked, WallTime now) {
  if (auto wrong = wrong_with(asked); !wrong.empty())
    return Charged{asked.key, Verdict::bad_request, {}, std::move(wrong)};
  const auto known = journal_.find(asked.key);
  if (method_.provider.checkout && asked.description.empty() && (!known || known->state == State::pending))
    return Charged{asked.key,
                   Verdict::unavailable,
                   {},
                   "this provider needs a checkout page, which the cluster cannot show yet. Upgrade every node"};
  if (!known) {
    const Entry entry = start(asked, now);
    journal_.add(entry, now);
    return answer_for(entry, now);
  }
  if (known->amount && (known->amount != asked.amount || (!known->payer.empty() && known->payer != asked.payer)))
    return Charged{asked.key, Verdict::other_charge, known->amount,
                   "this key was used for " + format(*known->amount) + " from " + known->payer + ", not for " +
                       format(asked.amount) + " from " + asked.payer};
  Entry entry = *known;
  if (entry.amount) entry.payer = asked.payer;
  carry_out(*known, entry, now);
  if (entry.state == State::pending && asked.description.empty())
    return Charged{asked.key, Verdict::unavailable, entry.amount, "the payer has not finished the checkout"};
  return answer_for(entry, now);
}

Entry Cashier::start(const Charge& asked, WallTime now) const {
  Entry entry{asked.key, State::pending, asked.payer, asked.amount};
  if (!method_.provider.checkout) {
    entry.state = approves(chances_, asked.key) ? State::approved : State::declined;
    if (entry.state == State::approved) entry.details.description = asked.description;
    return entry;
  }
  Details& details = entry.details;
  details.description = asked.description;
  details.return_path = asked.return_path;
  details.created = now;
  details.open = true;
  if (const auto objection = method_.objection ? method_.objection(asked.amount) : ""; !objection.empty()) {
    refuse_checkout(entry, objection);
  } else if (method_.remote) {
    wake(entry, now);
  } else {
    details.url = method_.page(asked.key);
    details.expires = now + method_.checkout_time;
  }
  return entry;
}

void Cashier::carry_out(const Entry& before, Entry& entry, WallTime now) {
  if (!method_.remote)
    simulate_provider(entry, now);
  else if (entry != before)
    wake(entry, now);
  journal_.update(before, entry, now);
}

Answer Cashier::on(const Refund& asked, WallTime now) {
  if (!is_key(asked.key)) return Refunded{asked.key, Verdict::bad_request, {}, key_rule()};
  const auto known = journal_.find(asked.key);
  if (!known) {
    journal_.add({asked.key, State::undone, {}, {}}, now);
    return Refunded{asked.key, Verdict::undone, {}, {}};
  }
  Entry entry = *known;
  end(entry);
  carry_out(*known, entry, now);
  // A refund that fails, or money that a bank confirms later, reaches the ledger as an update.
  const auto* refund = find_refund(entry, whole_refund_key(entry.key));
  if ((entry.details.open && !entry.details.processing) || (refund && refund->status.state == RefundState::requested))
    return Refunded{asked.key, Verdict::unavailable, {}, entry.details.trouble};
  // A journal of version 1.0.0 has no details, and ended only approved charges with an amount.
  return Refunded{asked.key,
                  Verdict::undone,
                  entry.state == State::undone && entry.details == Details{} ? entry.amount : received_for(entry),
                  {}};
}

Answer Cashier::on(const RefundPart& asked, WallTime now) {
  const auto failed = [&asked](std::string why) {
    return PartRefunded{asked.key, RefundState::failed, std::move(why)};
  };
  if (!is_key(asked.key)) return failed(key_rule());
  const auto known = journal_.find(asked.payment);
  const auto received = known ? received_for(*known) : std::nullopt;
  // A failure is final, so it must not rest on a journal that is behind the provider.
  const bool is_behind =
      (method_.is_recovering && method_.is_recovering()) || (method_.remote && known && known->details.open);
  if (!received && is_behind)
    return PartRefunded{asked.key, RefundState::requested,
                        "the payment service is still looking for this payment at the provider"};
  if (!known || !received) return failed("this payment service received no money under the payment's key");
  if (asked.amount.minor <= 0 || asked.amount.currency != received->currency)
    return failed("the amount must be more than 0, and in the payment's currency");
  Entry entry = *known;
  if (!find_refund(entry, asked.key)) {
    if (entry.details.refunds.size() >= kMaxRefunds) return failed("the payment has too many refunds");
    // A refusal is journaled too, so that a delayed copy of the request cannot succeed later.
    RefundStatus status{asked.key, asked.amount.minor};
    if (const std::int64_t rest = refundable(entry); status.amount > rest) {
      status.state = RefundState::failed;
      status.reason =
          "only " + format(Money{std::max<std::int64_t>(rest, 0), received->currency}) + " is left to refund";
    }
    entry.details.refunds.push_back({status});
  }
  carry_out(*known, entry, now);
  const RefundStatus& status = find_refund(entry, asked.key)->status;
  if (status.amount != asked.amount.minor) return failed("this key was used for a refund of another amount");
  return PartRefunded{asked.key, status.state,
                      status.state == RefundState::requested ? entry.details.trouble : status.reason};
}

Answer Cashier::on(const AskUpdates& asked, WallTime now) {
  Updates updates{asked.key, journal_.id(), asked.after};
  if (asked.receipts) {
    for (const auto& [key, position] : journal_.receipts(asked.after, kMaxReceipts, now)) {
      // A payment that has ended since has a refund, so it is among the updates.
      if (const auto entry = journal_.find(key); entry && entry->state == State::approved && entry->amount)
        updates.payments.push_back({key, entry->payer, entry->details.description, *entry->amount});
      updates.position = position;
    }
    return updates;
  }
  for (const auto& [key, position] : journal_.updates(asked.after, kMaxUpdates)) {
    const auto entry = journal_.find(key);
    if (auto status = entry ? status_of(*entry) : std::nullopt) updates.payments.push_back(*std::move(status));
    updates.position = position;
  }
  return updates;
}

Answer Cashier::on(const AskProvider& /*asked*/, WallTime now) {
  return Provider{method_.provider, journal_.id(), journal_.last_update(), journal_.last_receipt(now),
                  method_.trouble ? method_.trouble() : ""};
}

Answer Cashier::on(const Simulate& asked, WallTime now) {
  if (method_.remote) return FaultsSet{false, "only the simulator can simulate an incident"};
  const auto known = journal_.find(asked.key);
  if (!known) return FaultsSet{false, "there is no payment with the key " + asked.key + "; see gavel ledger card list"};
  Entry entry = *known;
  simulate_provider(entry, now);
  if (const auto objection = simulate_incident(entry, asked.incident); !objection.empty())
    return FaultsSet{false, "cannot simulate that for payment " + asked.key + ": " + objection};
  carry_out(*known, entry, now);
  return FaultsSet{true, {}};
}

Answer Cashier::on(const SetFaults& /*asked*/, WallTime /*now*/) {
  return FaultsSet{false, "the cashier does not inject faults"};
}

}  // namespace gavel::payment
