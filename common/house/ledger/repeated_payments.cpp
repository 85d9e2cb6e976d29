#include "common/house/ledger/repeated_payments.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/house/ledger/reversals.hpp"

namespace gavel::ledger {

Result<void> check_not_repeated(const Statement& statement, const Payment& payment, WallTime date, Level level) {
  if (!has(level, Feature::checked_refunds) || !payment.reference.empty()) return {};
  // Clients send noon for a day.
  const auto is_on_date = [date](const Payment& one) {
    return date == WallTime{} ||
           (one.time >= date + -std::chrono::hours(12) && one.time < date + std::chrono::hours(12));
  };
  const auto is_same = [&](const Payment& one) {
    return one.amount == payment.amount && one.method == payment.method && one.reference.empty() && is_on_date(one) &&
           is_reversible(statement, one);
  };
  if (std::ranges::none_of(statement.payments, is_same)) return {};
  const Document& document = statement.document;
  return fail("payment_repeated"_code,
              document.number + " already has a " + (payment.amount < 0 ? "refund" : "payment") + " of " +
                  format({std::abs(payment.amount), document.currency}) + " (" +
                  std::string(words_for(payment.method)) +
                  "), so nothing was booked. To book another one, give it a reference or a new idempotency key");
}

}  // namespace gavel::ledger
