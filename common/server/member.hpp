// Runs one member until a signal or a failure stops it, and serves the operator's commands and the metrics.
#pragma once

#include <string>

#include "common/process/logger.hpp"
#include "common/process/signals.hpp"
#include "common/server/server.hpp"

namespace gavel::server {

/// `metrics` is the address of the metrics endpoint, or empty for none.
Result<void> run_member(const Service& service, group::Settings settings, const std::string& metrics,
                        const Signals& signals, Logger& log);

/// Asks the member that runs on the directory for a backup. The error has the code `not_found` if none does.
Result<group::Backup> backup_running_member(const std::string& directory, Duration timeout);

}  // namespace gavel::server
