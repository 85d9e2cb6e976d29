#include "client/office/bank/dismissed_debits.hpp"

#include <algorithm>
#include <map>

#include "client/office/bank/values.hpp"
#include "common/ledger/equal_amounts.hpp"

namespace gavel::bank {

std::vector<EqualDebit> equal_dismissed_debits(const std::vector<ledger::StatementLine>& lines,
                                               const std::vector<payouts::DueSettlement>& due) {
  ledger::EqualAmounts amounts;
  std::map<people::PersonId, std::vector<ledger::UnpaidSettlement>> by_person;
  for (const payouts::DueSettlement& one : due) {
    const ledger::UnpaidSettlement unpaid{.number = one.number, .balance = one.balance};
    one.person == 0 ? amounts.add_consignor({unpaid}) : by_person[one.person].push_back(unpaid);
  }
  for (auto& [person, settlements] : by_person) amounts.add_consignor(std::move(settlements));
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
