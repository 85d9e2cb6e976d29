// Trust on first use, as in SSH. If a cluster requires a key, the CLI shows the key and prompts the user to trust it. A
// key that differs from the trusted one, or from --key, is reported as a mismatch.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// Call it after a command has failed without effect. Returns true if the user has accepted the cluster's key, so that
/// the command can be retried. Otherwise, it updates `failure` if the key caused it.
bool has_met(Context& context, Failure& failure);
/// Whether has_met() would ask the user to trust a key. Until then, waiting for the cluster cannot help.
bool would_offer_key(Context& context);

}  // namespace gavel::cli
