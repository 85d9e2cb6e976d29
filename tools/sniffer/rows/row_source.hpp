// Turns messages into rows, for both the screen and `--requests`.
#pragma once

#include "tools/sniffer/rows/group_events.hpp"
#include "tools/sniffer/rows/request_tracker.hpp"

namespace gavel::sniffer {

class RowSource {
 public:
  /// `names` outlives this.
  RowSource(const Names& names, const RowConsumer& consumer) : events_(consumer), requests_(names, consumer) {}

  void take(const Seen& seen) {
    events_.take(seen);
    requests_.take(seen);
  }
  void tick(WallTime now) {
    events_.tick(now);
    requests_.tick(now);
  }

 private:
  GroupEvents events_;
  RequestTracker requests_;
};

}  // namespace gavel::sniffer
