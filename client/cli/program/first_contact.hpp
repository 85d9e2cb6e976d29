// Trust on first use, as in SSH. If a cluster requires a key, the CLI shows the key and prompts the user to trust it. A
// key that differs from the trusted one, or from --key, is reported as a mismatch.
#pragma once

#include "client/cli/commands.hpp"
#include "common/keys/key.hpp"

namespace gavel::cli {

/// Call it after a command has failed without effect. Returns true if the user has accepted the cluster's key, or
/// has typed its join code before, so that the command can be retried. Otherwise, it updates `failure` if the key
/// caused it.
bool has_met(Context& context, Failure& failure);
/// The public key that the nodes require, if the client has no key and no node has accepted it.
std::optional<keys::Key> missing_key(Context& context);
/// Whether the nodes require a key that the user has from their join code, and that has_met() would use.
bool has_unused_join_key(Context& context);
/// Whether has_met() would offer a key or use a saved one. Until then, waiting for the cluster cannot help.
bool would_offer_key(Context& context);

}  // namespace gavel::cli
