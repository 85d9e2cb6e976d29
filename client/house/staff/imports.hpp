// Carries out the import plans of client/house/office. After a failure, importing the file again completes the work.
#pragma once

#include <string>

#include "client/house/office/import/catalogue.hpp"
#include "client/house/staff/changed_addresses.hpp"
#include "client/house/staff/registrar.hpp"

namespace gavel::staff {

/// The public reason for changing lots that are open or have bids: `given`, or else a default.
std::string import_reason(const std::string& given);

/// Fails if the catalogue is no longer at `edition`.
ClusterResult<void> import_lots(cli::RemoteSale& sale, const office::Comparison& plan, std::uint64_t edition,
                                const std::string& reason, const Progress& progress = {});

/// With a `registrar`, this also registers the people for its sale. `addresses` come from plan_changed_addresses().
ClusterResult<void> import_people(cli::Cluster& cluster, office::PeoplePlan plan,
                                  const std::vector<ChangedAddress>& addresses, std::optional<Registrar>& registrar,
                                  const Progress& progress = {});

}  // namespace gavel::staff
