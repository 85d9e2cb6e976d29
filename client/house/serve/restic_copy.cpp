#include "client/house/serve/restic_copy.hpp"

#include <algorithm>
#include <fstream>

#include "client/house/files/file_client.hpp"
#include "client/house/serve/backup_folder.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/restic.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/print/output.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"
#include "common/requests/people.hpp"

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

/// The same on all machines of a cluster, and different after each restore. Empty if the node has not recorded it.
std::string restic_cluster_id(const House& house) {
  std::ifstream in(house.node_data() / "cluster");
  std::string title;
  std::string id;
  std::getline(in, title) >> id;
  return id;
}

fs::path restic_claim_marker(const House& house) { return house.data() / "restic-claim"; }
/// Exists while the data of forgotten snapshots is still in the repository.
fs::path restic_prune_marker(const House& house) {
  return house.data() / ("restic-prune-" + restic_digest(house.config["machine.restic-repository"]));
}

void report_restic_conflict(const House& house, bool has_conflict) {
  if (!has_conflict) return clear_finding(house, wire::finding::kOffSiteConflict);
  const std::string text =
      "a replaced server and its replacement have both written to the restic repository, so no snapshot expires, and a "
      "restore asks which one you mean. Stop and disable gavel serve on the server that you no longer use. Then run "
      "this on the one that you keep, with its folder: gavel serve DIR --back-up --claim-repository";
  log_warning("backup", text);
  raise_finding(house, wire::finding::kOffSiteConflict, text);
}

void set_house_replaced(const House& house, bool replaced) {
  cli::Cluster cluster = cli::need(cli::Cluster::at(house.operator_settings()));
  cli::need(cluster.call(mail::SetHouseReplaced{.replaced = replaced}));
  if (replaced) log_warning("backup", "another server has replaced this house, so all e-mail is held");
}

/// Call it before this machine's next copy, whose conflict tag hides the evidence.
void hold_mail_if_replaced(const House& house, const ResticSnapshots& snapshots) {
  const auto copied = date_of_backup(read_restic_progress(house).copied);
  if (!fs::exists(restic_claim_marker(house)) && is_replaced(snapshots, restic_cluster_id(house), copied))
    set_house_replaced(house, true);
}

/// A repository that has vanished is never created again, because its disk may only be unmounted.
ResticSnapshots existing_snapshots(const Restic& restic) {
  if (!restic.open()) fail_with(Exit::no_quorum, "restic cannot reach the repository, or it no longer exists");
  return restic.snapshots();
}

ResticSnapshots set_up_restic(const House& house, const Restic& restic) {
  const auto snapshots = restic.open(/*may_be_new=*/true) ? std::optional(restic.snapshots()) : std::nullopt;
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
                   const SnapshotOrigin& origin, const std::string& name) {
  const std::string tags = next_snapshot_tags(snapshots, origin, date_of_backup(name).value_or(WallTime{}));
  // With a parent, restic reads only new photographs. It finds none by itself, because each backup has another path.
  // Each new hard link changes a file's ctime.
  Words command{"backup", ".", "--ignore-ctime", "--host", house.config["machine.name"], "--tag", tags};
  if (!snapshots.complete.empty()) command.push_back("--parent=" + snapshots.complete.back().name);
  restic.run(command, house.backups() / name);
  log("backup", "copied " + name + " to the restic repository");
}

void upload_latest_backup(const House& house, const Restic& restic, ResticSnapshots snapshots,
                          const std::string& latest, bool has_copied) {
  SnapshotOrigin origin{.house = restic_house_id(house),
                        .cluster = restic_cluster_id(house),
                        .is_restored = fs::exists(restored_cluster_marker(house))};
  const bool is_claimed = fs::exists(restic_claim_marker(house));
  origin.has_conflict = !is_claimed && is_in_conflict(snapshots, origin.cluster, has_copied);
  // If the latest backup is partial, the copy also needs the last complete one. A claim copies that again, or a
  // restore would offer a later one of the replaced server.
  const StoredBackups complete = backups_in(house.backups(), kCompletePrefix);
  if (!complete.empty() && complete.back().name != latest &&
      (is_claimed || std::ranges::count(snapshots.complete, complete.back().date, &StoredBackup::date) == 0)) {
    upload_backup(house, restic, snapshots, origin, complete.back().name);
    snapshots = restic.snapshots();
  }
  upload_backup(house, restic, snapshots, origin, latest);
  report_restic_conflict(house, origin.has_conflict);
  if (is_claimed) set_house_replaced(house, false);
  if (is_claimed && fs::remove(restic_claim_marker(house)))
    log("backup", "claimed the restic repository for this house");
}

/// Returns how many of them remain. If the storage refuses, restic 0.14 fails and 0.18 succeeds, so only a new list
/// shows the result.
std::size_t forget_snapshots(const Restic& restic, const Words& ids) {
  if (ids.empty()) return 0;
  Words command{"forget"};
  command.insert(command.end(), ids.begin(), ids.end());
  failure_of([&] { restic.run(command); });
  const ResticSnapshots after = restic.snapshots();
  const auto is_expired = [&ids](const StoredBackup& one) { return std::ranges::count(ids, one.name) > 0; };
  return static_cast<std::size_t>(std::ranges::count_if(after.complete, is_expired) +
                                  std::ranges::count_if(after.partial, is_expired));
}

void report_remaining_snapshots(const House& house, std::size_t count) {
  if (count == 0) return clear_finding(house, wire::finding::kOffSiteNotPruned);
  const std::string text = "the backups arrive off site, but restic could not delete " +
                           cli::plural(count, "expired snapshot") +
                           ". If the repository is append-only, prune it from a machine that may delete, or it keeps "
                           "growing and retains deleted people's data";
  log("backup", text);
  raise_finding(house, wire::finding::kOffSiteNotPruned, text);
}

/// The check comes first, so that a damaged repository loses no snapshot.
void check_and_prune(const House& house, const Restic& restic, WallTime last_success) {
  // A retry reads the same part. With a random one, it would pass and hide the damage.
  constexpr std::int64_t kParts = 50;
  const std::int64_t part = 1 + (last_success - WallTime{}) / kResticPruneInterval % kParts;
  restic.run({"check", "--read-data-subset", std::to_string(part) + '/' + std::to_string(kParts)});
  const ResticSnapshots snapshots = restic.snapshots();
  if (is_in_conflict(snapshots, restic_cluster_id(house), /*has_copied=*/true)) {
    report_restic_conflict(house, true);
    return log("backup", "checked the restic repository");
  }
  const Words expired = expired_snapshots(snapshots, house.config.number("backups.keep"), bus::wall_now());
  const std::size_t remaining = forget_snapshots(restic, expired);
  report_remaining_snapshots(house, remaining);
  // Pruning an append-only repository would upload repacked data, and then fail.
  if (remaining < expired.size()) write_file(restic_prune_marker(house), "");
  if (!fs::exists(restic_prune_marker(house))) return log("backup", "checked the restic repository");
  restic.run({"prune"});
  fs::remove(restic_prune_marker(house));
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

void claim_restic_repository(const House& house, const std::function<void()>& back_up) {
  if (!house.config.has("machine.restic-repository"))
    fail_with(Exit::usage, "this machine has no repository to claim; set machine.restic-repository, and restart");
  write_file(restic_claim_marker(house), "");
  // A failed claim must not take effect with a later copy, when the operator may have chosen the other server.
  try {
    back_up();
  } catch (...) {
    fs::remove(restic_claim_marker(house));
    throw;
  }
  if (fs::remove(restic_claim_marker(house)))
    fail_with(Exit::no_quorum,
              "the repository was not claimed, because the copy failed. Correct the cause, and run the command again");
}

void clear_outdated_restic_findings(const House& house) {
  if (is_restic_set_up(house)) return;
  for (const char* code : {wire::finding::kOffSiteConflict, wire::finding::kOffSiteNotPruned})
    clear_finding(house, code);
}

void check_for_replacement(const House& house) {
  if (house.config.has("machine.restic-repository") && is_restic_set_up(house))
    hold_mail_if_replaced(house, existing_snapshots(restic_of(house)));
}

void copy_with_restic(const House& house, const std::string& latest) {
  check_restic_settings(house);
  const Restic restic = restic_of(house);
  ResticSnapshots snapshots = is_restic_set_up(house) ? existing_snapshots(restic) : set_up_restic(house, restic);
  hold_mail_if_replaced(house, snapshots);
  // This removes only the locks of commands that have died. If the storage refuses that, a copy can still arrive.
  failure_of([&restic] { restic.run({"unlock"}); });
  ResticProgress progress = read_restic_progress(house);
  if (progress.copied != latest) {
    upload_latest_backup(house, restic, std::move(snapshots), latest, !progress.copied.empty());
    progress.copied = latest;
    save_restic_progress(house, progress);
  }
  if (!progress.is_prune_due()) return;
  check_and_prune(house, restic, progress.pruned_at);
  save_restic_progress(house, {.pruned_at = bus::wall_now(), .copied = latest});
}

}  // namespace gavel::serve
