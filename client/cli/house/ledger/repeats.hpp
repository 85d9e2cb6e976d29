// Guards the commands that move money against being booked twice.
#pragma once

#include <functional>

#include "client/cli/house/sale/command.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::cli {

inline constexpr const char* kIdempotencyKey = "--idempotency-key";

SaleCommand& takes_idempotency_key(SaleCommand& command);
/// Call it before you send the encoded command. If the ledger has booked an identical one without a key, this calls
/// confirm_or_refuse(). Set `is_self_checking` if the ledger itself refuses a repeat.
void check_for_repeat(Context& context, const TypedWords& typed, const Bytes& command, bool is_self_checking = false);
/// The same if a bank statement has booked this amount on the document. 0 means its balance, and a refund is negative.
void check_for_imported(Context& context, const ledger::Statement& statement, ledger::Amount amount,
                        ledger::Method method);
/// The same if billing would charge these lots again, although they were credited before a restore. A preview only
/// warns.
void confirm_credited_lots(Context& context, const std::vector<std::string>& lots, bool is_preview = false);
/// Calls `send` with the idempotency key. If the ledger refuses the payment as a repeat, and it `is_new` or the user
/// confirms it, calls `send` again with a fresh key.
void send_payment(Context& context, const std::string& key, bool is_new,
                  const std::function<ClusterResult<void>(const std::string& key)>& send);

}  // namespace gavel::cli
