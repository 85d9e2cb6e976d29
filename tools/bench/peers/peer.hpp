// A system that Gavel is compared with: three nodes on this machine, and an asynchronous client.
//
// The load (load.hpp) decides when to send, and measures. Only the main thread calls a peer, except for put() and
// get(). Errors are thrown as cli::Failure.
#pragma once

#include <cstdint>
#include <functional>

#include "tools/bench/peers/cluster_nodes.hpp"

namespace gavel::peers {

/// Bytes in each value written: of all peers, and of Gavel.
inline constexpr std::size_t kValueSize = 128;
/// The writes to a key-value store go to this many keys in turn.
inline constexpr std::uint64_t kStoreKeys = 10'000;

class Peer {
 public:
  Peer(std::string name, const Place& place) : nodes_(std::move(name), place) {}
  virtual ~Peer() = default;

  /// The client's threads call this once for each request. Set it before connect().
  std::function<void(std::uint64_t token, bool ok)> on_done;

  /// Opens the connections that such a load needs. Call disconnect() afterwards, even if this throws.
  virtual void connect(std::size_t in_flight) = 0;
  /// Starts one write, from any thread. If it returns false, on_done is not called.
  virtual bool put(std::uint64_t token) = 0;
  /// Like put(), but begins a linearizable read of the first value that was written. Only etcd is compared on reads.
  virtual bool get(std::uint64_t /*token*/) { return false; }
  /// Makes sure that disconnect() does not wait for the requests in flight. The peer is unusable afterwards.
  virtual void abandon() { nodes_.kill(); }
  /// Closes the connections, if there are any. Afterwards, on_done is not called again.
  virtual void disconnect() = 0;

  /// All processes of its nodes. Throws if one has exited, because that would change what is measured.
  virtual std::vector<pid_t> pids() { return nodes_.pids(); }

 protected:
  ClusterNodes nodes_;
};

}  // namespace gavel::peers
