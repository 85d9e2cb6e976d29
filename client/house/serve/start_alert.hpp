// Alerts the admins of a house that cannot start. Its agent, which sends all other alerts, is not running then.
#pragma once

#include "client/house/serve/alert_state.hpp"
#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// Sends one alert, however often the start is repeated. Call it as the node's user. It logs its own failures.
void send_start_alert(const House& house, const std::string& reason);
/// The stored state, and any alert about a failed start that a full disk kept out of it. Call it before the house
/// serves.
AlertState read_alert_state_at_start(const House& house);
/// Call it when the house serves, so that the next failed start causes an alert again.
void reset_start_alert(const House& house);

}  // namespace gavel::serve
