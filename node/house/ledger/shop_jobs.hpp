// The ledger's jobs for the shop: it fetches the details for requested settlements, and reports refunded lots.
#pragma once

#include "node/outbox/job.hpp"

namespace gavel::ledger {

void add_shop_jobs(outbox::Sources& sources);

}  // namespace gavel::ledger
