// The outbox jobs of the ledger's card payments: charges, cancellations, refunds, and the payment service's updates.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::cards {

/// Reads the replica's state through `outbox::View::query`.
std::unique_ptr<outbox::Source> job_source();

}  // namespace gavel::cards
