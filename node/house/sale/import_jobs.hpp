// Searches the other sales for the lots that an import has added, and makes them hand over the unsold originals.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

std::unique_ptr<outbox::Source> import_jobs(const SaleService& sale);

}  // namespace gavel::sale
