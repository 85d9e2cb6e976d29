// The outbox job that gives keys to the names that a sale has from before feature level 4, where no doubt is possible.
// A name without an account becomes a typed name, so that a later account does not inherit it. A bidder who registered
// online after their account was created is that account. All other names wait for staff to confirm them.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleService;

std::unique_ptr<outbox::Source> party_jobs(const SaleService& sale);

}  // namespace gavel::sale
