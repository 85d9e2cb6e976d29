// The outbox jobs that hand a sale's lots over to another sale or to the shop.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

std::unique_ptr<outbox::Source> move_jobs(const SaleService& sale);

}  // namespace gavel::sale
