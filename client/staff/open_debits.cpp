#include "client/staff/open_debits.hpp"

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
  std::vector<std::string> ids;
  for (const std::uint64_t id : warning.lines)
    if (ids.size() < kMaxListed) ids.push_back(std::to_string(id));
  warning.message = cli::plural(warning.lines.size(), "open debit") + " may have paid a consignor already: bank line " +
                    cli::joined(ids, ", line ") + (ids.size() < warning.lines.size() ? " and others" : "") +
                    ". Book or dismiss each before you pay. See gavel ledger bank lines";
  return warning;
}

}  // namespace gavel::staff
