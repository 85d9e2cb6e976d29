// The backup that a cluster is founded from. Its groups' states are read into memory, and its databases are put where
// their groups will look for them.
#pragma once

#include <functional>
#include <string>

#include "common/base/result.hpp"
#include "common/wire/archive.hpp"

namespace gavel::node {

/// `directory`: the node's data, where databases go; empty if it keeps nothing on a disk. `tell` hears how it gets on
/// with what takes long. Error: names the file; nothing of it is left behind.
Result<wire::Archive> read_backup(const std::string& path, const std::string& directory,
                                  const std::function<void(const std::string& note)>& tell);

}  // namespace gavel::node
