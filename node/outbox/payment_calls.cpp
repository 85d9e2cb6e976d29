#include "node/outbox/payment_calls.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/base/utf8.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::outbox {
namespace {

/// Before another look whether there is room to send.
constexpr Duration kPause = 10ms;
/// A node's status names at most this many failed refunds.
constexpr std::size_t kNamedRefunds = 10;

/// The message number of the request to which an outcome responds.
std::uint64_t request_kind(const payment::Outcome& outcome) {
  if (std::holds_alternative<payment::Refunded>(outcome)) return payment::Refund::kKind;
  if (std::holds_alternative<payment::PartRefunded>(outcome)) return payment::RefundPart::kKind;
  if (std::holds_alternative<payment::Updates>(outcome)) return payment::AskUpdates::kKind;
  if (std::holds_alternative<payment::Provider>(outcome)) return payment::AskProvider::kKind;
  return payment::Charge::kKind;
}

std::uint64_t request_kind(const payment::Call& call) {
  return std::visit([](const auto& one) { return one.kKind; }, call);
}

}  // namespace

const std::string& key_of(const payment::Call& call) {
  return std::visit([](const auto& one) -> const std::string& { return one.key; }, call);
}

const std::string& key_of(const payment::Outcome& outcome) {
  static const std::string kNone;
  return std::visit(
      [](const auto& one) -> const std::string& {
        if constexpr (requires { one.key; })
          return one.key;
        else
          return kNone;
      },
      outcome);
}

bool responds_to(const payment::Outcome& outcome, const payment::Call& call) {
  if (request_kind(outcome) != request_kind(call)) return false;
  return !std::holds_alternative<payment::Pending>(outcome) || !std::get<payment::Charge>(call).description.empty();
}

bool is_final(const payment::Outcome& outcome) {
  using cluster::broken;
  using cluster::Mistake;
  if (const auto* charged = std::get_if<payment::Charged>(&outcome))
    return charged->verdict != payment::Verdict::unavailable || broken(Mistake::silence_declines);
  if (const auto* pending = std::get_if<payment::Pending>(&outcome)) return payment::is_checkout_url(pending->url);
  if (const auto* part = std::get_if<payment::PartRefunded>(&outcome))
    return part->state != payment::RefundState::requested;
  const auto* refunded = std::get_if<payment::Refunded>(&outcome);
  if (!refunded) return true;
  const auto verdict = refunded->verdict;
  return verdict == payment::Verdict::undone ||
         (verdict != payment::Verdict::unavailable && broken(Mistake::books_failed_refund));
}

std::string plain_reason(std::string_view message) {
  std::string text(utf8_prefix(message, payment::kMaxReason));
  std::ranges::replace_if(
      text, [](unsigned char byte) { return byte < ' ' || byte == 0x7f; }, ' ');
  text.erase(text.find_last_not_of(' ') + 1);
  text.erase(0, text.find_first_not_of(' '));
  if (!is_plain_text(text, 0, payment::kMaxReason))
    std::ranges::replace_if(
        text, [](unsigned char byte) { return byte > 0x7f; }, '?');
  return text;
}

std::string decline_reason(const payment::Charged& charged) {
  switch (charged.verdict) {
    case payment::Verdict::declined:
    case payment::Verdict::bad_request:
      return plain_reason(charged.message);
    case payment::Verdict::other_charge:
      // The provider's message describes another payer's charge, which this payer must not see.
      return "the payment key was already used for a different payment";
    case payment::Verdict::approved:
    case payment::Verdict::undone:
    case payment::Verdict::unavailable:
      break;
  }
  return {};
}

PaymentCalls::Name PaymentCalls::name_of(const Call& call) { return {request_kind(call), key_of(call)}; }

bool PaymentCalls::ask(Call call, TimePoint now) {
  const Name name = name_of(call);
  if (calls_.contains(name)) return true;
  const Name replaced(payment::Charge::kKind, name.second);
  const bool replaces = name.first == payment::Refund::kKind && calls_.contains(replaced);
  if (calls_.size() - failed_refunds_.size() >= options_.most && !replaces) return false;
  if (replaces) forget(replaced);
  calls_.emplace(name, UnderWay{std::move(call), now, options_.first_repeat});
  due_.emplace(now, name);
  return true;
}

void PaymentCalls::forget(const Name& name) {
  const auto found = calls_.find(name);
  if (found == calls_.end()) return;
  due_.erase({found->second.due, name});
  calls_.erase(found);
}

void PaymentCalls::set_due(const Name& name, UnderWay& call, TimePoint due) {
  due_.erase({call.due, name});
  call.due = due;
  due_.emplace(due, name);
}

void PaymentCalls::send_due(TimePoint now, const std::function<bool(const Call&)>& send) {
  if (now < room_at_) return;
  while (!due_.empty() && due_.begin()->first <= now) {
    const Name name = due_.begin()->second;
    UnderWay& call = calls_.at(name);
    if (!send(call.call)) {
      room_at_ = now + kPause;
      return;
    }
    set_due(name, call, now + call.repeat + random_.between(Duration{}, call.repeat / 5));
    call.repeat = std::min(call.repeat * 3 / 2, options_.last_repeat);
  }
}

void PaymentCalls::send_all_again(TimePoint now) {
  for (auto& [name, call] : calls_) set_due(name, call, std::min(call.due, now));
}

bool PaymentCalls::take(const Outcome& outcome) {
  const auto* refunded = std::get_if<payment::Refunded>(&outcome);
  const Name name(request_kind(outcome), key_of(outcome));
  if (!calls_.contains(name)) return false;
  if (is_final(outcome)) {
    if (refunded) failed_refunds_.erase(refunded->key);
    forget(name);
    return true;
  }
  if (refunded) {
    const std::string reason = plain_reason(refunded->message);
    failed_refunds_[refunded->key] = reason.empty() ? std::string(words_for(refunded->verdict)) : reason;
  }
  return false;
}

void PaymentCalls::add_alarms(std::vector<wire::Alarm>& alarms, const SubjectOf& subject_of) const {
  std::size_t named = 0;
  for (const auto& [key, reason] : failed_refunds_) {
    if (named++ == kNamedRefunds) {
      alarms.push_back(
          {wire::finding::kRefundFailed, std::to_string(failed_refunds_.size()) +
                                             " refunds have failed in all; this node's log lists every payment key"});
      return;
    }
    alarms.push_back(failed_refund_alarm(key, subject_of(key), reason));
  }
}

wire::Alarm failed_refund_alarm(const std::string& key, const std::string& subject, const std::string& reason) {
  return {wire::finding::kRefundFailed,
          "cannot refund " + (subject.empty() ? "a payment" : "the payment for " + subject) +
              ": the payment service reports \"" + reason +
              "\". Fix the cause at your payment provider, where the payment has the key " + key +
              ". The node retries until the refund succeeds"};
}

TimePoint PaymentCalls::next() const { return due_.empty() ? kNever : std::max(due_.begin()->first, room_at_); }

}  // namespace gavel::outbox
