// What a machine keeps on its disk, so that it can send alerts without a quorum, or without a node.
#pragma once

#include "client/house/serve/alert_rules.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/house.hpp"
#include "common/wire/codec.hpp"

namespace gavel::serve {

struct AlertState {
  Words recipients = {};
  Words other_nodes = {};  ///< Their client addresses.
  SentAlerts sent = {};
  GAVEL_FIELDS(recipients, other_nodes, sent);
};

inline fs::path alert_state_file(const House& house) { return house.data() / "alerts"; }

/// The cluster and the other machines replace a file that is missing or corrupt. After a restore, only the copy shows
/// which problems the admins still believe to exist.
inline AlertState read_alert_state(const House& house) {
  AlertState state;
  failure_of([&] { state.sent = or_fail(wire::decode<SentAlerts>(read_file(sent_alerts_copy(house)))); });
  failure_of([&] { state = or_fail(wire::decode<AlertState>(read_file(alert_state_file(house)))); });
  return state;
}

inline void write_alert_state(const House& house, const AlertState& state) {
  // The copy comes first, because it matters most when the data's disk has failed.
  failure_of([&] {
    if (state.sent.problems.empty())
      fs::remove(sent_alerts_copy(house));
    else
      write_file(sent_alerts_copy(house), wire::encode(state.sent));
  });
  write_file(alert_state_file(house), wire::encode(state));
}

}  // namespace gavel::serve
