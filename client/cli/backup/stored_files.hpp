// The files of the file store, such as photographs, on their way into and out of a backup. Only one file is in memory
// at a time.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::cli {

/// The files that a backup should contain, and where to read them.
struct FileSource {
  std::set<files::Hash> required;  ///< A copied group refers to these.
  std::set<files::Hash> optional;  ///< These are in the store, but a clean-up may remove them at any time.
  /// Returns verified contents. The error is `not_found` or `internal` if only that file is affected.
  std::function<ClusterResult<Bytes>(const files::Hash&)> read;
  std::vector<std::string> warnings;

  bool empty() const { return required.empty() && optional.empty() && warnings.empty(); }
};

/// The files that belong to these groups, from a running cluster. Throws Failure if the user interrupts.
FileSource files_of_cluster(const Settings& settings, const std::vector<UnpackedGroup>& groups);
/// The same from a directory store on this machine. `metadata` may be null.
FileSource files_of_stopped_node(const UnpackedDirectory* metadata, const std::vector<UnpackedGroup>& groups);

/// Writes the files, counts them in `archive`, and adds a warning there for those that cannot be read.
/// With `write_beside`, the backup itself only lists them.
void write_files(const FileSource& source, ArchiveFile& out, wire::Archive& archive,
                 const wire::TakeFile& write_beside = {});

/// Fails unless the contents match the hash. For read_archive().
Result<void> check_file(BytesView hash, BytesView contents);

/// Uploads the files of a backup, or only the `wanted` ones, to the cluster's store. Returns how many. Throws Failure.
std::size_t restore_files(const Settings& settings, const std::string& backup,
                          const std::optional<std::set<files::Hash>>& wanted = {});

/// "3 files (12.3 MB)"
std::string files_in(const wire::Archive& archive);

}  // namespace gavel::cli
