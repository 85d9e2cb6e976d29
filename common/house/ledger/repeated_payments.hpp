// Recognizes a payment that a script has sent again, for example after a timeout.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// For a payment, refund or payout that names its amount and has no idempotency key. Fails if neither a reference nor
/// the typed `date` tells it apart from one that the document already has.
Result<void> check_not_repeated(const Statement& statement, const Payment& payment, WallTime date, Level level);

}  // namespace gavel::ledger
