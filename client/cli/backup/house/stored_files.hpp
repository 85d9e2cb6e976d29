// The files of the file store, such as photographs, on their way into and out of a backup. Only one file, or one batch
// of small files, is in memory at a time.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/house/needed_files.hpp"
#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::cli {

/// The files that a backup should contain, and where to read them.
struct FileSource {
  StoreReader reader;
  std::set<files::Hash> required = {};  ///< See needed_files.hpp.
  std::set<files::Hash> optional = {};  ///< A clean-up may remove these at any time.
  std::set<files::Hash> retained = {};  ///< Those of the previous backups.
  std::vector<std::string> warnings = {};

  bool empty() const { return required.empty() && optional.empty() && warnings.empty() && !reader.outage(); }
};

/// The files that belong to these groups, from a running cluster. Throws Failure if the user interrupts.
/// `is_partial` says that a group is missing or uncertain.
FileSource files_of_cluster(const Settings& settings, StoreReader reader, const std::vector<UnpackedGroup>& groups,
                            bool is_partial);
/// The same from a directory store on this machine. `metadata` may be null.
FileSource files_of_stopped_node(const UnpackedDirectory* metadata, const std::vector<UnpackedGroup>& groups,
                                 const std::vector<std::string>& previous);

/// Passes each file to `write`, unless it is unchanged and `link` returns true. Counts the files in `archive`, and adds
/// a warning there for those that cannot be read.
void write_files(FileSource& source, wire::Archive& archive, const std::function<bool(const files::Hash&)>& link,
                 const std::function<void(const files::Hash&, BytesView contents)>& write);

/// Verifies the files of a backup while read_archive() reads it.
class BackupFileCheck {
 public:
  /// Fails unless the contents match the hash.
  Result<void> operator()(BytesView hash, BytesView contents);
  /// How many files these groups need that were neither read nor given up.
  std::size_t count_missing(const std::vector<UnpackedGroup>& groups) const;

 private:
  std::set<files::Hash> seen_;
  std::map<files::Hash, Bytes> lists_;
};

/// Uploads the files of a backup, or only the `wanted` ones, to the cluster's store. Returns how many. Throws Failure.
std::size_t restore_files(const Settings& settings, const std::string& backup,
                          const std::optional<std::set<files::Hash>>& wanted = {});

/// "3 files (12.3 MB)"
std::string files_in(const wire::Archive& archive);

}  // namespace gavel::cli
