// Collects the data download of one person from the groups that hold parts of it.
#pragma once

#include "client/print/output.hpp"
#include "client/remote/cluster.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

/// Returns the person's record, bids and documents. `own` means that the person is logged in, and not an admin.
cli::ClusterResult<cli::Row> person_data(cli::Cluster& cluster, const people::Person& person, bool own);

}  // namespace gavel::staff
