// Selects the credentials for an encrypted cluster: the file in --key, or else the public key that the user trusted
// earlier. A secret key, such as an operator key, identifies its holder. With a public key, the client uses the user's
// own key pair from their state directory.
#pragma once

#include <optional>
#include <string>

#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/bus/lock.hpp"
#include "common/keys/key.hpp"

namespace gavel::cli {

/// The file for the cluster's trusted key, or empty if there is no state directory.
std::string accepted_key_file(const Settings& settings);
/// Saves the operator key of a cluster whose join code the user has typed or created. Returns the file.
ClusterResult<std::string> save_join_key(const keys::Key& cluster_key);
/// The file that save_join_key() wrote for the key with this fingerprint, or empty if there is none.
std::string saved_join_key(const std::string& fingerprint);
/// Returns nothing if --key is not set and no key is trusted for this cluster.
ClusterResult<std::optional<keys::Key>> key_for(const Settings& settings);
/// Call check_key() first. If the key has since become unreadable, this returns credentials that no node accepts, so
/// the client never falls back to an unencrypted connection.
std::optional<bus::Pass> pass_for(const Settings& settings);
/// Checks that the configured key can be read. Call it once, before connecting.
ClusterResult<void> check_key(const Settings& settings);

}  // namespace gavel::cli
