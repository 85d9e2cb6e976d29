#include "node/process/descriptors.hpp"

#include <sys/resource.h>

#include <algorithm>

namespace gavel::node {
namespace {

/// Left between the soft limit and the hard one: the store opens its files there when all others are taken.
constexpr std::uint64_t kForTheStore = 32;
/// For the log's files, sockets, timers, and sixteen connections for metrics: some 60 are used. The rest is for those
/// who get in before the door is shut (bus/listener.hpp).
constexpr std::uint64_t kOwn = 128;
/// A peer has two connections to this node, three if it was told to join by it; this node has two to the peer, and
/// three descriptors to watch them by.
constexpr std::uint64_t kEachPeer = 8;
/// More nodes than a directory lists are heard of now and then: former lives, newcomers.
constexpr std::uint64_t kMostPeers = 1024;
constexpr std::uint64_t kFewestPeers = 8;
constexpr std::uint64_t kFewestClients = 8;
constexpr std::uint64_t kSniffers = 16;
/// One in so many connections is for those who are told to come again, and for those who say nothing.
constexpr std::uint64_t kTurnedAway = 4;

}  // namespace

std::uint64_t raise_descriptor_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return 1024;
  const rlimit raised{limit.rlim_max - std::min<rlim_t>(limit.rlim_max / 8, kForTheStore), limit.rlim_max};
  return ::setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur;
}

DescriptorShares share_out(std::uint64_t limit, std::uint32_t clients) {
  const std::uint64_t free = limit - std::min(limit, kOwn);
  DescriptorShares out;
  out.peers = std::clamp(free / 4 / kEachPeer, kFewestPeers, kMostPeers);
  out.mesh_connections = 2 * out.peers + kSniffers;
  const std::uint64_t left = free - std::min(free, out.peers * kEachPeer);
  const std::uint64_t wanted = 2 * std::uint64_t{clients} + kOwn;
  out.client_connections = std::max(std::min(left, wanted), 2 * kFewestClients);
  const std::uint64_t served = out.client_connections - out.client_connections / kTurnedAway;
  out.clients = static_cast<std::uint32_t>(std::clamp<std::uint64_t>(clients, 1, std::max(served, kFewestClients)));
  return out;
}

}  // namespace gavel::node
