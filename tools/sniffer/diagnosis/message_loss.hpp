// Decides which nodes lose incoming messages. The evidence is a gap: a voter asks for a repair, or stops listing a peer
// whose heartbeats the sniffer still receives. Pure, and bounded for each node.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>

#include "common/base/ids.hpp"

namespace gavel::sniffer {

/// What one node should have received in an interval, and what it lacked.
struct Reception {
  std::uint64_t entries = 0;
  std::uint64_t repairs = 0;
  std::uint64_t heartbeat_gaps = 0;
};
using Receptions = std::map<Uid, Reception>;

class MessageLoss {
 public:
  /// Call this four times a second, with every running voter. Other nodes are forgotten.
  void add_interval(const Receptions& latest);
  bool affects(Uid node) const { return lossy_.contains(node); }

 private:
  std::map<Uid, std::deque<Reception>> history_;
  std::set<Uid> lossy_;
};

}  // namespace gavel::sniffer
