// The ledger decides holds from its copy of a sale's results, which can be a moment behind. So a request that can pay a
// consignor or release a lot first has the sale pass its results on.
#pragma once

#include "client/web/link.hpp"

namespace gavel::web {

/// Calls `go_on` once the ledger can decide the command. A command with `force`, or for an archived sale, does not
/// wait. If a sale does not respond, a payout is refused as unavailable, and a release continues.
void with_latest_results(Link& link, const Visit& visit, GroupId ledger_group, BytesView command, const Task& go_on);

}  // namespace gavel::web
