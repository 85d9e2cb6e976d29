// Tells people why a node is alone, when it has been for a while: on which addresses and ports it listened in vain, and
// which flag helps.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/core/node.hpp"

namespace gavel::node {

/// Where a node can be heard, and whom it looks for.
struct Reach {
  std::string cluster;
  std::string clients;             ///< "a.b.c.d:port": the first of its three ports, as others are told
  std::string beacons;             ///< "a.b.c.d:port"; empty: it neither sends nor hears them
  std::vector<std::string> seeds;  ///< of --join
  int door = 0;                    ///< nodes with a key talk so many ports beyond
  /// The other clusters whose beacons arrive here.
  std::set<std::string> other_clusters = {};
};

/// Empty: it is not alone, or it founded the cluster and nobody came yet (that is what `invitation` is for).
std::string isolation(const host::Company& company, const Reach& reach);
/// Explains why messages to a node that reaches this one do not arrive.
std::string unreachable_caller(const host::Company::Caller& caller, const Reach& reach);
/// What a founder says to whoever wonders why nobody comes.
std::string invitation(const Reach& reach);

}  // namespace gavel::node
