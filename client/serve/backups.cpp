#include "client/serve/backups.hpp"

#include <algorithm>
#include <fstream>
#include <set>
#include <thread>

#include "client/serve/backup_checks.hpp"
#include "client/serve/backup_notes.hpp"
#include "client/serve/findings.hpp"
#include "client/serve/journals.hpp"
#include "client/serve/peer_calls.hpp"
#include "client/serve/programs.hpp"
#include "client/serve/run_once.hpp"
#include "common/base/duration_text.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr const char* kCompletePrefix = "backup-";
/// Partial backups are counted separately, so that a long outage cannot push out the last complete one.
constexpr const char* kPartialPrefix = "partial-";
constexpr std::size_t kPartialBackupsKept = 3;
constexpr const char* kBackupFolderMarker = ".gavel-backups";
/// In a partial backup, it names each group or journal that is missing, one on a line.
constexpr const char* kMissingParts = "missing-parts";
constexpr std::size_t kLongestBackupError = 16'384;

/// The latest first.
Words backups_in(const fs::path& folder, const std::string& prefix) {
  Words names;
  std::error_code missing;
  for (const auto& entry : fs::directory_iterator(folder, missing)) {
    const std::string name = entry.path().filename();
    if (name.starts_with(prefix) && name.ends_with('Z') && name.size() == prefix.size() + time_stamp({}).size())
      names.push_back(name);
  }
  std::ranges::sort(names, std::greater());
  return names;
}

std::string time_in(const std::string& backup_name) { return backup_name.substr(backup_name.find('-')); }

/// The node's disk records the folder, so an empty folder in its place is the mount point of a missing disk.
void require_backup_disk(const House& house) {
  const fs::path record = house.data() / "backup-folder";
  const fs::path marker = house.backups() / kBackupFolderMarker;
  const bool was_used = fs::exists(record) && read_file(record) == house.config["backups.folder"];
  if (!fs::is_directory(house.backups()) || (was_used && !fs::exists(marker) && !has_backups(house)))
    fail_with(Exit::no_quorum, "the backups in " + house.backups().string() +
                                   " are gone, so their disk is probably not mounted. Mount it. To start again on a "
                                   "new disk, create the empty file " +
                                   marker.string());
  if (!fs::exists(marker)) write_file(marker, "This folder contains the backups of gavel serve.\n");
  if (!was_used) write_file(record, house.config["backups.folder"]);
}

/// Returns why the backup is partial, or an empty string. Fails if there is no verified backup.
std::string back_up_cluster(const House& house, const fs::path& file, std::string& missing_parts) {
  Program command =
      operator_command(house, "backup", {"cluster", "backup", "--to", file, "--separate-files", "--leave-room"});
  // Any backup that is about to expire may have the last copy of a file.
  for (const char* prefix : {kCompletePrefix, kPartialPrefix})
    for (const std::string& name : backups_in(house.backups(), prefix))
      command.add({"--previous", house.backups() / name / kClusterBackup});
  std::string error;
  std::string missing;
  command.on_line = [&](const std::string& line) {
    constexpr std::string_view kPrefix = "gavel: ";
    if (line.starts_with(kMissingNote) && missing.empty()) missing = line.substr(kMissingNote.size());
    if (line.starts_with(kMissingNote) || line.starts_with(kRepairedNote))
      log("backup", line.substr(kPrefix.size()));
    else if (line.starts_with(kPrefix))
      error = line.substr(kPrefix.size());  // The error is the last message.
    else if (line.starts_with("  ") && error.size() < kLongestBackupError)
      error += line.substr(1);
    // A warning about a group reads "  NAME is missing: CAUSE".
    if (const auto end = line.find(" is missing: ");
        line.starts_with("  ") && end != std::string::npos && end == line.find(' ', 2))
      missing_parts += line.substr(2, end - 2) + '\n';
  };
  const int code = run_once(command);
  if (!missing.empty())
    raise_finding(house, wire::finding::kFileMissing, missing);
  else if (code == 0)
    clear_finding(house, wire::finding::kFileMissing);
  if (code == 0) return {};
  if (code < 0 || error.empty()) error = "gavel cluster backup " + describe_exit(code);
  if (code != static_cast<int>(Exit::no_quorum) || !fs::exists(file)) fail_with(Exit::no_quorum, error);
  constexpr std::string_view kPartial = "the backup is partial: ";
  return error.starts_with(kPartial) ? error.substr(kPartial.size()) : error;
}

void back_up_journals(const House& house, cli::Cluster& cluster, const fs::path& to) {
  copy_journals(spare_journals(house), to);  // If the fetch fails, a partial backup has at least these.
  const directory::PaymentHost host = read_payment_host(cluster);
  const std::string& owner = host.from.empty() ? host.node : host.from;
  fetch_journals(house, owner.empty() ? house.config.address(Port::agent) : agent_of(cluster, owner), to);
}

void wait_briefly() {
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  std::this_thread::sleep_for(100ms);
}

/// Returns why the backup is partial, or an empty string.
std::string fill_backup(const House& house, const fs::path& work) {
  cli::Cluster cluster = cli::need(cli::Cluster::at(house.operator_settings()));
  cli::need(cluster.nodes());
  std::string missing_parts;
  const std::string trouble = back_up_cluster(house, work / kClusterBackup, missing_parts);
  // The journal is copied second, so it has every payment that the cluster's backup knows.
  const std::string journal_trouble = failure_of([&] {
    if (!fs::exists(live_journals(house))) return back_up_journals(house, cluster, work / "payment");
    fetch_journals(house, house.config.address(Port::agent), work / "payment");
  });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  for (const char* name : {"house.toml", "cluster.key", "setup-token"})
    if (fs::exists(house.run() / name)) write_file(work / name, read_file(house.run() / name));
  if (!journal_trouble.empty()) missing_parts += "payment/journal\n";
  if (!missing_parts.empty()) write_file(work / kMissingParts, missing_parts);
  write_checksums(work);
  return trouble.empty() ? journal_trouble : trouble;
}

std::set<std::string> parts_missing_from(const fs::path& backup) {
  std::set<std::string> parts;
  std::ifstream in(backup / kMissingParts);
  for (std::string part; in >> part;) parts.insert(part);
  return parts;
}

/// The partial backups that have the newest copy of a group or journal that `latest` lacks.
Words backups_with_last_copies(const fs::path& latest) {
  auto wanted = parts_missing_from(latest);
  Words names;
  for (const std::string& name : backups_in(latest.parent_path(), kPartialPrefix)) {
    const auto missing = parts_missing_from(latest.parent_path() / name);
    if (std::erase_if(wanted, [&missing](const std::string& part) { return !missing.contains(part); }) > 0)
      names.push_back(name);
  }
  return names;
}

/// `latest` has every file of the older backups that the house may still need.
void expire_backups(const fs::path& latest, const std::string& prefix, std::size_t keep) {
  const fs::path folder = latest.parent_path();
  Words expired = backups_in(folder, prefix);
  std::erase(expired, latest.filename().string());
  if (expired.size() < keep) return;
  const std::string oldest_kept = keep > 1 ? expired[keep - 2] : latest.filename().string();
  expired.erase(expired.begin(), expired.begin() + static_cast<std::ptrdiff_t>(keep - 1));
  // Partial backups also contain people who have since been deleted.
  if (prefix == kCompletePrefix)
    for (const std::string& name : backups_in(folder, kPartialPrefix))
      if (time_in(name) < time_in(oldest_kept)) expired.push_back(name);
  for (const std::string& name : backups_with_last_copies(latest)) std::erase(expired, name);
  for (const std::string& name : expired) {
    // A half-deleted backup must not keep its name.
    fs::remove_all(folder / ".expired");
    fs::rename(folder / name, folder / ".expired");
  }
  fs::remove_all(folder / ".expired");
}

void run_backup_command(const House& house, const fs::path& backup) {
  if (!house.config.has("machine.backup-command")) return;
  const Duration limit = house.config.duration("machine.backup-command-timeout");
  // timeout also stops the processes that the shell has started.
  Program command{"command",
                  {find_program("timeout", "coreutils"), "--kill-after=10", std::to_string((limit + 999ms) / 1s),
                   "/bin/sh", "-c", house.config["machine.backup-command"]}};
  command.environment = {"BACKUP=" + backup.string(), "BACKUP_FOLDER=" + house.backups().string()};
  const TimePoint deadline = bus::steady_now() + limit;
  const int code = run_once(command);
  if (code == 0) return;
  const bool is_late = limit > Duration() && bus::steady_now() >= deadline;
  // The command and its output may contain passwords, so the finding has neither.
  fail_with(
      Exit::internal,
      "it " +
          (is_late ? "did not finish within " + house.config["machine.backup-command-timeout"] : describe_exit(code)) +
          ". To try again and see its output, run: gavel serve " + house.root.string() + " --back-up");
}

/// Runs a step whose failure leaves the new backup intact.
void after_backup(const House& house, const char* code, const std::string& subject, const std::string& failure,
                  const std::function<void()>& step) {
  const std::string why = failure_of(step);
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  if (why.empty()) return clear_finding(house, code, subject);
  log("backup", failure + why);
  raise_finding(house, code, failure + why, subject);
}

fs::path failed_backup_finding(const House& house) { return findings_folder(house) / wire::finding::kBackupFailed; }

}  // namespace

fs::path take_backup(const House& house) {
  const fs::path folder = house.backups();
  const fs::path work = folder / ".work";
  Descriptor lock;
  fs::path backup;
  std::string partial;
  std::string prefix;
  const std::string failure = failure_of([&] {
    require_backup_disk(house);
    lock = try_lock(folder);
    if (!lock) log("backup", "waiting for another backup to finish");
    for (; !lock; lock = try_lock(folder)) wait_briefly();
    fs::remove_all(work);
    fs::create_directory(work);
    partial = fill_backup(house, work);
    // The finding makes a backup due. If it stayed, a quick series of backups would replace all older ones.
    if (partial.empty()) fs::remove(failed_backup_finding(house));
    prefix = partial.empty() ? kCompletePrefix : kPartialPrefix;
    while (fs::exists(backup = folder / (prefix + time_stamp(bus::wall_now())))) wait_briefly();
    rename_durably(work, backup);
  });
  if (!failure.empty()) {
    if (std::error_code ignored; lock) fs::remove_all(work, ignored);
    if (cli::interrupted()) fail_with(Exit::interrupted, "");
    raise_finding(house, wire::finding::kBackupFailed, "the backup failed: " + failure);
    fail_with(Exit::no_quorum, "the backup failed: " + failure);
  }
  if (!partial.empty()) raise_finding(house, wire::finding::kBackupFailed, "the latest backup is partial: " + partial);
  after_backup(house, wire::finding::kBackupFailed, "expiry", "cannot delete an expired backup: ", [&] {
    expire_backups(backup, prefix, partial.empty() ? house.config.number("backups.keep") : kPartialBackupsKept);
  });
  after_backup(house, wire::finding::kBackupCommandFailed, "",
               "the command after the backup failed: ", [&] { run_backup_command(house, backup); });
  if (!partial.empty()) fail_with(Exit::no_quorum, "the backup " + backup.string() + " is partial: " + partial);
  return backup;
}

bool is_backup_due(const House& house, WallTime now) {
  const Duration interval = or_fail(read_duration(house.config["backups.every"]));
  // A backup from a wrong clock must not suspend the schedule.
  const auto is_recent = [&](const std::string& name) {
    return name > kCompletePrefix + time_stamp(now + -interval) && name <= kCompletePrefix + time_stamp(now + interval);
  };
  std::error_code ignored;
  return interval > Duration{} && (fs::exists(failed_backup_finding(house), ignored) ||
                                   std::ranges::none_of(backups_in(house.backups(), kCompletePrefix), is_recent));
}

fs::path find_backup(const fs::path& place) {
  if (fs::is_regular_file(place)) {
    const fs::path file = fs::canonical(place);
    return file.filename() == kClusterBackup && fs::exists(file.parent_path() / "house.toml") ? file.parent_path()
                                                                                              : file;
  }
  if (fs::exists(place / kClusterBackup)) return fs::canonical(place);
  const Words names = backups_in(place, kCompletePrefix);
  if (names.empty())
    fail_with(Exit::not_found, "there is no complete backup in " + place.string() +
                                   "; name a backup, or the folder that contains it, after --restore");
  // An outage can make every backup partial for weeks, and the complete one then lacks all of those weeks.
  const Words partial = backups_in(place, kPartialPrefix);
  if (!partial.empty() && time_in(partial.front()) > time_in(names.front()))
    fail_with(Exit::rejected, "the latest backup is partial. Name either " + (place / partial.front()).string() +
                                  " or the older, complete " + (place / names.front()).string());
  return fs::canonical(place / names.front());
}

std::string cluster_backup_in(const std::string& place) {
  std::error_code ignored;
  const bool is_of_house =
      fs::exists(fs::path(place) / kClusterBackup, ignored) || !backups_in(place, kCompletePrefix).empty();
  return is_of_house && !place.empty() ? (find_backup(place) / kClusterBackup).string() : place;
}

bool has_backups(const House& house) {
  return !backups_in(house.backups(), kCompletePrefix).empty() || !backups_in(house.backups(), kPartialPrefix).empty();
}

fs::path stage_backup(const House& house, const fs::path& backup) {
  copy_journals(backup / "payment", live_journals(house));
  fs::path file = fs::is_directory(backup) ? backup / kClusterBackup : backup;
  const auto user = house.user("node");
  if (!user) return file;
  fs::copy_file(file, staged_backup(house));
  fs::permissions(staged_backup(house), fs::perms::owner_read);
  give_to(user, staged_backup(house));
  if (const fs::path linked = file.string() + kBackupFilesSuffix; fs::exists(linked)) {
    fs::copy(linked, staged_files(house), fs::copy_options::recursive | fs::copy_options::skip_symlinks);
    for (const auto& entry : fs::directory_iterator(staged_files(house))) give_to(user, entry.path());
    give_to(user, staged_files(house));
  }
  return staged_backup(house);
}

}  // namespace gavel::serve
