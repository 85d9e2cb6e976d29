#include "common/ledger/reversals.hpp"

#include <algorithm>

namespace gavel::ledger {
namespace {

constexpr std::string_view kReversesPayment = "reverses payment ";

std::string reason_for_reversing(const Payment& payment) {
  return std::string(kReversesPayment) + std::to_string(payment.id);
}

}  // namespace

Payment reversal_of(const Payment& payment, WallTime time) {
  return {.document = payment.document,
          .time = time,
          .amount = -payment.amount,
          .method = payment.method,
          .reference = payment.reference,
          .reason = reason_for_reversing(payment)};
}

bool is_reversal(const Payment& payment) {
  return is_recorded_by_staff(payment.method) && payment.reason.starts_with(kReversesPayment);
}

bool is_reversed(const Statement& statement, const Payment& payment) {
  return std::ranges::any_of(statement.payments, [&payment](const Payment& one) {
    return is_reversal(one) && one.reason == reason_for_reversing(payment);
  });
}

bool is_refunded_as_reversal(const Statement& statement, const Payment& payment) {
  const auto undoes = [](const Payment& one, const Payment& other) {
    return one.amount == -other.amount && one.reference == "reversal-" + std::to_string(other.id);
  };
  return std::ranges::any_of(statement.payments,
                             [&](const Payment& one) { return undoes(one, payment) || undoes(payment, one); });
}

}  // namespace gavel::ledger
