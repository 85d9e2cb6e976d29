#include "node/house/ledger/card_jobs.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/ledger/cards.hpp"
#include "node/outbox/payment_calls.hpp"

namespace gavel::cards {
namespace {

using outbox::Jobs;
using outbox::View;

outbox::Command to_ledger(const Command& command) { return {ServiceKind::ledger, wire::encode_any(command)}; }

/// For example "invoice winter-0001". It never names the payer.
std::string subject_of(const CardPayment& payment) {
  std::string subject = payment.description.empty() ? "an unknown order" : payment.description;
  subject.front() = ascii_lower(subject.front());
  return subject;
}

CardEnded ending_of(const payment::Charged& charged) {
  if (charged.verdict == payment::Verdict::approved) return {charged.key, CardState::paid};
  if (charged.verdict == payment::Verdict::undone) return {charged.key, CardState::cancelled};
  if (charged.message.starts_with(payment::kNoCheckout))
    return {charged.key, CardState::cancelled, outbox::decline_reason(charged)};
  return {charged.key, CardState::declined, outbox::decline_reason(charged),
          charged.verdict == payment::Verdict::other_charge};
}

outbox::Job charge_job(const CardPayment& payment) {
  const std::string key = "charge " + payment.key;
  const auto then = [key, has_checkout = payment.expires != WallTime{}](const View&, const payment::Outcome& outcome,
                                                                        Jobs& next) {
    if (const auto* charged = std::get_if<payment::Charged>(&outcome))
      next.push_back({key, to_ledger(ending_of(*charged))});
    else if (const auto& pending = std::get<payment::Pending>(outcome); !has_checkout)
      next.push_back({key, to_ledger(CardCheckoutOpened{pending.key, pending.url, pending.left})});
  };
  payment::Charge charge{payment.key, payment.payer, payment.amount, payment.description,
                         "/account?checkout=1#invoices"};
  return {key, outbox::Payment{std::move(charge), then, [subject = subject_of(payment)] { return subject; }}};
}

outbox::Job cancel_job(const CardPayment& payment) {
  const std::string key = "cancel " + payment.key;
  const auto then = [key](const View&, const payment::Outcome& outcome, Jobs& next) {
    next.push_back({key, to_ledger(CardEnded{outbox::key_of(outcome), CardState::cancelled})});
  };
  return {key,
          outbox::Payment{payment::Refund{payment.key}, then, [subject = subject_of(payment)] { return subject; }}};
}

outbox::Job refund_job(const CardPayment& payment, const payment::RefundStatus& refund) {
  const auto then = [changed = CardRefundChanged{payment.key, refund.key, payment::RefundState::succeeded}](
                        const View&, const payment::Outcome& outcome, Jobs& next) {
    CardRefundChanged now = changed;
    if (const auto* part = std::get_if<payment::PartRefunded>(&outcome)) {
      now.state = part->state;
      now.reason = outbox::plain_reason(part->message);
    }
    next.push_back({changed.key, to_ledger(now)});
  };
  payment::Call call = payment::RefundPart{refund.key, payment.key, {refund.amount, payment.amount.currency}};
  if (refund.key == payment::whole_refund_key(payment.key)) call = payment::Refund{payment.key};
  return {refund.key, outbox::Payment{std::move(call), then, [subject = subject_of(payment)] { return subject; }}};
}

outbox::Job updates_job(const std::string& journal, std::uint64_t after, bool receipts) {
  const std::string key = (receipts ? "receipts-" : "updates-") + std::to_string(after);
  const auto then = [key, journal, after, receipts](const View&, const payment::Outcome& outcome, Jobs& next) {
    auto updates = std::get<payment::Updates>(outcome);
    if (updates.journal != journal) return;
    for (auto& status : updates.payments) {
      for (auto& refund : status.refunds) refund.reason = outbox::plain_reason(refund.reason);
      for (auto& dispute : status.disputes) dispute.reason = outbox::plain_reason(dispute.reason);
    }
    next.push_back(
        {key, to_ledger(RecordCardUpdates{journal, after, updates.position, std::move(updates.payments), receipts})});
  };
  return {key + " " + journal, outbox::Payment{payment::AskUpdates{key, after, receipts}, then}};
}

wire::Alarm alarm_for(const CardPayment& payment) {
  const std::string subject = "the card payment for " + subject_of(payment);
  const std::string see = ". See gavel ledger card list --flagged";
  const char* refund =
      std::ranges::count(payment.refunds, payment::RefundState::failed, &payment::RefundStatus::state) > 0
          ? ". A refund of it also failed, so check the balance before you refund it again"
          : "";
  switch (payment.flag) {
    case Flag::disputed:
      return {wire::finding::kPaymentDisputed,
              subject + " is disputed. Respond at your payment provider" + refund + see};
    case Flag::dispute_lost:
      return {wire::finding::kPaymentDisputed, subject + " was charged back after a dispute" + refund + see};
    case Flag::refund_failed:
      return {wire::finding::kPaymentFlagged, "a refund of " + subject + " failed, so the payer is owed money" + see};
    case Flag::none:
    case Flag::unmatched:
      break;
  }
  if (is_excess(payment)) return {wire::finding::kPaymentFlagged, subject + " is booked, but " + payment.reason + see};
  return {wire::finding::kPaymentFlagged, subject + " does not match any invoice" + see};
}

class CardJobs final : public outbox::Source {
 public:
  CardJobs() : Source({250ms, false, "invoice payments are pending: this node leads house/ledger"}) {}

  bool list(const View& view, Jobs& due) override {
    const auto answer =
        wire::decode_any<Answer>(view.query(ServiceKind::ledger, wire::encode_any(Question(AskCardWork{}))));
    const auto* work = answer ? std::get_if<CardWork>(&*answer) : nullptr;
    if (!work) return false;
    for (const auto& payment : work->under_way)
      due.push_back(payment.state == CardState::pending ? charge_job(payment) : cancel_job(payment));
    for (const auto& payment : work->refunding)
      for (const auto& refund : payment.refunds)
        if (refund.state == payment::RefundState::requested) due.push_back(refund_job(payment, refund));
    if (const auto* provider = view.provider) {
      if (provider->info != work->provider) due.push_back({"provider", to_ledger(SetCardProvider{provider->info})});
      const std::uint64_t read = provider->journal == work->journal ? work->position : 0;
      if (provider->position > read) due.push_back(updates_job(provider->journal, read, false));
      const std::uint64_t receipt = provider->journal == work->receipts_journal ? work->last_receipt : 0;
      if (provider->last_receipt > receipt) due.push_back(updates_job(provider->journal, receipt, true));
    }
    alarms_.clear();
    for (const auto& payment : work->flagged) alarms_.push_back(alarm_for(payment));
    if (work->flagged_in_all > work->flagged.size())
      alarms_.push_back({wire::finding::kPaymentFlagged,
                         std::to_string(work->flagged_in_all) +
                             " card payments are flagged in all. See gavel ledger card list --flagged"});
    return true;
  }

  void add_alarms(std::vector<wire::Alarm>& alarms) const override {
    alarms.insert(alarms.end(), alarms_.begin(), alarms_.end());
  }

 private:
  std::vector<wire::Alarm> alarms_;
};

}  // namespace

std::unique_ptr<outbox::Source> job_source() { return std::make_unique<CardJobs>(); }

}  // namespace gavel::cards
