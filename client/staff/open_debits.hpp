// The open debits that a payout run warns of. One that fits nothing holds nothing, but it may still be a payout.
#pragma once

#include <set>

#include "client/remote/cluster.hpp"
#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::staff {

/// The IDs of the open debits since the oldest of these sales was added. The shop's ID is empty. Like a restored or
/// unlisted sale, it has no known beginning, so all open debits count.
std::vector<std::uint64_t> debits_since(const std::vector<ledger::StatementLine>& lines,
                                        const std::set<std::string>& sales, const std::vector<directory::Sale>& listed);

struct DebitWarning {
  std::vector<std::uint64_t> lines = {};
  std::string message = {};  ///< Empty if there is nothing to check.
  GAVEL_FIELDS(lines, message);
};

/// A failure is also a warning, because open debits must not stop a run.
DebitWarning check_open_debits(cli::Cluster& cluster, const std::set<std::string>& sales);

}  // namespace gavel::staff
