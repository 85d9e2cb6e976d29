#include "client/house/serve/restic_download.hpp"

#include <unistd.h>

#include <cstdlib>

#include "client/house/serve/backups.hpp"
#include "client/house/serve/restic.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/print/output.hpp"
#include "client/print/times.hpp"

namespace gavel::serve {
namespace {

bool is_variable_set(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr && *value != '\0';
}

Words take_restic_environment() {
  Words variables;
  for (char** entry = environ; *entry != nullptr; ++entry) variables.emplace_back(*entry);
  for (const std::string& variable : variables)
    for (const char* prefix : {"RESTIC_", "AWS_", "AZURE_", "B2_", "GOOGLE_", "OS_", "RCLONE_", "ST_"})
      if (variable.starts_with(prefix)) ::unsetenv(variable.substr(0, variable.find('=')).c_str());
  return variables;
}

[[noreturn]] void ask_for_restic_writer(const std::vector<ResticWriter>& writers) {
  std::string text =
      "a replaced server has written to this repository again, so the latest snapshot may be of the wrong server. Name "
      "one of these after --restore:";
  for (const ResticWriter& one : writers)
    text += "\n  " + std::string(kResticPrefix) + cli::harmless(one.latest.name) + "  " + cli::moment(one.latest.date) +
            " on " + cli::harmless(one.host) + ", with " + cli::plural(one.snapshots, "snapshot") + " since " +
            cli::moment(one.first) + (one.is_partial ? " (partial)" : "");
  fail_with(Exit::rejected, text + "\nTo list all IDs, run: restic snapshots");
}

std::string latest_snapshot_in(const ResticSnapshots& snapshots) {
  if (snapshots.has_conflict()) ask_for_restic_writer(snapshots.writers);
  // A backup command writes snapshots without Gavel's tags.
  if (snapshots.houses.empty()) return "latest";
  if (snapshots.complete.empty())
    fail_with(Exit::rejected,
              "the repository has only partial backups. For the latest, name restic:" + snapshots.partial.back().name);
  return latest_backup_of(snapshots.complete, snapshots.partial, std::string(kResticPrefix));
}

}  // namespace

bool environment_names_repository() {
  return is_variable_set("RESTIC_REPOSITORY") || is_variable_set("RESTIC_REPOSITORY_FILE");
}

fs::path download_backup(const House& house, const std::string& source) {
  const bool has_password = is_variable_set("RESTIC_PASSWORD") || is_variable_set("RESTIC_PASSWORD_FILE") ||
                            is_variable_set("RESTIC_PASSWORD_COMMAND");
  if (!environment_names_repository() || !has_password)
    fail_with(Exit::usage, "to restore from restic, export RESTIC_REPOSITORY, RESTIC_PASSWORD and the storage's keys");
  std::string id = source.substr(kResticPrefix.size());
  if (source != kLatestResticBackup && (id.empty() || id.find_first_not_of("0123456789abcdef") != std::string::npos))
    fail_with(Exit::usage, "expected restic:latest or restic:ID; to list the IDs, run: restic snapshots");
  Restic restic{.environment = take_restic_environment(), .options = {"--no-lock", "--no-cache"}};
  restic.environment.emplace_back("RESTIC_PROGRESS_FPS=0.1");
  if (!restic.open())
    fail_with(Exit::not_found, "restic finds no repository; check RESTIC_REPOSITORY, the keys and the network");
  if (source == kLatestResticBackup) id = latest_snapshot_in(restic.snapshots());

  // The files keep the old machine's user IDs, so they go below a folder that only this user can enter.
  const fs::path folder = house.root / kDownloadFolder;
  fs::remove_all(folder);
  fs::create_directory(folder);
  log("serve", "downloading the snapshot " + id + " from the restic repository");
  restic.run({"restore", id, "--target", folder / ".work"});
  rename_durably(folder / ".work", folder / id);
  return folder / id;
}

void discard_downloaded_data(const House& house) {
  if (!fs::exists(house.root / kDownloadFolder)) return;
  std::vector<fs::path> paths;
  for (const auto& entry : fs::recursive_directory_iterator(house.root / kDownloadFolder))
    if (entry.path().filename() != "house.toml" && entry.path().filename() != "cluster.key") paths.push_back(entry);
  std::error_code not_empty;
  for (; !paths.empty(); paths.pop_back()) fs::remove(paths.back(), not_empty);
}

}  // namespace gavel::serve
