#include "client/house/staff/batches.hpp"

#include "common/requests/people.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<people::PersonId>> put_people(cli::Cluster& cluster, std::span<const people::Put> puts,
                                                             const Progress& progress) {
  constexpr std::size_t kBatchBytes = std::size_t{32} << 10U;
  std::vector<people::PersonId> ids;
  for (std::size_t next = 0; next < puts.size();) {
    people::PutPeople batch;
    for (std::size_t bytes = 0; next < puts.size() && bytes < kBatchBytes && batch.people.size() < people::kPage;
         ++next) {
      batch.people.push_back(puts[next]);
      bytes += wire::encode(puts[next]).size();
    }
    const auto saved = cluster.call(batch);
    if (!saved) return cli::fail(saved.error());
    ids.insert(ids.end(), saved->ids.begin(), saved->ids.end());
    if (progress) progress(next, puts.size());
  }
  return ids;
}

}  // namespace gavel::staff
