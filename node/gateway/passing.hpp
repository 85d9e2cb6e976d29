// Forwards calls to a group that has no replica on this node and is too large to copy here. It keeps using one peer, so
// that clients read their own writes. It fails over if that peer dies, lacks the group's state or stops responding.
// Pending calls are resent with the same request number, so they execute at most once. The queue is bounded
// (PROTOCOL.md, invariant 10).
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "common/order/events.hpp"
#include "common/wire/passed_messages.hpp"
#include "node/host/counters.hpp"
#include "node/host/mesh.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class Passing {
 public:
  Passing(const host::NodeSetup& setup, const host::Placement& placement, const host::Mesh& mesh)
      : setup_(setup), placement_(placement), mesh_(mesh) {}

  bool has_room() const { return bytes_ < kMostBytes; }
  /// Queues a call for the next send().
  void take(TimePoint at, order::SubmitId id, wire::Call call, Bytes owner);
  bool anything_waits() const { return !waiting_.empty(); }
  /// Sends the queued calls. Returns error responses, with the IDs from take(), for those that cannot be forwarded.
  std::vector<wire::Answer> send(Now now, host::Counters& counters, host::NodeEffects& effects);
  /// Whether this is the final response to a pending call. If not, the call is retried elsewhere or is no longer
  /// pending. A refusal becomes `lost` if another replica may have executed the command.
  bool settles(TimePoint at, Uid from, wire::Answer& answer);
  void on_peer_lost(Uid peer);
  /// Redirects a watcher to the group's replicas, because events are not forwarded.
  wire::Redirect way_to(TimePoint at, GroupId group) const;
  /// Call it periodically to retry or give up calls without a response.
  void run(TimePoint at);
  std::size_t size() const { return under_way_.size(); }

 private:
  static constexpr std::size_t kMostBytes = 64U << 20U;
  /// A node gets no calls once it has been silent for this long, or for two election timeouts if that is longer.
  static constexpr Duration kSilent = 1s;
  /// A live node that does not respond within this time may have lost its quorum, so the call goes to another.
  static constexpr Duration kPatience = 2s;
  static constexpr Duration kArchivePatience = 10s;  ///< The node may have to download the archive first.
  static constexpr Duration kAvoided = 5s;
  static constexpr Duration kGivenUp = 30s;

  struct Passed {
    wire::PassedCall passed;
    TimePoint since;
    Uid to;  ///< 0 while the call is waiting to be sent.
    TimePoint sent;
    std::size_t refused = 0;    ///< The number of `unknown_group` and `lost` responses.
    bool over = false;          ///< The call is older than kGivenUp.
    Uid asked_last = {};        ///< For an archived sale.
    std::size_t uncertain = 0;  ///< The sends that no replica has refused.

    /// The client takes any status but `lost` as proof that nothing was done, and its user would repeat the command.
    bool may_be_executed() const { return passed.call.kind == wire::CallKind::command && uncertain > 0; }
  };

  bool is_there(TimePoint at, Uid uid) const;
  /// Selects the member to forward to. Returns 0 if none is reachable.
  Uid choose(TimePoint at, const std::vector<Uid>& members);
  /// Any node may be the one that can read an archived sale, so each is asked in turn. 0: none is left.
  Uid next_for_archive(TimePoint at, Uid after) const;
  void send_again(std::uint64_t id, Passed& passed);
  std::string words_for(const host::ListedGroup& listed) const;

  const host::NodeSetup& setup_;
  const host::Placement& placement_;
  const host::Mesh& mesh_;
  std::map<std::uint64_t, Passed> under_way_;
  std::vector<std::uint64_t> waiting_;
  std::size_t bytes_ = 0;
  Uid server_;
  std::map<Uid, TimePoint> avoided_;  ///< Nodes that failed a call, and until when they are a last resort.
};

}  // namespace gavel::gateway
