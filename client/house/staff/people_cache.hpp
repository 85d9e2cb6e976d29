// A copy of all people's records, so that a search reads only the changes, and sends no search term to a node.
#pragma once

#include <mutex>

#include "client/house/office/people/people_index.hpp"
#include "client/remote/cluster.hpp"
#include "common/wire/people/record_changes.hpp"

namespace gavel::staff {

/// Threads may share it. Each call first queries the cluster, which checks the caller's role. See office::PeopleIndex
/// for the results.
class PeopleCache {
 public:
  cli::ClusterResult<people::People> search(cli::Cluster& cluster, const office::PeopleQuery& query);
  cli::ClusterResult<std::vector<people::Person>> related_to(cli::Cluster& cluster, const office::SalePeople& sale);
  cli::ClusterResult<std::vector<people::Person>> everyone(cli::Cluster& cluster);

 private:
  cli::ClusterResult<void> update(cli::Cluster& cluster);
  cli::ClusterResult<void> reload(cli::Cluster& cluster, const people::RecordsMark& mark);

  std::mutex mutex_;
  people::RecordsMark mark_;
  office::PeopleIndex index_;
};

}  // namespace gavel::staff
