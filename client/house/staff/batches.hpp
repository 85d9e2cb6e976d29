// Sends many commands of one kind in few requests.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "client/house/staff/progress.hpp"
#include "client/remote/cluster.hpp"
#include "common/requests/batches.hpp"

namespace gavel::staff {

/// A batch of this size still fits into a request after the gateway has completed its rows.
inline constexpr std::size_t kRowsPerBatch = 100;

/// Sends the next rows of `whole`, from `first` on, to a Cluster or a RemoteSale. Returns how many were applied.
template <class Target, class Batch>
cli::ClusterResult<std::size_t> send_batch(Target& target, const Batch& whole, std::size_t first) {
  const auto rows = std::span(whole.rows).subspan(first, std::min(kRowsPerBatch, whole.rows.size() - first));
  const auto reply = target.call(Batch{{rows.begin(), rows.end()}});
  if (!reply) return cli::fail(reply.error());
  if (const std::size_t applied = requests::rows_applied(*reply, rows.size()); applied != 0) return applied;
  return cli::fail(cli::ErrorKind::internal, "the cluster accepted a batch but applied no row");
}

/// Sends all rows. If one is refused, the rows before it stay applied.
template <class Target, class Batch>
cli::ClusterResult<void> send_in_batches(Target& target, const Batch& whole, const Progress& progress = {}) {
  for (std::size_t done = 0; done < whole.rows.size();) {
    const auto applied = send_batch(target, whole, done);
    if (!applied) return cli::fail(applied.error());
    done += *applied;
    if (progress) progress(done, whole.rows.size());
  }
  return {};
}

/// Adds or replaces these people, and returns their IDs. Each request stores all of its people or none.
cli::ClusterResult<std::vector<people::PersonId>> put_people(cli::Cluster& cluster, std::span<const people::Put> puts,
                                                             const Progress& progress = {});

}  // namespace gavel::staff
