#include "client/cli/backup/live_backup.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <optional>
#include <utility>

#include "client/cli/backup/group_copy.hpp"
#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/survey.hpp"
#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/print/times.hpp"
#include "client/remote/group_view.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// Customers before products, and both before the directory and its auctions: so whatever is begun in one of them and
/// goes on in the next is found there, and taken up again (node/shop/rejoined.hpp).
constexpr std::array<std::string_view, 4> kDatabases{"shop/customers", "shop/products", "house/ledger", "house/people"};

class Copier {
 public:
  Copier(Cluster& cluster, std::string scratch_place, StoreReader& reader, bool leaves_room)
      : cluster_(cluster), scratch_place_(std::move(scratch_place)), reader_(reader), leaves_room_(leaves_room) {
    backup_.archive.cluster = cluster.settings().cluster;
    backup_.archive.made = bus::now().wall;
    survey();
  }

  void copy_named(const std::vector<std::string>& named) {
    const auto metadata = metadata_without_quorum();
    std::vector<KnownGroup> groups;
    for (const std::string& typed : named) {
      if (metadata) {
        groups.push_back(group_called(*metadata, typed));
        continue;
      }
      if (copy_if_retired(typed)) continue;
      const auto group = need(cluster_.group(typed));
      // This reports an auction whose log has been archived.
      if (group.auction && group.auction->outcome) need(cluster_.mark(group));
      groups.push_back({group.id, group.title});
    }
    copy_databases(groups);
    for (const KnownGroup& group : groups) copy(group);
    if (backup_.groups.empty()) give_up();
  }

  void copy_all() {
    std::map<GroupId, std::string> not_stored;
    if (const auto metadata = metadata_without_quorum()) {
      copy_databases(groups_in(*metadata));
    } else {
      for (const auto name : kDatabases)
        if (const auto open = need(cluster_.standing(std::string(name)))) copy({open->group, open->name});
      not_stored = store_archives_and_copy_metadata();
    }
    copy({kDirectoryGroup, "directory"});
    // The copied metadata decides which groups follow, so that the backup is consistent.
    const auto* copied = backup_.groups.empty() ? nullptr : &backup_.groups.back().directory;
    if (copied == nullptr || !*copied) give_up();
    for (const directory::Sale& sale : unstored_sales(**copied)) report_unstored(sale.id, not_stored[sale.group]);
    for (const KnownGroup& group : groups_in(**copied)) copy(group);
  }

  LiveBackup finish() {
    std::ranges::sort(backup_.archive.groups, {}, &wire::ArchivedGroup::group);
    std::ranges::sort(backup_.groups, {}, &UnpackedGroup::group);
    if (const auto replicas = live_replicas(nodes_, kDirectoryGroup); !replicas.empty())
      backup_.metadata_level = replicas.front().status->level;
    return std::move(backup_);
  }

 private:
  /// A node that has only paused gets the whole timeout, unless it has already used one up.
  void survey() {
    nodes_ = survey_nodes(cluster_);
    find_hung_nodes(cluster_.settings(), nodes_);
    at_once(nodes_.size(), [this](std::size_t i) {
      NodeAnswer& one = nodes_[i];
      if (!one.hung || one.node.life != directory::Life::up || silent_.contains(one.node.uid)) return;
      Connection connection(cluster_.settings(), one.node.endpoints.client);
      if (auto report = report_of(connection); report && report->node == one.node.uid) one.report = *std::move(report);
    });
    for (const NodeAnswer& one : nodes_)
      if (!one.report) silent_.insert(one.node.uid);
  }

  /// Keeps a node that has just died from costing a timeout for each further group.
  void skip_if_silent(const NodeAnswer& failed) {
    if (ask_nodes(cluster_, {failed.node}).front().report) return;
    silent_.insert(failed.node.uid);
    for (NodeAnswer& one : nodes_)
      if (&one == &failed) one.report.reset();
  }

  [[noreturn]] void give_up() const {
    fail_with(Exit::no_quorum, "no backup was written:\n  " + joined(backup_.archive.warnings, "\n  ") +
                                   "\nRun `gavel health`, then retry");
  }

  std::optional<UnpackedDirectory> metadata_without_quorum() const {
    if (has_leader(nodes_, kDirectoryGroup)) return std::nullopt;
    return newest_metadata(cluster_.settings(), nodes_);
  }

  /// Repeats both steps if a sale was archived between them. Returns why some archives could not be stored.
  std::map<GroupId, std::string> store_archives_and_copy_metadata() {
    constexpr int kMostAttempts = 5;
    for (int attempt = 1;; ++attempt) {
      auto not_stored = ArchivedSales(cluster_, nodes_, reader_).store_missing();
      const std::size_t warnings = backup_.archive.warnings.size();
      copy({kDirectoryGroup, "directory"});
      const auto was_tried = [&not_stored](const directory::Sale& sale) { return not_stored.contains(sale.group); };
      if (attempt == kMostAttempts || !stores_archives() || backup_.archive.warnings.size() != warnings ||
          std::ranges::all_of(unstored_sales(backup_.groups.back().directory.value()), was_tried))
        return not_stored;
      backup_.groups.pop_back();
      backup_.archive.groups.pop_back();
      tried_.erase(kDirectoryGroup);
      survey();
    }
  }

  bool stores_archives() const {
    const auto replicas = live_replicas(nodes_, kDirectoryGroup);
    return !replicas.empty() && has(replicas.front().status->level, Feature::stored_archives);
  }

  void report_unstored(const std::string& id, const std::string& why) {
    if (stores_archives())
      backup_.archive.warnings.push_back("the archived sale " + id +
                                         " is missing: " + (why.empty() ? "it is not in the file store yet" : why));
    else
      std::cerr << "gavel: backups include the archived sale " << id
                << " once every node is upgraded. Until then, keep a copy of archive/" << id << ".gavel\n";
  }

  /// Returns false unless this is an archived sale whose replicas have retired.
  bool copy_if_retired(const std::string& id) {
    if (!stores_archives()) return false;
    const auto found = cluster_.sales(id);
    if (!found || found->size() != 1 || !found->front().archived || has_leader(nodes_, found->front().group))
      return false;
    if (const directory::Sale& sale = found->front(); tried_.insert(sale.group).second)
      keep({sale.group, sale.id}, {ArchivedSales(cluster_, nodes_, reader_).read(sale)});
    return true;
  }

  void copy_databases(const std::vector<KnownGroup>& groups) {
    for (const auto name : kDatabases)
      for (const KnownGroup& group : groups)
        if (group.title == name) copy(group);
  }

  /// A log index after every acknowledged request, or nothing if the group has no quorum. An election may be in
  /// progress, so the first group without a leader gets the whole timeout. The others have then had as long.
  std::optional<Slot> confirmed_index(const KnownGroup& group) {
    if (has_waited_ && !has_leader(nodes_, group.id)) return std::nullopt;
    const bool is_known = has_leader(nodes_, group.id);
    const auto slot = cluster_.mark({group.id, group.title, {}});
    if (!slot && (slot.error().kind == ErrorKind::interrupted || slot.error().kind == ErrorKind::not_allowed))
      need(slot);
    if (!slot || !is_known) survey();
    has_waited_ = has_waited_ || !slot;
    return slot ? std::optional(*slot) : std::nullopt;
  }

  void copy(const KnownGroup& group) {
    if (!tried_.insert(group.id).second) return;
    if (is_database(group.title) && !backup_.scratch) backup_.scratch = std::make_unique<Scratch>(scratch_place_);
    const CopyRequest request{group.id, group.title, backup_.scratch ? backup_.scratch->path() : std::string(),
                              leaves_room_};
    const auto confirmed = confirmed_index(group);
    std::string refusals;
    for (const LiveReplica& replica : live_replicas(nodes_, group.id)) {
      const std::string node = harmless(replica.node->node.name);
      try {
        keep(group, confirmed ? copy_committed(cluster_.settings(), *replica.node, request, *confirmed)
                              : copy_whole_log(cluster_.settings(), *replica.node, request));
        if (!refusals.empty()) std::cerr << "gavel: " << group.title << " was copied from " << node << refusals << '\n';
        if (!confirmed) warn_uncertain(group, node);
        return;
      } catch (const Failure& failure) {
        if (failure.code == Exit::interrupted || failure.code == Exit::not_authorised) throw;
        refusals += "; " + node + ": " + failure.message;
        skip_if_silent(*replica.node);
      } catch (const LocalFailure& failure) {
        fail_with(Exit::internal, "cannot back up " + group.title + ": " + failure.message +
                                      "; check the free space and the permissions there, then retry");
      }
    }
    backup_.archive.warnings.push_back(
        group.title + " is missing: " +
        (refusals.empty() ? "no running node has a usable replica" : "no node provided a snapshot" + refusals));
  }

  void keep(const KnownGroup& group, GroupCopy copy) {
    auto parts = take_apart(copy.state);
    if (!parts) fail_with(Exit::internal, "its snapshot cannot be read: " + parts.error().message);
    std::cerr << "gavel: " << group.title << " up to log index " << copy.state.slot.value << ", "
              << copy.state.state->size() + copy.state.database << " bytes\n";
    backup_.groups.push_back(*std::move(parts));
    backup_.archive.groups.push_back(std::move(copy.state));
    if (copy.database) backup_.databases[group.id] = std::move(copy.database);
  }

  void warn_uncertain(const KnownGroup& group, const std::string& node) {
    backup_.uncertain.insert(group.id);
    backup_.archive.warnings.push_back(group.title + " is uncertain: it had no quorum, so this is the copy of " + node +
                                       ", which may lack requests that were acknowledged after " +
                                       exact_moment(backup_.groups.back().stamp));
  }

  Cluster& cluster_;
  std::string scratch_place_;
  StoreReader& reader_;
  bool leaves_room_;
  std::vector<NodeAnswer> nodes_;
  std::set<Uid> silent_;
  std::set<GroupId> tried_;
  bool has_waited_ = false;
  LiveBackup backup_;
};

}  // namespace

LiveBackup copy_cluster(Cluster& cluster, const std::vector<std::string>& named, const std::string& scratch_place,
                        StoreReader& reader, bool leaves_room) {
  Copier copier(cluster, scratch_place, reader, leaves_room);
  named.empty() ? copier.copy_all() : copier.copy_named(named);
  return copier.finish();
}

}  // namespace gavel::cli
