// Responds to AskSaleSummaries and AskOwnSales from this node's replicas, so that a list costs a client one request.
//
// A replica may lack a paddle that another gateway has just acknowledged. Before AskOwnSales omits a sale that can
// still accept bids, it therefore waits for a barrier: a linearizable read of that sale. All requests of one
// turn share it. Sales that have ended need none, and keep resting.
#pragma once

#include <map>
#include <vector>

#include "common/hosting/calls.hpp"
#include "common/hosting/gathered.hpp"
#include "common/wire/services/directory.hpp"
#include "node/gateway/guard.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

class SaleLists {
 public:
  SaleLists(const host::Replicas& replicas, host::Placement& placement, LogIns& log_ins, Guard& guard,
            Gathered& gathered)
      : replicas_(replicas), placement_(placement), log_ins_(log_ins), guard_(guard), gathered_(gathered) {}

  static bool is_request(const wire::Call& call);
  /// Returns the response, unless the request has to wait for barriers.
  std::optional<wire::Answer> take(Now now, BytesView routing_id, const Client& client, const wire::Call& call,
                                   host::NodeEffects& effects);
  /// The barriers are being submitted, so later requests need new ones.
  void on_submitted() { unsent_.clear(); }

  struct Finished {
    Waiter waiter;
    wire::Answer response;
  };
  std::vector<Finished> on_barrier(order::SubmitId id, bool passed);
  /// Gives up on slow barriers. Their sales stay in the responses.
  std::vector<Finished> run(TimePoint at);

 private:
  static constexpr std::size_t kMaxWaiting = 1'024;
  static constexpr Duration kTimeout = 1s;

  struct Waiting {
    Waiter waiter = {};
    std::string account = {};
    directory::OwnSales found = {};
    std::size_t barriers = 0;
  };
  struct Barrier {
    GroupId group = {};
    TimePoint since = {};
    std::vector<std::uint64_t> requests = {};
  };
  struct Cached {
    std::uint64_t life = 0;
    Slot slot = {};
    directory::SaleSummary summary = {};
  };
  struct Listed {
    const directory::Sale* sale = nullptr;
    const host::Hosted* hosted = nullptr;  ///< Null if the replica has no state or no leader.
  };

  std::vector<Listed> sales_with_replicas(Now now, host::NodeEffects& effects);
  const directory::SaleSummary& summary(const host::Hosted& hosted);
  directory::SaleSummaries summaries(Now now, host::NodeEffects& effects);
  std::optional<wire::Answer> find_own(Now now, const Client& client, Waiting request, host::NodeEffects& effects);
  void wait_for_barrier(TimePoint at, GroupId group, std::uint64_t request);
  wire::Answer response_with(std::uint64_t call, Bytes body) const;

  const host::Replicas& replicas_;
  host::Placement& placement_;
  LogIns& log_ins_;
  Guard& guard_;
  Gathered& gathered_;
  std::map<GroupId, Cached> summaries_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::map<order::SubmitId, Barrier> barriers_;
  std::map<GroupId, order::SubmitId> unsent_;
  std::uint64_t last_id_ = 0;
  RequestIds<Requester::sale_lists> barrier_ids_;
};

}  // namespace gavel::gateway
