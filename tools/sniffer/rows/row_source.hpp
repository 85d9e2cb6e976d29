// Turns messages into rows, for both the screen and `--requests`.
#pragma once

#include "tools/sniffer/rows/client_events.hpp"
#include "tools/sniffer/rows/group_events.hpp"
#include "tools/sniffer/rows/request_tracker.hpp"

namespace gavel::sniffer {

class RowSource {
 public:
  /// `names` outlives this.
  RowSource(const Names& names, const RowConsumer& consumer)
      : clients_(consumer),
        events_([this, consumer](const SharedRow& row) {
          if (row->kind == RequestRow::Kind::election) row->affected = clients_.clients_of(row->group, row->at);
          consumer(row);
        }),
        requests_(names, consumer) {}

  void take(const Seen& seen) {
    clients_.take(seen);
    events_.take(seen);
    requests_.take(seen);
  }
  void tick(WallTime now) {
    events_.tick(now);
    requests_.tick(now);
  }

 private:
  ClientEvents clients_;
  GroupEvents events_;
  RequestTracker requests_;
};

}  // namespace gavel::sniffer
