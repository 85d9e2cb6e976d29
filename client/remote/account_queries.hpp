// Reads accounts, the current login and the staff log.
#pragma once

#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/accounts.hpp"

namespace gavel::cli {

/// Under which names the cluster takes what this user says: by Settings::as, or where accounts are required by the
/// log-in.
struct OwnNames {
  std::string name;
  std::string bidder;  ///< an alias, or the same
  bool may_name_sellers = true;
};
ClusterResult<OwnNames> own_names(Cluster& cluster);
/// Of the log-in in the settings, as the gateway has it.
ClusterResult<customers::SessionNow> own_session(Cluster& cluster);

ClusterResult<std::vector<customers::Account>> all_accounts(Cluster& cluster);
/// The latest entries of the staff log. `sale` may be empty.
ClusterResult<std::vector<customers::Change>> read_staff_log(Cluster& cluster, const std::string& sale,
                                                             std::size_t limit);

}  // namespace gavel::cli
