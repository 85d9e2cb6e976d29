// Copies the groups of a running cluster for a backup. A group without a quorum does not stop the others.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/house/store_reader.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::cli {

struct LiveBackup {
  std::unique_ptr<Scratch> scratch;  ///< Holds the databases. Null if there are none.
  wire::Archive archive;             ///< Its warnings name each group that is uncertain or missing.
  DatabaseCopies databases;
  std::vector<UnpackedGroup> groups;
  std::set<GroupId> uncertain;  ///< The groups that were copied without a quorum.
  Level metadata_level = kFirstLevel;
};

/// Copies the named groups, or all groups if none is named. The databases go to a temporary directory within
/// `scratch_place`. Throws Failure if nothing can be copied, or if a full backup would lack the metadata.
LiveBackup copy_cluster(Cluster& cluster, const std::vector<std::string>& named, const std::string& scratch_place,
                        StoreReader& reader, bool leaves_room);

}  // namespace gavel::cli
