#include "client/office/books/run_debits.hpp"

namespace gavel::office {

std::vector<std::uint64_t> debits_since(const std::vector<ledger::StatementLine>& lines, WallTime began) {
  std::vector<std::uint64_t> ids;
  // A line has the time of noon, and its time zone can differ from the sale's.
  for (const ledger::StatementLine& line : lines)
    if (line.state == ledger::BankLineState::open && line.amount.minor < 0 && line.date + std::chrono::days(1) > began)
      ids.push_back(line.id);
  return ids;
}

}  // namespace gavel::office
