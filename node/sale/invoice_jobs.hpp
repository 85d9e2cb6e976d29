// The billing jobs of a sale. Below feature level 3, each invoice payment that is in flight is a charge, or a refund
// once it is cancelled. From level 3 on, the sale's results and billing commands go to the ledger.
#pragma once

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

/// The sources read `sale` whenever they list their jobs.
outbox::Sources job_sources(const SaleService& sale);

}  // namespace gavel::sale
