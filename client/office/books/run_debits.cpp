#include "client/office/books/run_debits.hpp"

#include <algorithm>

namespace gavel::office {

std::vector<std::uint64_t> debits_since(const std::vector<ledger::StatementLine>& lines,
                                        const std::set<std::string>& sales,
                                        const std::vector<directory::Sale>& listed) {
  std::optional<WallTime> oldest;
  for (const std::string& id : sales) {
    const auto found = std::ranges::find(listed, id, &directory::Sale::id);
    const WallTime began = found == listed.end() || found->restored ? WallTime() : found->added;
    oldest = std::min(oldest.value_or(began), began);
  }
  std::vector<std::uint64_t> ids;
  // A line has the time of noon, and its time zone can differ from the sale's.
  for (const ledger::StatementLine& line : lines)
    if (oldest && line.state == ledger::BankLineState::open && line.amount.minor < 0 &&
        line.date + std::chrono::days(1) > *oldest)
      ids.push_back(line.id);
  return ids;
}

}  // namespace gavel::office
