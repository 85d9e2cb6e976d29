// The store that a cluster uses until an operator names another: a directory beside the first node's data.
#pragma once

#include <optional>
#include <string>

#include "node/house/files/backend.hpp"

namespace gavel::files {

/// DATA-files. It is DATA/files if the data directory is a mount point, or if its parent cannot be written. Each
/// cluster has its own subdirectory there, so a new cluster never touches the files of an earlier one.
std::string default_store_path(const std::string& data_directory);

/// Durably stores a file from a backup. The restored cluster adopts these files when it starts.
Result<void> import_file(const std::string& data_directory, BytesView contents);

/// Sets up the cluster's subdirectory. Without `create`, it does nothing unless files were imported.
Result<std::optional<Location>> set_up_default_store(const std::string& data_directory, ClusterId cluster, bool create);

}  // namespace gavel::files
