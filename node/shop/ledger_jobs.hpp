// The outbox job that passes the shop's paid purchases to the ledger. It does not open the ledger.
#pragma once

#include <memory>

#include "node/outbox/job.hpp"

namespace gavel::shop {

std::unique_ptr<outbox::Source> ledger_jobs();

}  // namespace gavel::shop
