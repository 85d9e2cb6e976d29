// Cancels a blocked guest's invitation to the sale, because its link would approve them as a bidder.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

std::unique_ptr<outbox::Source> block_jobs(const SaleService& sale);

}  // namespace gavel::sale
