// The data directory of a node that is stopped, read and left as it is, byte for byte: what the node held, for whoever
// cannot start it any more, or not among the nodes that it knew.
#pragma once

#include <cstdint>
#include <string>

#include "common/store/log_store.hpp"

namespace gavel::store {

struct StoppedNode {
  std::string cluster;  ///< empty: node.id is gone or damaged, which its log does not mind
  Uid uid;
  Image image;
};

/// Why there is nothing to be had from a directory, and in words what would be right.
struct Unreadable {
  enum class Why : std::uint8_t {
    absent,  ///< there is no such directory, or no log in it
    in_use,  ///< a node runs on it
    failed,  ///< it may not be read, or the disk cannot
    damaged  ///< something that had been synced is not there, or not as it was
  };
  Why why = Why::absent;
  std::string message;
};

/// Keeps nodes from being started on it meanwhile. What was written last and never synced counts if it is whole.
tl::expected<StoppedNode, Unreadable> read_stopped_node(const std::string& directory);

}  // namespace gavel::store
