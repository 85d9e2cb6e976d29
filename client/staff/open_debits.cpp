#include "client/staff/open_debits.hpp"

#include <algorithm>

#include "client/office/books/run_debits.hpp"
#include "client/print/output.hpp"
#include "client/staff/bank_lines.hpp"

namespace gavel::staff {
namespace {

/// The shop, whose ID is empty, has no known beginning. Nor has a restored or unlisted sale, so all debits count.
cli::ClusterResult<WallTime> oldest_beginning(cli::Cluster& cluster, const std::set<std::string>& sales) {
  WallTime oldest{INT64_MAX};
  for (const std::string& id : sales) {
    if (id.empty()) return WallTime();
    const auto listed = cluster.sales(id);
    if (!listed) return cli::fail(listed.error());
    if (listed->empty() || listed->front().restored) return WallTime();
    oldest = std::min(oldest, listed->front().added);
  }
  return oldest;
}

}  // namespace

DebitWarning check_open_debits(cli::Cluster& cluster, const std::set<std::string>& sales) {
  constexpr std::size_t kMaxListed = 10;
  const auto unchecked = [](const cli::ClusterError& error) {
    return DebitWarning{.message = "cannot check for open debits: " + error.message};
  };
  const auto lines = read_statement_lines(cluster, true);
  if (!lines) return unchecked(lines.error());
  if (lines->empty()) return {};
  const auto began = oldest_beginning(cluster, sales);
  if (!began) return unchecked(began.error());
  DebitWarning warning{office::debits_since(*lines, *began)};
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
