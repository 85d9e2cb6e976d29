// The gateway's rules for the ledger (kLedgerRules), and those of them that other code uses.
#pragma once

#include <string>

#include "common/base/bytes.hpp"

namespace gavel::access {

/// Fills in who records a payment, whatever the sender has claimed. `account` is empty without a login.
void name_cashier(Bytes& message, const std::string& account);
/// Makes `account` the payer of a ledger::PayOwnInvoice.
void name_payer(Bytes& body, const std::string& account);
/// Replaces the token of a payment link with its hash, which keeps the token out of the replicated log.
void hash_link_secrets(Bytes& body);

}  // namespace gavel::access
