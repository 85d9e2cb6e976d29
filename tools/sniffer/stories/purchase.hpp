// Traces the three commits that follow a client's Buy or Pay: Charged, RecordPurchase and Recorded. Only RecordPurchase
// names both the purchase's key and its number. The trail therefore keeps recent messages, and replays them once the
// link is known. A declined purchase has no RecordPurchase, so its Charged cannot be attributed.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "tools/sniffer/stories/request.hpp"

namespace gavel::sniffer {

class PurchaseTrail {
 public:
  /// `names` and `way`, which traces the client's request, outlive this.
  PurchaseTrail(const Names& names, const RequestWay& way) : names_(names), way_(way) {}

  void take(const Seen& seen);
  /// Whether the request is a purchase whose remaining commits may still arrive.
  bool is_pending(WallTime now, Duration patience);
  /// Merges the hops of the later commits into the request's own, and names the commits that were not seen.
  void complete(std::vector<Hop>& hops, std::vector<std::string>& not_seen);

 private:
  /// A command that belongs to some purchase. It fills the fields that it has.
  struct Sighting {
    std::uint64_t kind = 0;
    WallTime at;
    GroupId group;
    wire::BatchRef batch;
    SessionId session;
    RequestNumber request;
    Bytes key;
    Bytes purchase;
    Bytes attempt;
  };

  /// Looks for the client's request among the sightings, and returns whether it is a purchase.
  bool is_purchase();
  /// The first command of this kind that belongs to the purchase, or null.
  const Sighting* first_of(std::uint64_t kind) const;

  const Names& names_;
  const RequestWay& way_;
  Sighting request_;
  std::deque<Sighting> sightings_;
  std::deque<Seen> recent_;
  std::size_t recent_bytes_ = 0;
};

}  // namespace gavel::sniffer
