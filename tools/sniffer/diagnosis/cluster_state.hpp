// What the traffic shows about a cluster at one moment. The diagnosis and the screen read only this.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/print/output.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::sniffer {

struct NaturalOrder {
  bool operator()(const std::string& a, const std::string& b) const { return cli::counts_before(a, b); }
};
using NameSet = std::set<std::string, NaturalOrder>;

struct NodeState {
  std::string name = {};
  bool silent = false;
  std::uint64_t messages_per_second = 0;
  // A peer is in neither set if the heartbeats prove nothing, as between two quiet learners.
  NameSet receives_from = {};
  NameSet misses = {};
  bool loses_messages = false;
};

struct ReplicaState {
  std::string node = {};
  Uid uid = {};
  bool voter = true;
  bool silent = false;
  std::optional<std::uint64_t> lag = {};  ///< Log entries that it has not acknowledged.
  std::optional<Duration> ack_delay = {};
  bool slow = false;
  std::optional<Duration> late_commits = {};  ///< Set if a leader is slow to notice the acks of a quorum.
};

/// `out_of_sight`: the visible voters have no quorum, but the silent ones could have one.
enum class Quorum : std::uint8_t { present, lost, out_of_sight, unknown };

struct GroupState {
  GroupId id = {};
  std::string name = {};
  std::string leader = {};  ///< Empty if there is none.
  std::string term = {};
  Quorum quorum = Quorum::unknown;
  bool election_overdue = false;
  std::size_t elections = 0;  ///< Within kElectionWindow, without leadership transfers.
  std::vector<ReplicaState> replicas = {};
  bool stalled = false;  ///< It commits nothing, although requests wait.
};
inline constexpr std::chrono::seconds kElectionWindow{30};

/// All lists are in natural order.
struct ClusterState {
  WallTime at = {};
  bool behind = false;  ///< The sniffer has just lost messages or read them late.
  std::vector<NodeState> nodes = {};
  std::vector<GroupState> groups = {};
};

}  // namespace gavel::sniffer
