#include "client/staff/open_debits.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/staff/bank_lines.hpp"

namespace gavel::staff {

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

DebitWarning check_open_debits(cli::Cluster& cluster, const std::set<std::string>& sales) {
  constexpr std::size_t kMaxListed = 10;
  const auto unchecked = [](const cli::ClusterError& error) {
    return DebitWarning{.message = "cannot check for open debits: " + error.message};
  };
  const auto lines = read_statement_lines(cluster, true);
  if (!lines) return unchecked(lines.error());
  if (lines->empty()) return {};
  std::vector<directory::Sale> listed;
  for (const std::string& id : sales) {
    if (id.empty()) continue;
    const auto found = cluster.sales(id);
    if (!found) return unchecked(found.error());
    listed.insert(listed.end(), found->begin(), found->end());
  }
  DebitWarning warning{debits_since(*lines, sales, listed)};
  if (warning.lines.empty()) return warning;
  std::vector<std::string> ids;
  for (const std::uint64_t id : warning.lines)
    if (ids.size() < kMaxListed) ids.push_back(std::to_string(id));
  warning.message = cli::plural(warning.lines.size(), "open debit") + " may have paid a consignor already: bank line " +
                    cli::joined(ids, ", line ") + (ids.size() < warning.lines.size() ? " and others" : "") +
                    ". Book or dismiss each before you pay. See gavel ledger bank lines";
  return warning;
}

}  // namespace gavel::staff
