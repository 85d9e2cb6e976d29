// File descriptors: what the system lets this process have open at once, and how a node shares it out between its disk,
// its cluster and its clients, so that a crowd of clients never takes what the other two need.
#pragma once

#include <cstddef>
#include <cstdint>

namespace gavel::node {

/// Raises the soft limit (`ulimit -n`, usually 1,024) to almost the hard one, whose rest is the store's; what holds
/// then.
std::uint64_t raise_descriptor_limit();

struct DescriptorShares {
  std::size_t peers = 0;               ///< nodes that it can be connected to
  std::size_t mesh_connections = 0;    ///< that others may have to each of its two sockets for nodes
  std::size_t client_connections = 0;  ///< of whoever connects where clients do
  std::uint32_t clients = 0;           ///< whom it serves
};

/// `clients`: as many as are wanted. Some more may connect, to be told that the node is full.
DescriptorShares share_out(std::uint64_t limit, std::uint32_t clients);

}  // namespace gavel::node
