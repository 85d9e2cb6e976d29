// Sends many commands of one kind in few requests.
#pragma once

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>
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

/// Sends commands that do not depend on each other and have no doubts, many at a time. Calls `on_reply` with the
/// position and the reply of each one that succeeds. After a failure it sends no more, but some later ones may have
/// been applied. An unknown outcome takes precedence over a refusal.
template <class Request, class OnReply>
cli::ClusterResult<void> send_each(cli::Cluster& cluster, GroupId group, const std::vector<Request>& rows,
                                   OnReply on_reply) {
  static_assert(
      !requires(Request one) { one.despite; }, "only call() answers doubts");
  const requests::Row& row = requests::row_of(Request::kKind);
  if (rows.empty()) return {};
  auto result = cluster.require_level(row.since);
  for (std::size_t next = 0; result && next < rows.size();) {
    std::vector<Bytes> bodies;
    for (const Request& one : std::span(rows).subspan(next) | std::views::take(client::Options().window))
      bodies.push_back(cli::encode_request({&one, Request::kKind}));
    for (const client::Outcome& outcome : cluster.connection().commands(group, bodies)) {
      requests::ReplyTo<Request> reply;
      if (auto read = cli::read_reply(row, outcome, {}, &reply); read)
        on_reply(next, reply);
      else if (result || read.error().kind == cli::ErrorKind::unknown)
        result = std::move(read);
      ++next;
    }
  }
  return result;
}

/// Adds or replaces these people, and returns their IDs. Each request stores all of its people or none.
cli::ClusterResult<std::vector<people::PersonId>> put_people(cli::Cluster& cluster, std::span<const people::Put> puts,
                                                             const Progress& progress = {});

}  // namespace gavel::staff
