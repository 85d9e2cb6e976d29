// The outbox jobs of the people group: they keep the accounts' group up to date, and carry out deletions.
#pragma once

#include <memory>

#include "common/wire/people/messages.hpp"
#include "node/outbox/job.hpp"

namespace gavel::people {

outbox::Sources job_sources();

std::unique_ptr<outbox::Source> deletion_jobs();

/// Returns nothing if the group's database cannot be read.
std::optional<DueWork> due_work(const outbox::View& view);

}  // namespace gavel::people
