#include "client/serve/restic_copy.hpp"

#include <algorithm>
#include <fstream>

#include "client/files/file_client.hpp"
#include "client/serve/backup_folder.hpp"
#include "client/serve/restic.hpp"
#include "client/serve/supervisor.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kResticPruneInterval = 24h;

std::string restic_digest(const std::string& text) { return files::to_hex(cli::hash_of_file(text)).substr(0, 16); }

/// What this machine has done in the repository. A restore starts without it, and so prunes nothing for a day.
struct ResticProgress {
  WallTime pruned_at;
  std::string copied = {};

  bool is_prune_due() const { return std::chrono::abs(bus::wall_now() - pruned_at) >= kResticPruneInterval; }
};

fs::path restic_progress_file(const House& house) {
  return house.data() / ("restic-copied-" + restic_digest(house.config["machine.restic-repository"]));
}

ResticProgress read_restic_progress(const House& house) {
  ResticProgress progress{.pruned_at = bus::wall_now()};
  std::ifstream(restic_progress_file(house)) >> progress.pruned_at.micros >> progress.copied;
  return progress;
}

void save_restic_progress(const House& house, const ResticProgress& progress) {
  write_file(restic_progress_file(house), std::to_string(progress.pruned_at.micros) + ' ' + progress.copied + '\n');
}

Restic restic_of(const House& house) {
  Words environment = house.config.list("machine.restic-environment");
  // One thread leaves the other cores to the bids.
  environment.insert(environment.end(),
                     {"RESTIC_REPOSITORY=" + house.config["machine.restic-repository"],
                      "RESTIC_PASSWORD=" + house.config["machine.restic-password"],
                      "RESTIC_CACHE_DIR=" + (house.data() / "restic-cache").string(), "GOMAXPROCS=1"});
  return {.environment = std::move(environment),
          .options = {"--quiet", "--cleanup-cache"},
          .limit = house.config.duration("machine.backup-command-timeout")};
}

/// The same on all machines of a house and after a restore, until the cluster key is rotated.
std::string restic_house_id(const House& house) {
  return restic_digest(keys::text_of(keys::share_of(house.cluster_key(), keys::Holder::everybody)));
}

/// A repository that has vanished is never created again, because its disk may only be unmounted.
ResticSnapshots existing_snapshots(const Restic& restic) {
  auto snapshots = restic.snapshots();
  if (!snapshots) fail_with(Exit::no_quorum, "restic cannot reach the repository, or it no longer exists");
  return *std::move(snapshots);
}

ResticSnapshots set_up_restic(const House& house, const Restic& restic) {
  const auto snapshots = restic.snapshots(/*may_be_new=*/true);
  if (!snapshots) {
    log("backup", "creating the restic repository");
    restic.run({"init"});
  } else if (!snapshots->houses.empty() && !snapshots->houses.contains(restic_house_id(house))) {
    // An empty house on a replacement server would otherwise expire the backups of the lost one.
    fail_with(
        Exit::rejected,
        "the repository has the backups of a house with another cluster key. Restore that house into an empty folder, "
        "or choose another machine.restic-repository");
  }
  save_restic_progress(house, {.pruned_at = bus::wall_now()});
  log("backup", kKeepResticSecrets);
  return snapshots.value_or(ResticSnapshots{});
}

void upload_backup(const House& house, const Restic& restic, const ResticSnapshots& snapshots,
                   const std::string& name) {
  const std::string tags =
      next_snapshot_tags(snapshots, restic_house_id(house), date_of_backup(name).value_or(WallTime{}));
  // With a parent, restic reads only new photographs. It finds none by itself, because each backup has another path.
  // Each new hard link changes a file's ctime.
  Words command{"backup", ".", "--ignore-ctime", "--host", house.config["machine.name"], "--tag", tags};
  if (!snapshots.complete.empty()) command.push_back("--parent=" + snapshots.complete.back().name);
  restic.run(command, house.backups() / name);
  log("backup", "copied " + name + " to the restic repository");
}

void upload_latest_backup(const House& house, const Restic& restic, ResticSnapshots snapshots,
                          const std::string& latest) {
  // If the latest backup is partial, the copy also needs the last complete one.
  const StoredBackups complete = backups_in(house.backups(), kCompletePrefix);
  if (!complete.empty() && complete.back().name != latest &&
      std::ranges::count(snapshots.complete, complete.back().date, &StoredBackup::date) == 0) {
    upload_backup(house, restic, snapshots, complete.back().name);
    snapshots = existing_snapshots(restic);
  }
  upload_backup(house, restic, snapshots, latest);
}

/// The check comes first, so that a damaged repository loses no snapshot.
void check_and_prune(const House& house, const Restic& restic, WallTime last_success) {
  // A retry reads the same part. With a random one, it would pass and hide the damage.
  constexpr std::int64_t kParts = 50;
  const std::int64_t part = 1 + (last_success - WallTime{}) / kResticPruneInterval % kParts;
  restic.run({"check", "--read-data-subset", std::to_string(part) + '/' + std::to_string(kParts)});
  Words forget = expired_snapshots(existing_snapshots(restic), house.config.number("backups.keep"), bus::wall_now());
  if (!forget.empty()) {
    forget.insert(forget.begin(), "forget");
    restic.run(forget);
  }
  restic.run({"prune"});
  log("backup", "checked and pruned the restic repository");
}

}  // namespace

void check_restic_settings(const House& house) {
  const Config& config = house.config;
  if (!config.has("machine.restic-repository")) return;
  // Restic takes a bucket without its scheme for a local folder, which would be lost with the server.
  const std::string repository = config["machine.restic-repository"];
  if (repository.starts_with('/') ? is_within(repository, house.root) : repository.find(':') == std::string::npos)
    fail_with(Exit::usage,
              "machine.restic-repository must start with a scheme, such as s3: or sftp:, or be an absolute path "
              "outside the house's folder");
  if (!config.has("machine.restic-password") || config["machine.restic-password"] == "...")
    fail_with(Exit::usage, "machine.restic-repository also needs a long, random password in machine.restic-password");
  for (const std::string& variable : config.list("machine.restic-environment"))
    if (variable.find('=') == std::string::npos)
      fail_with(Exit::usage, "write each item of machine.restic-environment as NAME=VALUE");
  find_program("restic", "restic");
}

bool is_restic_set_up(const House& house) {
  std::error_code ignored;
  return fs::exists(restic_progress_file(house), ignored);
}

bool is_restic_copy_due(const House& house, const std::string& latest) {
  const ResticProgress progress = read_restic_progress(house);
  return progress.copied != latest || progress.is_prune_due();
}

void copy_with_restic(const House& house, const std::string& latest) {
  check_restic_settings(house);
  const Restic restic = restic_of(house);
  ResticSnapshots snapshots = is_restic_set_up(house) ? existing_snapshots(restic) : set_up_restic(house, restic);
  restic.run({"unlock"});  // This removes only the locks of commands that have died.
  ResticProgress progress = read_restic_progress(house);
  if (progress.copied != latest) {
    upload_latest_backup(house, restic, std::move(snapshots), latest);
    progress.copied = latest;
    save_restic_progress(house, progress);
  }
  if (!progress.is_prune_due()) return;
  check_and_prune(house, restic, progress.pruned_at);
  save_restic_progress(house, {.pruned_at = bus::wall_now(), .copied = latest});
}

}  // namespace gavel::serve
