// The rules for a consignor's bank account. A state machine applies them, so a change needs a feature level.
#pragma once

#include <optional>
#include <string>

#include "common/text/house/person_details.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::people {

/// A number that begins with two letters and two digits is an IBAN, and must pass the check of ISO 13616. From
/// feature level 6, it must also have its country's length, and may contain dashes and no-break spaces.
bool is_mistyped_iban(std::string number, Level level = kLevel);
/// Replaces the dashes and no-break spaces of an IBAN with spaces. Other numbers stay as they are.
std::string with_plain_spaces(std::string number);
/// Whether money for both reaches the same account, however they are written.
bool is_same_account(const BankAccount& one, const BankAccount& other);

std::optional<InvalidField> find_invalid_field(const BankAccount& account, Level level = kLevel);
/// The same as a reply.
std::optional<Refused> check_bank_account(const BankAccount& account, Level level = kLevel);

}  // namespace gavel::people
