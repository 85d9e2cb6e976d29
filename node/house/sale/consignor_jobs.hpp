// The outbox job that cancels the invitations of a sale's consignors. A consignor's login shows settlements, so a link
// that may have gone to a mistyped address must not create it.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

std::unique_ptr<outbox::Source> consignor_jobs(const SaleService& sale);

}  // namespace gavel::sale
