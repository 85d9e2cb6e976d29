#include "client/cli/backup/house/previous_backups.hpp"

#include <sys/stat.h>

#include <fstream>
#include <iostream>
#include <map>
#include <utility>

#include "client/house/files/file_client.hpp"
#include "client/house/serve/backup_notes.hpp"
#include "client/print/failure.hpp"
#include "common/bus/clock.hpp"
#include "node/survivor/linked_files.hpp"

namespace gavel::cli {
namespace {

struct CopyOnDisk {
  std::uint64_t size = 0;
  WallTime written;
  std::pair<dev_t, ino_t> inode;
};

std::optional<CopyOnDisk> copy_on_disk(const std::string& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) return {};
  return CopyOnDisk{.size = static_cast<std::uint64_t>(status.st_size),
                    .written = {status.st_mtim.tv_sec * 1'000'000 + status.st_mtim.tv_nsec / 1000},
                    .inode = {status.st_dev, status.st_ino}};
}

std::string check_record_of(const std::string& backup) {
  return survivor::linked_folder(backup) + '/' + serve::kFileCheckRecord;
}

}  // namespace

bool is_file_check_due(const files::Hash& hash, WallTime since, WallTime now) {
  std::int64_t position = 0;
  for (const char byte : hash.substr(0, 3)) position = position * 256 + static_cast<unsigned char>(byte);
  const WallTime turn = WallTime{} + kFileCheckCycle / (256 * 256 * 256) * position;
  return (since - turn) / kFileCheckCycle != (now - turn) / kFileCheckCycle;
}

PreviousBackups::PreviousBackups(std::vector<std::string> backups)
    : backups_(std::move(backups)), started_(bus::wall_now()) {
  for (const std::string& backup : backups_) {
    const auto archive = copy_on_disk(backup);
    if (!archive || !copy_on_disk(survivor::linked_folder(backup))) continue;
    // Versions up to 1.5.0 write no record, and verify every copy in each backup.
    WallTime checked = archive->written;
    if (std::ifstream record(check_record_of(backup)); record && !(record >> checked.micros)) continue;
    if (checked > started_ || std::pair(checked, archive->written) < std::pair(checked_, finished_)) continue;
    latest_ = backup;
    checked_ = checked;
    finished_ = archive->written;
  }
  if (latest_.empty()) return;
  std::ifstream record(check_record_of(latest_));
  for (std::string word; record >> word;)
    if (const auto hash = files::hash_from_hex(word)) damaged_before_.insert(*hash);
}

bool PreviousBackups::is_due(const files::Hash& hash) const {
  return damaged_before_.contains(hash) || is_file_check_due(hash, checked_, started_);
}

bool PreviousBackups::is_unchanged(const files::Hash& hash, std::uint64_t size, WallTime written) const {
  if (latest_.empty() || written >= checked_ || is_due(hash)) return false;
  const auto copy = copy_on_disk(survivor::linked_path(latest_, hash));
  return copy && copy->size == size && copy->written <= finished_;
}

bool PreviousBackups::link_unchanged(const std::string& backup, const files::Hash& hash) const {
  return survivor::link_file(backup, hash, survivor::linked_path(latest_, hash));
}

std::set<files::Hash> PreviousBackups::hashes() const {
  std::set<files::Hash> all;
  for (const std::string& backup : backups_) all.merge(survivor::list_linked_files(backup));
  return all;
}

std::optional<Bytes> PreviousBackups::intact_copy(const files::Hash& hash) const {
  for (const std::string& backup : backups_)
    if (auto copy = survivor::read_linked_file(backup, hash); copy && hash_of_file(*copy) == hash)
      return *std::move(copy);
  return {};
}

std::optional<std::string> PreviousBackups::repair_copies(const files::Hash& hash, BytesView contents) {
  std::map<std::pair<dev_t, ino_t>, bool> matches;  // Hard links are read once.
  std::optional<std::string> intact;
  std::vector<std::string> corrupt;
  for (const std::string& backup : backups_) {
    const std::string path = survivor::linked_path(backup, hash);
    const auto copy = copy_on_disk(path);
    if (!copy) continue;
    if (!matches.contains(copy->inode))
      matches[copy->inode] = survivor::read_linked_file(backup, hash).value_or(Bytes()) == contents;
    if (!matches[copy->inode])
      corrupt.push_back(backup);
    else if (!intact)
      intact = path;
  }
  for (const std::string& backup : corrupt) {
    const std::string path = survivor::linked_path(backup, hash);
    if (const auto replaced = survivor::replace_linked_file(backup, hash, contents, intact.value_or("")); !replaced) {
      std::cerr << serve::kMissingNote << path << " is corrupt, and its repair failed: " << replaced.error().message
                << ". Check the disk of the backups\n";
      check_again(hash);
      continue;
    }
    std::cerr << serve::kRepairedNote << path << " was corrupt. Check the disk of the backups\n";
    if (!intact) intact = path;
  }
  return intact;
}

void PreviousBackups::check_if_due(const files::Hash& hash) {
  if (!is_due(hash)) return;
  if (const auto contents = intact_copy(hash)) {
    repair_copies(hash, *contents);
    return;
  }
  check_again(hash);
  std::cerr << serve::kMissingNote << "file " << files::to_hex(hash)
            << " is corrupt in the older backups, and the new backup has no copy. Check the disk of the backups\n";
}

void PreviousBackups::record_check(const std::string& backup, bool is_complete) const {
  const std::string path = check_record_of(backup);
  std::ofstream record(path);
  record << (is_complete ? started_ : checked_).micros << '\n';
  for (const files::Hash& hash : is_complete ? still_damaged_ : damaged_before_) record << files::to_hex(hash) << '\n';
  record.close();
  if (!record) fail_with(Exit::internal, "cannot write " + path + ": " + std::generic_category().message(errno));
}

}  // namespace gavel::cli
