#include "client/house/serve/off_site_copy.hpp"

#include <algorithm>
#include <array>
#include <fstream>

#include "client/house/serve/backup_folder.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/restic_copy.hpp"
#include "client/house/serve/run_once.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kFirstCopyDelay = 1min;
constexpr Duration kLongestCopyDelay = 1h;

/// It names the last backup for which the command succeeded. An interrupted copy therefore needs no record.
fs::path copied_backup_record(const House& house) { return house.data() / "backup-copied"; }

bool is_backup_command_due(const House& house, const std::string& latest) {
  std::string copied;
  std::ifstream(copied_backup_record(house)) >> copied;
  return copied != latest;
}

void run_backup_command(const House& house, const std::string& latest) {
  Program command{"command", {"/bin/sh", "-c", house.config["machine.backup-command"]}};
  command.environment = {"BACKUP=" + (house.backups() / latest).string(), "BACKUP_FOLDER=" + house.backups().string()};
  // The command and its output may contain passwords, so the finding has neither.
  const std::string why = run_within(std::move(command), house.config.duration("machine.backup-command-timeout"));
  if (!why.empty()) fail_with(Exit::internal, "it " + why);
  write_file(copied_backup_record(house), latest + '\n');
}

struct CopyMethod {
  const char* setting;
  const char* title;
  const char* finding;
  const char* failure_record;  ///< A file in the data folder.
  bool (*has_work)(const House&, const std::string& latest);
  void (*run)(const House&, const std::string& latest);
};

constexpr std::array kCopyMethods{CopyMethod{.setting = "machine.restic-repository",
                                             .title = "the off-site copy",
                                             .finding = wire::finding::kOffSiteCopyFailed,
                                             .failure_record = "restic-failed",
                                             .has_work = is_restic_copy_due,
                                             .run = copy_with_restic},
                                  CopyMethod{.setting = "machine.backup-command",
                                             .title = "the command after the backup",
                                             .finding = wire::finding::kBackupCommandFailed,
                                             .failure_record = "backup-copy-failed",
                                             .has_work = is_backup_command_due,
                                             .run = run_backup_command}};

struct FailedCopy {
  WallTime at;
  Duration delay = {};
};

FailedCopy last_failed_copy(const House& house, const CopyMethod& method) {
  std::int64_t at = 0;
  std::int64_t delay = 0;
  std::ifstream(house.data() / method.failure_record) >> at >> delay;
  return {WallTime{at}, std::clamp(Duration(delay), Duration{}, kLongestCopyDelay)};
}

void record_failed_copy(const House& house, const CopyMethod& method) {
  const Duration delay = std::clamp(2 * last_failed_copy(house, method).delay, kFirstCopyDelay, kLongestCopyDelay);
  write_file(house.data() / method.failure_record,
             std::to_string(bus::wall_now().micros) + ' ' + std::to_string(delay.count()) + '\n');
}

bool is_copy_due(const House& house, const CopyMethod& method, WallTime now) {
  if (!house.config.has(method.setting)) return false;
  if (const FailedCopy failed = last_failed_copy(house, method); failed.at <= now && now < failed.at + failed.delay)
    return false;
  const StoredBackups backups = backups_in(house.backups());
  return !backups.empty() && (method.has_work(house, backups.back().name) || has_finding(house, method.finding));
}

/// Returns whether the outcome is recorded.
bool attempt_copy(const House& house, const CopyMethod& method, const std::string& latest) {
  const std::string why = failure_of([&] { method.run(house, latest); });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  if (!why.empty()) {
    const std::string text = std::string(method.title) + " failed: " + why +
                             ". Read its output in the log, and correct the cause. Gavel retries it after a restart, "
                             "and within an hour unless the backups fail too";
    log_warning("backup", text);
    raise_finding(house, method.finding, text);
  }
  const std::string trouble = failure_of([&] {
    if (!why.empty()) return record_failed_copy(house, method);
    fs::remove(findings_folder(house) / method.finding);
    fs::remove(house.data() / method.failure_record);
  });
  if (!trouble.empty())
    log_warning("backup", std::string("cannot record the outcome of ") + method.title + ": " + trouble);
  return trouble.empty();
}

}  // namespace

bool has_off_site_copy(const House& house) {
  return std::ranges::any_of(kCopyMethods, [&](const CopyMethod& method) { return house.config.has(method.setting); });
}

bool is_off_site_copy_due(const House& house, WallTime now) {
  return std::ranges::any_of(kCopyMethods, [&](const CopyMethod& method) { return is_copy_due(house, method, now); });
}

bool copy_off_site(const House& house, bool has_new_backup) {
  const StoredBackups backups = backups_in(house.backups());
  if (backups.empty()) return true;
  bool is_recorded = true;
  for (const CopyMethod& method : kCopyMethods)
    if (has_new_backup ? house.config.has(method.setting) : is_copy_due(house, method, bus::wall_now()))
      is_recorded = attempt_copy(house, method, backups.back().name) && is_recorded;
  return is_recorded;
}

void resume_off_site_copy(const House& house) {
  clear_outdated_restic_findings(house);
  for (const CopyMethod& method : kCopyMethods) {
    std::error_code ignored;
    fs::remove(house.data() / method.failure_record, ignored);
    if (!house.config.has(method.setting)) clear_finding(house, method.finding);
  }
}

}  // namespace gavel::serve
