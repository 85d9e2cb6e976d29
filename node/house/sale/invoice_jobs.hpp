// Lists a sale's sources of jobs, apart from its mail.
#pragma once

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

/// The sources read `sale` whenever they list their jobs.
outbox::Sources job_sources(const SaleService& sale);

}  // namespace gavel::sale
