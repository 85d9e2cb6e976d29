// Defines which files a house needs. Backups, their verification, `files verify` and `files clean` all use it.
//
// To give up a lost file, an operator stores a waiver: a small file whose contents follow from the lost file's hash.
// A waiver therefore moves, is backed up and is restored like any other file. The lost file stays needed, so a copy
// that turns up later is kept. Only its absence is no longer an error.
#pragma once

#include "client/cli/backup/house/store_reader.hpp"
#include "node/survivor/unpacked.hpp"

namespace gavel::cli {

struct NeededFiles {
  std::set<files::Hash> hashes = {};
  /// The archived sales whose list of files is unreadable. Any file may belong to them.
  std::vector<directory::StoredArchive> unlisted = {};
};

/// The files that the groups refer to, and each archived sale with its photographs and documents.
NeededFiles needed_files(const std::vector<files::Hash>& of_groups,
                         const std::map<GroupId, directory::StoredArchive>& archives, const ReadStoredFile& read);
/// The same for copied groups. It omits the references in databases, which only a running node reports.
NeededFiles needed_files(const std::vector<survivor::UnpackedGroup>& groups, const ReadStoredFile& read);
/// Whether a file has the form of an archived sale's list of files.
bool may_be_file_list(BytesView contents);

Bytes waiver_for(const files::Hash& hash);
/// For an archived sale that was lost before it reached the store.
Bytes waiver_for(const directory::Sale& sale);

template <class FileOrSale>
bool is_given_up(StoreReader& reader, const FileOrSale& lost) {
  return static_cast<bool>(reader.read(hash_of_file(waiver_for(lost))));
}

}  // namespace gavel::cli
