// The agent is the child of gavel serve that talks to the cluster, so that the parent, which may be root, need not.
// It runs the payment service when it is this machine's turn, schedules backups, sends alerts, and keeps the file store
// in place.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

/// The agent prints one of these lines when the cluster accepts requests.
inline constexpr std::string_view kAgentReady = "ready";
inline constexpr std::string_view kAgentReadyForSetup = "ready for set-up";

/// Runs until SIGTERM.
void run_agent(const House& house);

}  // namespace gavel::serve
