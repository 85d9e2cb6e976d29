// The outbox jobs of a sale: each invoice payment that is in flight is a charge, or a refund once it is cancelled.
#pragma once

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

/// The sources read `sale` whenever they list their jobs.
outbox::Sources job_sources(const SaleService& sale);

}  // namespace gavel::sale
