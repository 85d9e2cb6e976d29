// Runs one adapter, and further ones on their own threads while messages are piling up.
#pragma once

#include <memory>

#include "tools/mail/adapter.hpp"

namespace gavel::mail {

/// Throws cli::Failure if the folder cannot be created.
std::unique_ptr<Transport> transport_for(const Options& options);

/// Runs until a signal interrupts it. It waits out outages, but throws cli::Failure if it lacks permission.
void run_senders(const Options& options, cli::Cluster& cluster, const Templates& templates, Transport& transport);

}  // namespace gavel::mail
