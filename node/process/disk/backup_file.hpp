// Reads the backup from which a cluster is restored. It loads the groups' states into memory, and writes their
// databases to the paths where the groups expect them.
#pragma once

#include <functional>
#include <string>

#include "common/base/result.hpp"
#include "common/wire/archive.hpp"

namespace gavel::node {

/// `directory` is the node's data directory, or empty if it has none. `tell` receives progress messages. An error names
/// the backup file, and leaves no extracted files behind.
Result<wire::Archive> read_backup(const std::string& path, const std::string& directory,
                                  const std::function<void(const std::string& note)>& tell);

}  // namespace gavel::node
