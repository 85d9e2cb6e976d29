#include "common/house/ledger/reversals.hpp"

#include <algorithm>

#include "common/house/ledger/payment_kinds.hpp"

namespace gavel::ledger {

Payment reversal_of(const Payment& payment, WallTime time) {
  return {.document = payment.document,
          .time = time,
          .amount = -payment.amount,
          .method = payment.method,
          .reference = payment.reference,
          .reason = std::string(kReversesPayment) + std::to_string(payment.id)};
}

bool is_reversal(const Payment& payment) { return classify(payment).kind == PaymentKind::reversal; }

bool is_reversed(const Statement& statement, const Payment& payment) {
  return std::ranges::any_of(statement.payments,
                             [&payment](const Payment& one) { return classify(one).reverses == payment.id; });
}

bool is_refunded_as_reversal(const Statement& statement, const Payment& payment) {
  const auto undoes = [](const Payment& one, const Payment& other) {
    return one.amount == -other.amount && classify(one).refunds == other.id;
  };
  return std::ranges::any_of(statement.payments,
                             [&](const Payment& one) { return undoes(one, payment) || undoes(payment, one); });
}

bool is_reversible(const Statement& statement, const Payment& payment) {
  return is_recorded_by_staff(payment.method) && !is_reversal(payment) && !is_reversed(statement, payment) &&
         !is_refunded_as_reversal(statement, payment);
}

}  // namespace gavel::ledger
