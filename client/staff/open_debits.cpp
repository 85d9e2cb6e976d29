#include "client/staff/open_debits.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/staff/bank_lines.hpp"

namespace gavel::staff {

DebitWarning check_open_debits(cli::Cluster& cluster) {
  constexpr std::size_t kMaxListed = 10;
  const auto lines = read_statement_lines(cluster, true);
  if (!lines) return {.message = "cannot check for open debits: " + lines.error().message};
  DebitWarning warning;
  for (const ledger::StatementLine& line : *lines)
    if (line.amount.minor < 0) warning.lines.push_back(line.id);
  if (warning.lines.empty()) return warning;
  // Staff have seen the older ones in earlier runs.
  const std::size_t older = warning.lines.size() - std::min(warning.lines.size(), kMaxListed);
  std::vector<std::string> ids;
  for (std::size_t i = older; i < warning.lines.size(); ++i) ids.push_back(std::to_string(warning.lines[i]));
  warning.message = cli::plural(warning.lines.size(), "open debit") + " may have paid a consignor already: bank line " +
                    cli::joined(ids, ", line ") + (older == 0 ? "" : " and " + cli::plural(older, "older one")) +
                    ". Book or dismiss each before you pay. See gavel ledger bank lines";
  return warning;
}

}  // namespace gavel::staff
