#include "client/house/serve/backups.hpp"

#include <algorithm>
#include <cerrno>
#include <thread>

#include "client/house/serve/backup_folder.hpp"
#include "client/house/serve/backup_notes.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/journals.hpp"
#include "client/house/serve/off_site_copy.hpp"
#include "client/house/serve/peer_calls.hpp"
#include "client/house/serve/programs.hpp"
#include "client/house/serve/run_once.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr std::size_t kLongestBackupError = 16'384;

/// Joins the lines of an error, because a finding has only one.
void append_backup_reason(std::string& text, std::string_view line) {
  const std::size_t start = line.find_first_not_of(' ');
  if (start == std::string_view::npos) return;
  const bool is_sentence = line[start] >= 'A' && line[start] <= 'Z';
  if (text.ends_with(':') || text.ends_with('.'))
    text += ' ';
  else if (!text.empty())
    text += is_sentence ? ". " : "; ";
  text += line.substr(start);
}

/// Returns why the backup is partial, or an empty string. Fails if there is no verified backup.
std::string back_up_cluster(const House& house, FileCheck check, const fs::path& file, std::string& missing_parts) {
  Program command = operator_command(
      house, "backup", {"cluster", "backup", "--to", file, "--separate-files", "--leave-room", "--low-priority"});
  if (check == FileCheck::all) command.add({"--verify-files"});
  // Any backup that is about to expire may have the last copy of a file.
  const StoredBackups previous = backups_in(house.backups());
  for (auto at = previous.rbegin(); at != previous.rend(); ++at)
    command.add({"--previous", house.backups() / at->name / kClusterBackup});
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
      append_backup_reason(error, line);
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

/// Returns why the backup is partial, or an empty string.
std::string fill_backup(const House& house, FileCheck check, const fs::path& work) {
  cli::Cluster cluster = cli::need(cli::Cluster::at(house.operator_settings()));
  cli::need(cluster.nodes());
  std::string missing_parts;
  const std::string trouble = back_up_cluster(house, check, work / kClusterBackup, missing_parts);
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
  std::string reasons = journal_trouble;
  append_backup_reason(reasons, trouble);
  return reasons;
}

/// Exists from a restore until the next complete backup. Until then, the latest backup may have a state that was
/// abandoned.
fs::path restored_house_marker(const House& house) { return house.data() / "restored"; }

fs::path failed_backup_finding(const House& house) { return findings_folder(house) / wire::finding::kBackupFailed; }

bool has_backup_schedule(const House& house) { return house.config.duration("backups.every") > Duration{}; }

bool is_new_backup_due(const House& house, WallTime now) {
  const Duration interval = house.config.duration("backups.every");
  // A backup from a wrong clock must not suspend the schedule.
  const auto is_recent = [&](const StoredBackup& one) { return std::chrono::abs(now - one.date) < interval; };
  std::error_code ignored;
  return has_backup_schedule(house) &&
         (fs::exists(failed_backup_finding(house), ignored) || fs::exists(restored_house_marker(house), ignored) ||
          std::ranges::none_of(backups_in(house.backups(), kCompletePrefix), is_recent));
}

Descriptor lock_backups(const House& house) {
  require_backup_disk(house);
  Descriptor lock = try_lock(house.backups());
  if (!lock) log("backup", "waiting for another backup to finish");
  while (!lock) {
    if (cli::interrupted()) fail_with(Exit::interrupted, "");
    std::this_thread::sleep_for(100ms);
    require_backup_disk(house);
    lock = try_lock(house.backups());
  }
  return lock;
}

struct NewBackup {
  fs::path path;        ///< Empty if none was written.
  std::string partial;  ///< Why it is partial.
  std::string failure;  ///< Why none was written.
};

NewBackup attempt_backup(const House& house, FileCheck check) {
  const fs::path work = house.backups() / ".work";
  NewBackup backup;
  backup.failure = failure_of([&] {
    fs::remove_all(work);
    mark_backup_disk(house);
    fs::create_directory(work);
    const WallTime started = start_of_new_backup(house.backups());
    backup.partial = fill_backup(house, check, work);
    // Both make a backup due. If one stayed, backups would follow each other without end.
    if (backup.partial.empty()) fs::remove(failed_backup_finding(house));
    backup.path = publish_backup(work, backup.partial.empty() ? kCompletePrefix : kPartialPrefix, started);
    if (backup.partial.empty() && fs::exists(restored_house_marker(house))) fs::remove(restored_house_marker(house));
  });
  std::error_code ignored;
  fs::remove_all(work, ignored);
  return backup;
}

bool is_lack_of_space(const std::string& failure) {
  const auto mentions = [&failure](std::string_view words) { return failure.find(words) != std::string::npos; };
  return mentions(kTooFullNote) || mentions(std::generic_category().message(ENOSPC)) ||
         mentions(std::generic_category().message(EDQUOT));
}

/// A failure to delete leaves the new backup intact, so it is only a finding.
void expire_and_report(const House& house, const fs::path& latest) {
  const std::string why = failure_of([&] { expire_backups(house, latest); });
  if (why.empty()) return clear_finding(house, wire::finding::kBackupFailed, "expiry");
  log_warning("backup", "cannot delete an expired backup: " + why);
  raise_finding(house, wire::finding::kBackupFailed, "cannot delete an expired backup: " + why, "expiry");
}

NewBackup add_backup(const House& house, FileCheck check) {
  // The operator may find that they have restored the wrong backup, so all others stay for now.
  const bool may_delete = !fs::exists(restored_house_marker(house));
  NewBackup backup = attempt_backup(house, check);
  if (may_delete && is_lack_of_space(backup.failure) && make_room_for_backup(house))
    backup = attempt_backup(house, check);
  if (is_lack_of_space(backup.failure))
    backup.failure += may_delete ? ". To make room, lower backups.keep and restart, or delete old backups"
                                 : ". To make room, delete old backups";
  // A partial backup expires only other partial ones.
  if ((may_delete || !backup.partial.empty()) && backup.failure.empty()) expire_and_report(house, backup.path);
  return backup;
}

/// Returns the new backup, or an empty path if `only_if_due` and none is due.
fs::path back_up_and_copy(const House& house, FileCheck check, bool only_if_due) {
  Descriptor lock;
  NewBackup backup;
  std::string failure = failure_of([&] {
    lock = lock_backups(house);
    // Another machine or an operator may have taken a backup since the agent looked.
    if (!only_if_due || is_new_backup_due(house, bus::wall_now()))
      backup = add_backup(house, check);
    else if (!is_backup_disk_marked(house))
      mark_backup_disk(house);
  });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  if (failure.empty()) failure = backup.failure;
  if (!failure.empty())
    raise_finding(house, wire::finding::kBackupFailed, "the backup failed: " + failure);
  else if (!backup.partial.empty())
    raise_finding(house, wire::finding::kBackupFailed, "the latest backup is partial: " + backup.partial);

  const bool copies = !backup.path.empty() || (lock && only_if_due);
  const bool is_copy_recorded = !copies || copy_off_site(house, !backup.path.empty());
  if (!failure.empty()) fail_with(Exit::no_quorum, "the backup failed: " + failure);
  if (!backup.partial.empty())
    fail_with(Exit::no_quorum, "the backup " + backup.path.string() + " is partial: " + backup.partial);
  // After a success, the agent would repeat what is still due without a pause.
  const bool is_recorded = is_copy_recorded && (!backup.path.empty() || is_backup_disk_marked(house));
  if (only_if_due && !is_recorded) fail_with(Exit::internal, "check that the disk of the node is writable");
  return backup.path;
}

}  // namespace

fs::path take_backup(const House& house, FileCheck check) {
  return back_up_and_copy(house, check, std::getenv(kScheduledBackup) != nullptr);
}

bool is_backup_due(const House& house, WallTime now) {
  // The job reports a missing disk, and marks a new one before it can vanish unnoticed.
  return is_new_backup_due(house, now) || is_off_site_copy_due(house, now) ||
         (has_backup_schedule(house) && !is_backup_disk_marked(house));
}

void resume_backups(const House& house) {
  // Without a schedule, no backup would end the finding.
  if (!has_backup_schedule(house)) clear_finding(house, wire::finding::kBackupFailed);
  resume_off_site_copy(house);
}

std::string latest_backup_of(const StoredBackups& complete, const StoredBackups& partial, const std::string& prefix) {
  const StoredBackup& latest = complete.back();
  // An outage can make every backup partial for weeks, and the complete one then lacks all of those weeks.
  if (!partial.empty() && partial.back().order > latest.order)
    fail_with(Exit::rejected, "the latest backup is partial. Name either " + prefix + partial.back().name +
                                  " or the older, complete " + prefix + latest.name);
  if (const StoredBackup* rival = rival_of_latest(complete, bus::wall_now()))
    fail_with(Exit::rejected,
              "cannot tell which backup is the latest, because a clock is or was wrong. Name either " + prefix +
                  latest.name +
                  (rival->date > latest.date ? ", which was written last," : ", which is dated in the future,") +
                  " or " + prefix + rival->name);
  return latest.name;
}

fs::path find_backup(const fs::path& place) {
  if (fs::is_regular_file(place)) {
    const fs::path file = fs::canonical(place);
    return file.filename() == kClusterBackup && fs::exists(file.parent_path() / "house.toml") ? file.parent_path()
                                                                                              : file;
  }
  if (fs::exists(place / kClusterBackup)) return fs::canonical(place);
  const StoredBackups complete = backups_in(place, kCompletePrefix);
  if (complete.empty())
    fail_with(Exit::not_found, "there is no complete backup in " + place.string() +
                                   "; name a backup, or the folder that contains it, after --restore. For an off-site "
                                   "copy, export RESTIC_REPOSITORY instead");
  return fs::canonical(place / latest_backup_of(complete, backups_in(place, kPartialPrefix), place / ""));
}

std::string cluster_backup_in(const std::string& place) {
  std::error_code ignored;
  const bool is_of_house =
      fs::exists(fs::path(place) / kClusterBackup, ignored) || !backups_in(place, kCompletePrefix).empty();
  return is_of_house && !place.empty() ? (find_backup(place) / kClusterBackup).string() : place;
}

bool has_backups(const House& house) { return !backups_in(house.backups()).empty(); }

fs::path stage_backup(const House& house, const fs::path& backup) {
  write_file(restored_house_marker(house), backup.string() + '\n');
  write_file(restored_cluster_marker(house), "");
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
