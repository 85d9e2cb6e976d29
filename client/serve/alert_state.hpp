// What a machine keeps on its disk, so that it can send alerts without a quorum, or without a node.
#pragma once

#include "client/serve/alert_rules.hpp"
#include "client/serve/house.hpp"
#include "common/wire/codec.hpp"

namespace gavel::serve {

struct AlertState {
  Words recipients = {};
  Words other_nodes = {};  ///< Their client addresses.
  SentAlerts sent = {};
  GAVEL_FIELDS(recipients, other_nodes, sent);
};

inline fs::path alert_state_file(const House& house) { return house.data() / "alerts"; }

/// The cluster and the other machines replace a file that is missing or corrupt.
inline AlertState read_alert_state(const House& house) {
  AlertState state;
  failure_of([&] { state = or_fail(wire::decode<AlertState>(read_file(alert_state_file(house)))); });
  return state;
}

}  // namespace gavel::serve
