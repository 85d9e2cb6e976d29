// The numbers that the house gives to the journal's accounts.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::ledger {

/// Applies `changes` as SetAccountNumbers describes. The result is sorted by account and tax code.
Result<std::vector<AccountNumber>> with_account_numbers(std::vector<AccountNumber> numbers,
                                                        const std::vector<AccountNumber>& changes,
                                                        Level level = kLevel);

/// The number with the most specific tax code that matches. Empty if there is none.
std::string account_number_for(const std::vector<AccountNumber>& numbers, std::string_view account,
                               std::string_view tax_code, std::string_view supply_code = {});

}  // namespace gavel::ledger
