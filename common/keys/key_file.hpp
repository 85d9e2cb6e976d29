// Reads and writes key files.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/keys/key.hpp"

namespace gavel::keys {

struct KeyFile {
  Key key;
  bool others_can_read = false;  ///< Set only if the file contains a secret.
};

/// An error's message names the file and what is wrong.
Result<KeyFile> read_key(const std::string& path);
/// Reads a cluster key for group::Settings::keys.
Result<bus::Lock> read_lock(const std::string& path);
/// Reads a client key for group::ClientSettings::key.
Result<bus::Pass> read_client_key(const std::string& path);
/// Never overwrites a file. If the key has a secret, only the file's owner can read it.
Result<void> write_key(const std::string& path, const Key& key);
/// Generates a cluster key, and writes it in the same way.
Result<void> write_new_key(const std::string& path);
/// Derives the client key from the cluster key in the file `from`, and writes it in the same way.
Result<void> write_client_key(const std::string& from, const std::string& path);

}  // namespace gavel::keys
