// Finds the verification and reset links that wait behind a backlog of outbid notices.
//
// The queue gives both the same priority, and leases only the job at its head. An adapter therefore sends these links
// without a lease of their own, before it reports its current job. Only the adapter whose lease ends first may do so.
// Later leases end later, so no other adapter qualifies until that report. After a failure, the link keeps its place.
#pragma once

#include <vector>

#include "client/remote/people_queries.hpp"

namespace gavel::mail {

class WaitingLinks {
 public:
  /// The links that the holder of `leased` should send, the oldest first. `now` is the queue's time.
  std::vector<ListedJob> find(cli::Cluster& cluster, const Job& leased, WallTime now);
  /// Later searches skip this job and all earlier ones.
  void pass(std::uint64_t job) { passed_ = job; }

 private:
  std::vector<ListedJob> search(cli::Cluster& cluster, const Job& leased, WallTime now);

  std::uint64_t passed_ = 0;
  TimePoint search_at_ = kLongAgo;
};

}  // namespace gavel::mail
