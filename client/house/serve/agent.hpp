// The agent is the child of gavel serve that talks to the cluster, so that the parent, which may be root, need not.
// It runs the payment service when it is this machine's turn, schedules backups, sends alerts, and keeps the file store
// in place.
#pragma once

#include <algorithm>

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// The agent prints one of these lines when the cluster accepts requests.
inline constexpr std::string_view kAgentReady = "ready";
inline constexpr std::string_view kAgentReadyForSetup = "ready for set-up";
/// It prints this line after its first attempt to check whether another server has replaced this one.
inline constexpr std::string_view kAgentCheckedReplacement = "checked for a replacement";

/// The delay after a failed backup. It doubles, because each partial backup reads the file store and runs a command.
inline Duration next_backup_retry(Duration last_delay, Duration every) {
  return std::max<Duration>(10min, std::min<Duration>(2 * last_delay, every));
}

/// Runs until SIGTERM.
void run_agent(const House& house);

}  // namespace gavel::serve
