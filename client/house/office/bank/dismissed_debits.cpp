#include "client/house/office/bank/dismissed_debits.hpp"

#include <algorithm>

#include "client/house/office/bank/values.hpp"
#include "common/house/ledger/equal_amounts.hpp"

namespace gavel::bank {

std::vector<EqualDebit> equal_dismissed_debits(const std::vector<ledger::StatementLine>& lines,
                                               const std::vector<ledger::Statement>& documents) {
  const ledger::EqualAmounts amounts(documents);
  std::vector<EqualDebit> found;
  for (const ledger::StatementLine& line : lines)
    if (line.state == ledger::BankLineState::dismissed)
      for (std::string& number : amounts.equal_to(line))
        found.push_back({.debit = &line, .settlement = std::move(number)});
  return found;
}

bool may_have_paid(const ledger::StatementLine& debit, const ledger::Document& settlement, WallTime opened) {
  const WallTime end = noon_in_zone(parse_day(debit.day, "ymd").value_or(0), settlement.zone) + std::chrono::hours(12);
  if (end < std::min({opened, settlement.supplied, settlement.issued})) return false;
  return end < settlement.issued || debit.dismissed_by_name < settlement.issued;
}

}  // namespace gavel::bank
