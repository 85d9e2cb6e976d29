#include "client/staff/open_debits.hpp"

#include "client/office/books/run_debits.hpp"
#include "client/print/output.hpp"
#include "client/staff/bank_lines.hpp"

namespace gavel::staff {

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
  DebitWarning warning{office::debits_since(*lines, sales, listed)};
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
