#include "client/cli/backup/house/needed_files.hpp"

namespace gavel::cli {

NeededFiles needed_files(const std::vector<files::Hash>& of_groups,
                         const std::map<GroupId, directory::StoredArchive>& archives, const ReadStoredFile& read) {
  NeededFiles needed;
  needed.hashes.insert(of_groups.begin(), of_groups.end());
  for (const auto& [group, archive] : archives) {
    needed.hashes.insert(archive.pieces.begin(), archive.pieces.end());
    if (archive.file_list.empty()) continue;
    needed.hashes.insert(archive.file_list);
    const Bytes list = read(archive.file_list).value_or(Bytes());
    if (list.empty()) needed.unlisted.push_back(archive);
    for (std::size_t at = 0; at < list.size(); at += files::kHashBytes)
      needed.hashes.insert(list.substr(at, files::kHashBytes));
  }
  return needed;
}

NeededFiles needed_files(const std::vector<survivor::UnpackedGroup>& groups, const ReadStoredFile& read) {
  std::vector<files::Hash> of_groups;
  std::map<GroupId, directory::StoredArchive> archives;
  for (const survivor::UnpackedGroup& group : groups) {
    of_groups.insert(of_groups.end(), group.files.begin(), group.files.end());
    if (group.directory) archives = group.directory->archives;
  }
  return needed_files(of_groups, archives, read);
}

bool may_be_file_list(BytesView contents) {
  constexpr std::size_t kStep = files::kHashBytes;
  for (std::size_t at = kStep; at < contents.size(); at += kStep)
    if (contents.substr(at - kStep, kStep) >= contents.substr(at, kStep)) return false;
  return contents.size() % kStep == 0;
}

// Stored waivers are found by the hash of these texts, so the texts can never change.
Bytes waiver_for(const files::Hash& hash) { return "gavel-given-up-1 file " + files::to_hex(hash) + '\n'; }
Bytes waiver_for(const directory::Sale& sale) { return "gavel-given-up-1 sale " + sale.id + '\n'; }

}  // namespace gavel::cli
