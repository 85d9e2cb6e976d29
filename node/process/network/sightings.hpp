// The nodes whose beacons arrive here, whatever their cluster or key. Anyone can send a beacon,
// so the list is bounded and affects only what is displayed.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/wire/envelope.hpp"

namespace gavel::node {

class Sightings {
 public:
  struct Sighting {
    Uid uid;
    std::string name;
    std::string endpoint;  ///< For clients, as the node advertises it.
    std::string cluster;
    ClusterId cluster_id;    ///< 0 if the node has not found a cluster yet.
    bool member = false;     ///< Of its own cluster.
    bool wrong_key = false;  ///< Only known for nodes with this node's cluster name.
    TimePoint heard;

    /// It has this node's cluster name and another key, and is not a member. `own` is 0 until this node has joined.
    bool is_outsider(ClusterId own) const { return wrong_key && own && cluster_id != own; }
  };

  /// Returns the sender, which is valid until the next call. Null if the datagram is not a beacon, or the list is full.
  const Sighting* on_datagram(TimePoint now, BytesView datagram, bool wrong_key);
  /// The nodes that sent a beacon in the last few seconds.
  std::vector<Sighting> recent(TimePoint now) const;
  /// The clusters of those nodes except this one, in words that are safe to print.
  std::set<std::string> other_clusters(TimePoint now, const std::string& name, ClusterId id) const;

 private:
  static constexpr std::size_t kMostNodes = 512;
  /// Nodes send one beacon per second.
  static constexpr Duration kExpiry = 5s;

  std::map<Uid, Sighting> by_uid_;
};

}  // namespace gavel::node
