#include "client/serve/off_site_copy.hpp"

#include <algorithm>
#include <fstream>

#include "client/serve/backup_folder.hpp"
#include "client/serve/findings.hpp"
#include "client/serve/run_once.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kFirstCopyDelay = 1min;
constexpr Duration kLongestCopyDelay = 1h;

/// It names the last backup for which the command succeeded. An interrupted copy therefore needs no record.
fs::path copied_backup_record(const House& house) { return house.data() / "backup-copied"; }
fs::path failed_copy_record(const House& house) { return house.data() / "backup-copy-failed"; }

struct FailedCopy {
  WallTime at;
  Duration delay = {};
};

FailedCopy last_failed_copy(const House& house) {
  std::int64_t at = 0;
  std::int64_t delay = 0;
  std::ifstream(failed_copy_record(house)) >> at >> delay;
  return {WallTime{at}, std::clamp(Duration(delay), Duration{}, kLongestCopyDelay)};
}

void record_failed_copy(const House& house) {
  const Duration delay = std::clamp(2 * last_failed_copy(house).delay, kFirstCopyDelay, kLongestCopyDelay);
  write_file(failed_copy_record(house),
             std::to_string(bus::wall_now().micros) + ' ' + std::to_string(delay.count()) + '\n');
}

void run_backup_command(const House& house, const fs::path& backup) {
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
  fail_with(Exit::internal, is_late ? "it did not finish within " + house.config["machine.backup-command-timeout"]
                                    : "it " + describe_exit(code));
}

}  // namespace

bool is_off_site_copy_due(const House& house, WallTime now) {
  if (!house.config.has("machine.backup-command")) return false;
  if (const FailedCopy failed = last_failed_copy(house); failed.at <= now && now < failed.at + failed.delay)
    return false;
  std::string copied;
  std::ifstream(copied_backup_record(house)) >> copied;
  const StoredBackups backups = backups_in(house.backups());
  return !backups.empty() && backups.back().name != copied;
}

bool copy_off_site(const House& house) {
  const StoredBackups backups = backups_in(house.backups());
  if (!house.config.has("machine.backup-command") || backups.empty()) return true;
  const std::string& name = backups.back().name;
  const std::string why = failure_of([&] { run_backup_command(house, house.backups() / name); });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  if (why.empty()) {
    clear_finding(house, wire::finding::kBackupCommandFailed);
  } else {
    const std::string text = "the command after the backup failed: " + why +
                             ". Read its output in the log, and correct the cause. Gavel retries it after a restart, "
                             "and within an hour unless the backups fail too";
    log("backup", text);
    raise_finding(house, wire::finding::kBackupCommandFailed, text);
  }
  const std::string trouble = failure_of([&] {
    if (!why.empty()) return record_failed_copy(house);
    write_file(copied_backup_record(house), name + '\n');
    fs::remove(failed_copy_record(house));
  });
  if (!trouble.empty()) log("backup", "cannot record the outcome of machine.backup-command: " + trouble);
  return trouble.empty();
}

void resume_off_site_copy(const House& house) {
  std::error_code ignored;
  fs::remove(failed_copy_record(house), ignored);
  if (!house.config.has("machine.backup-command")) clear_finding(house, wire::finding::kBackupCommandFailed);
}

}  // namespace gavel::serve
