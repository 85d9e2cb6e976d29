#include "client/house/serve/restic_snapshots.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "client/house/serve/backup_folder.hpp"
#include "client/print/output.hpp"

namespace gavel::serve {
namespace {

constexpr const char* kSnapshotHouseTag = "gavel-house=";
constexpr const char* kSnapshotOrderTag = "gavel-order=";
constexpr const char* kSnapshotClusterTag = "gavel-cluster=";
constexpr const char* kSnapshotRestoredTag = "gavel-restored=";
constexpr const char* kSnapshotConflictTag = "gavel-conflict=";
constexpr std::size_t kShortSnapshotId = 8;  ///< The digits that `restic snapshots` prints.

std::string snapshot_tag(const cli::Row& snapshot, std::string_view prefix) {
  for (const std::string& tag : snapshot.value("tags", Words()))
    if (tag.starts_with(prefix)) return tag.substr(prefix.size());
  return {};
}

void add_restic_writer(std::vector<ResticWriter>& writers, ResticWriter writer) {
  const auto known = std::ranges::find(writers, writer.cluster, &ResticWriter::cluster);
  if (known == writers.end()) return writers.push_back(std::move(writer));
  writer.snapshots = ++known->snapshots;
  writer.first = known->first = std::min(known->first, writer.first);
  writer.is_restored = known->is_restored = known->is_restored || writer.is_restored;
  if (known->latest.order <= writer.latest.order) *known = std::move(writer);
}

/// A snapshot without a cluster can come from a cluster that is being upgraded. A restored cluster never admits version
/// 1.5.0, though, so after a restore it comes from the replaced server.
void judge_unnamed_writer(std::vector<ResticWriter>& writers) {
  const auto unnamed = std::ranges::find(writers, std::string(), &ResticWriter::cluster);
  if (unnamed == writers.end()) return;
  unnamed->has_conflict = std::ranges::any_of(
      writers, [&unnamed](const ResticWriter& one) { return one.is_restored && one.first < unnamed->latest.order; });
  if (!unnamed->has_conflict) writers.erase(unnamed);
}

void add_restic_snapshot(ResticSnapshots& snapshots, const cli::Row& snapshot) {
  const std::string house = snapshot_tag(snapshot, kSnapshotHouseTag);
  if (house.empty()) return;
  const std::string name = fs::path(snapshot.at("paths").at(0).get<std::string>()).filename();
  const auto date = date_of_backup(name);
  if (!date) return;
  const std::string id = snapshot.at("id").get<std::string>();
  StoredBackup backup{.name = id.substr(0, kShortSnapshotId), .date = *date, .order = *date};
  const std::string order = snapshot_tag(snapshot, kSnapshotOrderTag);
  std::from_chars(order.data(), order.data() + order.size(), backup.order.micros);
  const bool is_partial = !name.starts_with(kCompletePrefix);
  add_restic_writer(snapshots.writers, {.cluster = snapshot_tag(snapshot, kSnapshotClusterTag),
                                        .is_restored = !snapshot_tag(snapshot, kSnapshotRestoredTag).empty(),
                                        .first = backup.date,
                                        .latest = backup,
                                        .host = snapshot.value("hostname", std::string()),
                                        .is_partial = is_partial,
                                        .has_conflict = !snapshot_tag(snapshot, kSnapshotConflictTag).empty()});
  (is_partial ? snapshots.partial : snapshots.complete).push_back(std::move(backup));
  snapshots.houses.insert(house);
}

}  // namespace

ResticSnapshots read_restic_snapshots(const std::string& json) {
  ResticSnapshots snapshots;
  try {
    cli::Row list;
    std::istringstream in(json);
    in >> list;  // A warning may follow it.
    for (const cli::Row& snapshot : list) add_restic_snapshot(snapshots, snapshot);
  } catch (const cli::Row::exception&) {
    fail_with(Exit::internal, "cannot read the output of restic snapshots; use restic 0.14 or later");
  }
  judge_unnamed_writer(snapshots.writers);
  std::ranges::stable_sort(snapshots.complete, {}, &StoredBackup::order);
  std::ranges::stable_sort(snapshots.partial, {}, &StoredBackup::order);
  std::ranges::stable_sort(snapshots.writers, std::greater(), [](const ResticWriter& one) { return one.latest.order; });
  return snapshots;
}

std::string next_snapshot_tags(const ResticSnapshots& snapshots, const SnapshotOrigin& origin, WallTime date) {
  const WallTime order = order_after(snapshots.partial, order_after(snapshots.complete, date));
  Words tags{kSnapshotHouseTag + origin.house, kSnapshotOrderTag + std::to_string(order.micros)};
  if (!origin.cluster.empty()) tags.push_back(kSnapshotClusterTag + origin.cluster);
  if (origin.is_restored) tags.push_back(kSnapshotRestoredTag + std::string("yes"));
  if (origin.has_conflict) tags.push_back(kSnapshotConflictTag + std::string("yes"));
  return cli::joined(tags, ",");
}

bool is_in_conflict(const ResticSnapshots& snapshots, const std::string& cluster, bool has_copied) {
  if (snapshots.has_conflict()) return true;
  if (cluster.empty() || snapshots.writers.empty() || snapshots.writers.front().cluster == cluster) return false;
  return has_copied || std::ranges::count(snapshots.writers, cluster, &ResticWriter::cluster) > 0;
}

bool is_replaced(const ResticSnapshots& snapshots, const std::string& cluster, std::optional<WallTime> copied) {
  return !snapshots.has_conflict() && is_in_conflict(snapshots, cluster, copied.has_value()) &&
         snapshots.writers.front().latest.order > copied.value_or(WallTime{});
}

Words expired_snapshots(const ResticSnapshots& snapshots, std::size_t keep, WallTime now) {
  std::set<std::string> expired;
  for (const StoredBackups* kind : {&snapshots.complete, &snapshots.partial})
    for (const StoredBackup& backup : surplus_backups(*kind, keep, now)) expired.insert(backup.name);
  const auto oldest =
      std::ranges::find_if(snapshots.complete, [&](const StoredBackup& one) { return !expired.contains(one.name); });
  for (const StoredBackup& backup : snapshots.partial)
    if (oldest != snapshots.complete.end() && backup.order < oldest->order) expired.insert(backup.name);
  return {expired.begin(), expired.end()};
}

}  // namespace gavel::serve
