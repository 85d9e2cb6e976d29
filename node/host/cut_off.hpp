// Why this node does not know what its cluster's directory says, in words for the clients that it therefore cannot
// serve: the majority is gone, or the cluster was restored without this node, or it is only just coming to know.
#pragma once

#include <string>

#include "node/host/mesh.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

/// A node that starts, or that was just left by the others, needs a moment; and beacons come every second.
inline constexpr Duration kSureAfter = 3s;

struct CutOff {
  std::string words;      ///< empty: there is none, or it is too early to tell
  bool kept_out = false;  ///< what this node has of the directory is of a life of the cluster that is over
};

CutOff why_cut_off(Now now, const NodeSetup& setup, const Replicas& replicas, const Mesh& mesh);
/// The same, or that the node is still joining; for when it cannot answer.
std::string why_not_joined(Now now, const NodeSetup& setup, const Replicas& replicas, const Mesh& mesh);

}  // namespace gavel::host
