// The rules for a consignor's bank account. A state machine applies them, so a change needs a feature level.
#pragma once

#include <optional>
#include <string>

#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::people {

/// A number that begins with two letters and two digits is an IBAN, and must pass the check of ISO 13616.
bool is_mistyped_iban(std::string number);

std::optional<Refused> check_bank_account(const BankAccount& account);

}  // namespace gavel::people
