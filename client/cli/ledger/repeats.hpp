// Guards the commands that move money against being booked twice.
#pragma once

#include "client/cli/sale/command.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::cli {

inline constexpr const char* kIdempotencyKey = "--idempotency-key";

SaleCommand& takes_idempotency_key(SaleCommand& command);
/// Call it before you send the encoded command. If the ledger has booked an identical one without a key, this prompts
/// at a terminal and warns elsewhere. Set `is_self_checking` if the ledger itself refuses a repeat.
void check_for_repeat(Context& context, const TypedWords& typed, const Bytes& command, bool is_self_checking = false);
/// Prompts or warns in the same way if a bank import has booked this amount on the invoice. 0 means its balance.
void check_for_imported(Context& context, const ledger::Statement& invoice, ledger::Amount amount,
                        ledger::Method method);

}  // namespace gavel::cli
