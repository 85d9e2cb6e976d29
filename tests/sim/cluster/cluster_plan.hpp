// What one run of a cluster is to be, besides what any run is (tests/sim/plan.hpp): how much its nodes can serve, how
// long auctions run, how patient the manager is, and which faults come how often.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/plan.hpp"

namespace gavel::sim {

/// Nodes of a cluster at most, those that join later and those that never do included.
inline constexpr std::size_t kClusterNodes = 9;

/// The last of them is the operator's.
inline constexpr std::size_t kClusterClients = 6;

/// How far a client is from all nodes.
struct Distance {
  Duration round_trip{};
  bool tunnel = false;  ///< TCP connects at once, so the client learns nothing from it
};

struct ClusterPlan {
  /// Tells nodes and addresses of two clusters apart that share a network (meeting.hpp).
  std::uint64_t number = 0;
  std::vector<std::uint32_t> slots = std::vector<std::uint32_t>(kClusterNodes, 4);  ///< auctions that each node serves
  std::uint32_t room = 64;                                                          ///< clients that each node serves
  /// The failure domain of each node. Empty if the node has no label.
  std::vector<std::string> domains = std::vector<std::string>(kClusterNodes);
  bool has_sale = false;
  int items = 3;
  int sales = 12;  ///< what a seller asks for while faults last; what a bidder asks for
  int bids = 60;
  int words = 40;             ///< things that a talker does in rooms while faults last; 0: nobody talks
  int likes = 15;             ///< how often a client likes something or asks; 0: nobody does
  int purchases = 0;          ///< what a client buys or sells in the shop while faults last; 0: there is none
  Duration shortest = 400ms;  ///< an auction
  Duration longest = 3s;
  double endless = 0.2;         ///< share of auctions that still run when everything has come to rest
  Duration replace_after = 1s;  ///< a node that is down for longer counts as lost
  Duration retain_closed = 1h;  ///< a closed auction's replicas stay so long
  bool short_lived() const { return retain_closed < 1min; }

  /// One of them is drawn at a time; the shares need not add up to anything.
  std::vector<std::pair<Fault, int>> faults;
  Duration longest_death = 900ms;  ///< of a node that comes back
  double orphaning = 0;            ///< how often a death may take the majority of an auction's seats for good
  double at_moment = 0;            ///< how often the manager is struck at a moment of an assignment
  bool nothing_refused = false;    ///< every call must be answered with what the service decided

  std::map<std::size_t, Distance> distant_clients;
  bool fixed_client_timeouts = false;
};

ClusterPlan cluster_plan_of(const Plan& plan, Random& random);
/// Draws from a generator of its own, so that distance changes nothing else in a seed's plan.
std::map<std::size_t, Distance> distant_clients_of(const RunOptions& options);

}  // namespace gavel::sim
