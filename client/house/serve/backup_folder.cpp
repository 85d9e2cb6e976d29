#include "client/house/serve/backup_folder.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <ctime>
#include <fstream>
#include <set>
#include <thread>
#include <tuple>

#include "client/house/serve/backup_checks.hpp"
#include "client/house/serve/backup_notes.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/programs.hpp"
#include "client/house/serve/run_once.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr std::size_t kPartialBackupsKept = 3;
/// A backup has this file only if its StoredBackup::order differs from its date.
constexpr const char* kBackupOrderFile = "order";
/// A half-deleted backup must not keep its name.
constexpr const char* kExpiredBackup = ".expired";

// Each backup raises a counter in the disk's marker, and the node's disk records the count and the mount point. A
// marker that was left under the mount point therefore has a lower count.
fs::path backup_disk_marker(const House& house) { return house.backups() / ".gavel-backups"; }
fs::path backup_disk_record(const House& house) { return house.data() / "backup-disk"; }
fs::path backup_folder_record(const House& house) { return house.data() / "backup-folder"; }

/// Returns 0 unless the file begins with a plausible number.
std::int64_t leading_number_in(const fs::path& file) {
  constexpr std::int64_t kLargest = std::int64_t{1} << 60U;
  std::int64_t number = 0;
  std::ifstream(file) >> number;
  return number > 0 && number < kLargest ? number : 0;
}

bool was_backup_folder_used(const House& house) {
  const fs::path record = backup_folder_record(house);
  return fs::exists(record) && read_file(record) == house.config["backups.folder"];
}

fs::path mount_point_of(const fs::path& folder) {
  const auto device_of = [](const fs::path& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 ? status.st_dev : dev_t{};
  };
  fs::path top = fs::canonical(folder);
  while (top.has_relative_path() && device_of(top.parent_path()) == device_of(top)) top = top.parent_path();
  return top;
}

bool is_backup_disk_missing(const House& house) {
  if (!fs::is_directory(house.backups())) return true;
  if (!was_backup_folder_used(house)) return false;
  const fs::path marker = backup_disk_marker(house);
  if (!fs::exists(marker)) return !has_backups(house);
  const fs::path record = backup_disk_record(house);
  if (fs::is_empty(marker) || leading_number_in(marker) >= leading_number_in(record)) return false;
  // Older backups on the same mount point are from another disk of a rotation. Elsewhere, they are leftovers.
  return !has_backups(house) || !read_file(record).ends_with('\n' + mount_point_of(house.backups()).string());
}

StoredBackups surplus_of_complete_backups(const House& house) {
  return surplus_backups(backups_in(house.backups(), kCompletePrefix), house.config.number("backups.keep"),
                         bus::wall_now());
}

void delete_stored_backup(const fs::path& backup) {
  const fs::path expired = backup.parent_path() / kExpiredBackup;
  fs::rename(backup, expired);
  fs::remove_all(expired);
}

std::set<std::string> parts_missing_from(const fs::path& backup) {
  std::set<std::string> parts;
  std::ifstream in(backup / kMissingParts);
  for (std::string part; in >> part;) parts.insert(part);
  return parts;
}

/// Keeps those that have the newest copy of a group or journal that `latest` lacks.
void expire_partial_backups(const fs::path& latest, bool is_complete) {
  const fs::path folder = latest.parent_path();
  const StoredBackups complete = backups_in(folder, kCompletePrefix);
  const StoredBackups partial = backups_in(folder, kPartialPrefix);
  auto wanted = parts_missing_from(latest);
  for (std::size_t newer = 0; newer < partial.size(); ++newer) {
    const StoredBackup& backup = partial[partial.size() - 1 - newer];
    const auto missing = parts_missing_from(folder / backup.name);
    if (std::erase_if(wanted, [&missing](const std::string& part) { return !missing.contains(part); }) > 0) continue;
    // Partial backups also contain people who have since been deleted.
    const bool is_outdated = is_complete && !complete.empty() && backup.order < complete.front().order;
    if (is_outdated || (!is_complete && newer >= kPartialBackupsKept)) delete_stored_backup(folder / backup.name);
  }
}

/// Whether the backup has a file of the store that no other complete backup has with the same contents.
bool has_unshared_file(const fs::path& backup) {
  const fs::path files = std::string(kClusterBackup) + kBackupFilesSuffix;
  if (!fs::exists(backup / files)) return false;
  const StoredBackups all = backups_in(backup.parent_path(), kCompletePrefix);
  for (const auto& entry : fs::directory_iterator(backup / files)) {
    if (entry.path().filename() == kFileCheckRecord) continue;
    const auto has_copy = [&](const StoredBackup& other) {
      const fs::path copy = backup.parent_path() / other.name / files / entry.path().filename();
      return other.name != backup.filename() && fs::exists(copy) &&
             (fs::equivalent(copy, entry.path()) || read_file(copy) == read_file(entry.path()));
    };
    if (std::none_of(all.rbegin(), all.rend(), has_copy)) return true;
  }
  return false;
}

bool store_has_every_needed_file(const House& house) {
  Program verify = operator_command(house, "verify", {"files", "verify"});
  verify.on_line = [](const std::string& /*line*/) {};
  return run_once(verify) == 0;
}

}  // namespace

std::optional<WallTime> date_of_backup(const std::string& name) {
  if (!name.starts_with(kCompletePrefix) && !name.starts_with(kPartialPrefix)) return {};
  const std::string stamp = name.substr(name.find('-') + 1);
  std::tm parts{};
  if (::strptime(stamp.c_str(), "%Y%m%dT%H%M%SZ", &parts) == nullptr) return {};
  const WallTime date = WallTime{} + std::chrono::seconds(::timegm(&parts));
  if (time_stamp(date) != stamp) return {};
  return date;
}

StoredBackups backups_in(const fs::path& folder, const std::string& prefix) {
  StoredBackups backups;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    const auto date = date_of_backup(name);
    if (!date || !name.starts_with(prefix)) continue;
    backups.push_back({name, *date, std::max(*date, WallTime{leading_number_in(at->path() / kBackupOrderFile)})});
  }
  std::ranges::sort(backups, [](const StoredBackup& one, const StoredBackup& other) {
    // Of two from the same second, the complete one counts as the later.
    return std::tie(one.order, one.date, other.name) < std::tie(other.order, other.date, one.name);
  });
  return backups;
}

WallTime start_of_new_backup(const fs::path& folder) {
  for (;; std::this_thread::sleep_for(100ms)) {
    if (cli::interrupted()) fail_with(Exit::interrupted, "");
    const WallTime now = bus::wall_now();
    const std::string stamp = time_stamp(now);
    if (!fs::exists(folder / (kCompletePrefix + stamp)) && !fs::exists(folder / (kPartialPrefix + stamp))) return now;
  }
}

fs::path publish_backup(const fs::path& work, const std::string& prefix, WallTime started) {
  const fs::path folder = work.parent_path();
  fs::path backup = folder / (prefix + time_stamp(started));
  const WallTime date = date_of_backup(backup.filename()).value_or(WallTime{});
  if (const WallTime order = order_after(backups_in(folder), date); order != date)
    write_file(work / kBackupOrderFile, std::to_string(order.micros) + '\n');
  write_checksums(work);
  rename_durably(work, backup);
  return backup;
}

void require_backup_disk(const House& house) {
  if (is_backup_disk_missing(house))
    fail_with(Exit::no_quorum, "the latest backups in " + house.backups().string() +
                                   " are gone, so their disk is probably not mounted. Mount it, and then run gavel "
                                   "serve with --back-up. To continue on another "
                                   "disk, run: truncate -s 0 " +
                                   backup_disk_marker(house).string());
}

bool is_backup_disk_marked(const House& house) {
  bool is_marked = false;
  failure_of([&] {
    is_marked =
        fs::exists(backup_disk_marker(house)) && was_backup_folder_used(house) && !is_backup_disk_missing(house);
  });
  return is_marked;
}

void mark_backup_disk(const House& house) {
  const std::int64_t seen =
      std::max(leading_number_in(backup_disk_marker(house)), leading_number_in(backup_disk_record(house)));
  const std::string count = std::to_string(seen + 1) + '\n';
  write_file(backup_disk_marker(house), count + "This folder contains the backups of gavel serve.\n");
  // A backup matters most when the node's disk fails.
  const std::string trouble = failure_of([&] {
    write_file(backup_disk_record(house), count + mount_point_of(house.backups()).string());
    if (!was_backup_folder_used(house)) write_file(backup_folder_record(house), house.config["backups.folder"]);
  });
  if (!trouble.empty()) log("backup", "cannot record which disk has the backups: " + trouble);
}

void expire_backups(const House& house, const fs::path& latest) {
  fs::remove_all(house.backups() / kExpiredBackup);
  const bool is_complete = latest.filename().string().starts_with(kCompletePrefix);
  if (is_complete)
    for (const StoredBackup& backup : surplus_of_complete_backups(house))
      delete_stored_backup(house.backups() / backup.name);
  expire_partial_backups(latest, is_complete);
}

bool make_room_for_backup(const House& house) {
  bool has_deleted = fs::remove_all(house.backups() / kExpiredBackup) > 0;
  const StoredBackups surplus = surplus_of_complete_backups(house);
  const bool is_store_intact = !surplus.empty() && store_has_every_needed_file(house);
  for (const StoredBackup& backup : surplus) {
    if (!is_store_intact && has_unshared_file(house.backups() / backup.name)) {
      log("backup", "keeping " + backup.name + ", which may have the last copy of a file. Run: gavel files verify");
      continue;
    }
    delete_stored_backup(house.backups() / backup.name);
    log("backup", "deleted " + backup.name + ", because it has expired and the disk is full");
    has_deleted = true;
  }
  return has_deleted;
}

}  // namespace gavel::serve
