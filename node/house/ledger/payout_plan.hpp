// Checks a new payout run against the books, and works out its deductions. Nothing here writes.
#pragma once

#include <vector>

#include "common/wire/ledger/payouts.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

struct PayoutPlan {
  std::vector<payouts::Payout> transfers = {};  ///< Without those that a deduction uses up.
  std::vector<Payment> deductions = {};
  Money total = {};
};

/// The caller checks the holds.
Result<PayoutPlan> plan_payout_run(const Store& store, const payouts::CreatePayoutRun& create, WallTime now);

}  // namespace gavel::ledger
