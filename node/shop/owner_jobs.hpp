// The shop's jobs that establish who owns an item.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/outbox/job.hpp"

namespace gavel::shop {

/// Assigns the items from before feature level 4, and claims the lots that were listed without their sale's knowledge.
std::unique_ptr<outbox::Source> owner_jobs();

/// Reads all accounts. Returns nothing if this node cannot read them at the moment.
std::optional<std::vector<std::string>> admin_accounts(const outbox::View& view);

}  // namespace gavel::shop
