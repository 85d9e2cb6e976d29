// The outbox job that passes a sale's results to the ledger and runs its billing commands there.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

/// The source reads `sale` whenever it lists its job.
std::unique_ptr<outbox::Source> ledger_jobs(const SaleService& sale);

}  // namespace gavel::sale
