// Write-offs, and the dates that staff give to payments.
#pragma once

#include <optional>

#include "common/base/result.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::ledger {

/// The largest balance, in minor units, that staff can write off without stating the amount.
inline constexpr Amount kSmallBalance = 1'000;

/// The time to book for a payment of this document on `date`. A date of 0 means now.
Result<WallTime> booking_time(const Document& document, WallTime date, WallTime now);
Result<Payment> write_off_for(const Statement& statement, const WriteOff& command, WallTime now);
/// Reverses as much of a write-off as a later credit or payment has covered. Otherwise, the house would owe a refund of
/// money that it never received.
std::optional<Payment> write_off_reversal(const Statement& statement, WallTime now);

}  // namespace gavel::ledger
