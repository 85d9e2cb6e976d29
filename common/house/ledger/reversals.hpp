// A reversal is a payment row with the method and reference of an earlier row, and the opposite amount. Its `reason`
// names that row. So clients of level 4 can read it, and see a refund.
#pragma once

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Whether staff record payments of this method. The ledger books all others itself.
constexpr bool is_recorded_by_staff(Method method) {
  return method != Method::service && method != Method::offset && method != Method::netting;
}

Payment reversal_of(const Payment& payment, WallTime time);
bool is_reversal(const Payment& payment);
bool is_reversed(const Statement& statement, const Payment& payment);
/// Below feature level 5, the back office undoes a payment with a refund whose reference names it. This is true for
/// both.
bool is_refunded_as_reversal(const Statement& statement, const Payment& payment);
/// Whether staff have recorded this row, and it neither undoes another one nor is undone.
bool is_reversible(const Statement& statement, const Payment& payment);

}  // namespace gavel::ledger
