#include "client/health/health_findings.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "client/health/health_clocks.hpp"
#include "client/health/health_leader.hpp"
#include "client/health/health_quorum.hpp"
#include "client/house/files/store_findings.hpp"
#include "client/print/advice.hpp"
#include "client/print/rows.hpp"
#include "client/remote/placement.hpp"
#include "common/base/print.hpp"
#include "common/base/quick_build.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/doubt.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/key_messages.hpp"
#include "common/wire/machine_findings.hpp"
#include "common/wire/standstill.hpp"

namespace gavel::cli {
namespace {

namespace finding = wire::finding;

/// Auctions of which members can be had, the directory of which all nodes are, and what its voters serve besides.
std::size_t members_possible(const Sight& sight, const GroupView& group) {
  // With failure domains or a chosen number, only the metadata group knows how many replicas are right.
  const bool labelled = !sight.placement.domains.empty();
  if (group.has_voters_of_directory() && labelled) return sight.placement.voters.size();
  if (labelled || sight.placement.replicas_of(group.title) != 0) {
    if (group.sale != nullptr) return group.sale->members.size();
    if (group.auction != nullptr) return group.auction->members.size();
  }
  std::size_t count = 0;
  for (const NodeAnswer& one : sight.nodes) {
    const bool belongs = group.config.is_voter(one.node.uid);
    const bool free = group.has_voters_of_directory() || group.sale != nullptr || one.node.used < one.node.slots;
    if (one.node.is_fit() && (belongs || free)) ++count;
  }
  return std::min(count, group.has_voters_of_directory() ? directory::kMaxVoters : directory::kMaxMembers);
}

std::string leader_of(const GroupView& group) {
  for (const MemberView& member : group.members)
    if (member.is_leader) return member.name;
  return "a node outside the group";
}

std::string log_entries(std::uint64_t n) { return std::to_string(n) + (n == 1 ? " log entry" : " log entries"); }

bool has_alarm(const NodeAnswer& one, std::string_view code) {
  return one.report &&
         std::ranges::find(one.report->coded_alarms, code, &wire::Alarm::code) != one.report->coded_alarms.end();
}

bool has_slow_disk(const Sight& sight, Uid uid) {
  return std::ranges::any_of(
      sight.nodes, [uid](const NodeAnswer& one) { return one.node.uid == uid && has_alarm(one, finding::kDiskSlow); });
}

/// Points to the slow disks of the group's voters. Returns `otherwise` if there are none.
std::string slow_disks_or(const Sight& sight, const GroupView& group, const std::string& otherwise) {
  std::vector<std::string> names;
  for (const MemberView& member : group.members)
    if (member.is_voter && has_slow_disk(sight, member.uid)) names.push_back(member.name);
  if (names.empty()) return otherwise;
  return names.size() == 1 ? "check the disk of " + names.front() + ", which is slow"
                           : "check the disks of " + joined(names) + ", which are slow";
}

/// For a member that answers clients, and that its group does not reach. While some node's data are in doubt, who is
/// started again may have to wait as well.
std::string what_helps(const Sight& sight, const MemberView& member) {
  if (has_slow_disk(sight, member.uid)) return "; check its disk, which is slow";
  const bool doubt = std::ranges::any_of(sight.nodes, [](const NodeAnswer& one) {
    return one.report && std::ranges::any_of(one.report->alarms, wire::tells_of_doubt);
  });
  return "; check its network" + (doubt ? "" : ", and restart " + member.name + " if the problem persists");
}

/// Nodes before feature level 3 send no codes.
std::vector<wire::Alarm> alarms_of(const wire::StatusReport& report) {
  if (!report.coded_alarms.empty()) return report.coded_alarms;
  std::vector<wire::Alarm> alarms;
  for (const std::string& text : report.alarms) alarms.push_back({finding::kAlarm, text});
  return alarms;
}

std::string without_scheme(const std::string& endpoint) { return endpoint.substr(endpoint.rfind('/') + 1); }

bool is_on_loopback(const std::string& endpoint) {
  const auto address = bus::parse_endpoint(endpoint);
  return address && bus::is_loopback(address->host);
}

/// For a node that responded only at another address than its own. Other machines cannot use a loopback address.
std::string advice_for_address(const NodeAnswer& one) {
  if (is_on_loopback(one.reached_at) && !is_on_loopback(one.node.endpoints.client))
    return "if you connect through a tunnel or a forwarded port, run this command in the cluster's network instead. "
           "Otherwise, restart the node with --advertise and an address that they can all reach";
  return "restart it with --advertise " + without_scheme(one.reached_at) +
         ", or another address that they can all reach";
}

/// Null unless the group is an auction or a sale.
const std::vector<Uid>* assigned_nodes(const GroupView& group) {
  return group.sale ? &group.sale->members : group.auction ? &group.auction->members : nullptr;
}

/// Some voters do not accept this client's key, so their silence says nothing, and no test read has failed.
bool is_hidden_by_key(const Sight& sight, const GroupView& group) {
  const auto lacks_key = [&](const NodeAnswer& one) { return one.lacks_key && group.config.is_voter(one.node.uid); };
  const auto is_leaderless = [](const MemberView& member) { return member.own != nullptr && !member.own->leader; };
  return !group.stands_still && std::ranges::any_of(sight.nodes, lacks_key) &&
         std::ranges::none_of(group.members, is_leaderless);
}

/// Whether the finding shows that a node is not up, or that a group lacks its leader or a current replica.
bool concerns_replication(const Finding& one) {
  using namespace finding;
  // clang-format off
  static constexpr auto kCodes = std::to_array<std::string_view>({
      kNoLeader, kNoQuorum, kQuorumLost, kReplicasLost, kStalled, kReplicaLag, kReplicaMoving, kNoSpareNode,
      kTooFewReplicas, kTooFewNodes, kNodeRemoved, kVersionTooOld, kRestartWaiting, kAlarm, kDiskStalled, kDiskFailed,
      kDataDirectoryMissing, kReplicaCorrupt, kReplicaDiverged, kStaleData, kHistoryConflict, kDuplicateNode,
      kIsolated, kAddressUnreachable, kHeartbeatsMissing, kClockUnconfirmed});
  // clang-format on
  return one.kind == "node" || one.kind == "silent" || std::ranges::contains(kCodes, one.code);
}

class Search {
 public:
  Search(const Sight& sight, const std::vector<GroupView>& groups, std::uint64_t most_lag, bool upgrading)
      : sight_(sight),
        groups_(groups),
        most_lag_(most_lag),
        upgrading_(upgrading),
        clocks_(clock_agreement(sight, groups.front())) {}

  void look_at(const NodeAnswer& one);
  void look_at(const GroupView& group);
  void look_at_data_directories();
  void look_at_count(std::size_t expected);
  void look_at_names();
  void look_at_links();
  void look_at_versions();
  void look_at_keys();
  void look_at_clocks();
  void look_at_domains();
  void look_at_file_store();
  std::vector<Finding> take();

 private:
  void add(Health health, const std::string& kind, const std::string& code, const std::string& node,
           const std::string& group, const std::string& what) {
    found_.push_back({health, kind, node, group, what, code});
  }
  void look_at_absent(const NodeAnswer& one, const std::string& name);
  /// What to do about a node that will not return.
  std::string advice_for_lost(const directory::NodeRecord& node) const;
  /// The same for the old ID of a node that runs under a new one, so that no further node is needed.
  std::string advice_for_old_id(const directory::NodeRecord& node) const;
  /// The groups that must regain their quorum before the node can be removed.
  std::vector<std::string> groups_blocking_removal(Uid node) const;
  /// Returns the running node with the same name and another ID, or null.
  const NodeAnswer* namesake_of(const directory::NodeRecord& node) const;
  /// Whether the cluster would accept a node whose program supports only this feature level.
  bool allows_rollback_to(Level level) const;
  void look_at_healing(const GroupView& group);
  void look_at_member(const GroupView& group, const MemberView& member);
  std::string seats_of(Uid node) const;
  /// Which of two nodes with one name is meant, as after a rejoin; else empty.
  std::string told_from_namesake(const directory::NodeRecord& node) const;
  /// Another finding describes the same problem, and has better advice.
  bool is_superseded(const NodeAnswer& one, const wire::Alarm& alarm) const;

  const Sight& sight_;
  const std::vector<GroupView>& groups_;
  /// Any other node is reported once, and not again in each of its groups.
  std::set<Uid> responding_;
  std::uint64_t most_lag_;
  bool upgrading_;
  std::optional<ClockAgreement> clocks_;
  std::vector<Finding> found_;
};

std::string Search::seats_of(Uid node) const {
  std::vector<std::string> titles;
  for (const GroupView& group : groups_)
    if (!group.ended && group.config.is_member(node)) titles.push_back(group.title);
  return titles.empty() ? "" : " (member of " + joined(titles) + ")";
}

const NodeAnswer* Search::namesake_of(const directory::NodeRecord& node) const {
  if (!node.uid || node.name.empty()) return nullptr;
  for (const auto* list : {&sight_.nodes, &sight_.joining})
    for (const NodeAnswer& other : *list)
      if (other.report && other.node.uid != node.uid && other.node.name == node.name) return &other;
  return nullptr;
}

std::string Search::told_from_namesake(const directory::NodeRecord& node) const {
  return namesake_of(node) ? "; its ID is " + print(node.uid) + ", and a running node has the same name" : "";
}

std::vector<std::string> Search::groups_blocking_removal(Uid node) const {
  // Removing a node needs a quorum, and gives none back.
  std::vector<std::string> titles;
  for (const GroupView& group : groups_)
    if (!group.ended && !group.has_majority() && (group.id == kDirectoryGroup || group.config.is_voter(node)))
      titles.push_back(group.title);
  return titles;
}

std::string Search::advice_for_old_id(const directory::NodeRecord& node) const {
  if (const auto titles = groups_blocking_removal(node.uid); !titles.empty())
    return "See the advice for " + joined(titles);
  // The command requires --shrink if no other node can take over one of the replicas.
  const bool shrinks = std::ranges::any_of(groups_, [&](const GroupView& group) {
    const auto* members = assigned_nodes(group);
    if (group.ended || members == nullptr || std::ranges::count(*members, node.uid) == 0) return false;
    return node.life == directory::Life::lost || std::ranges::none_of(sight_.nodes, [&](const NodeAnswer& other) {
             return other.node.is_fit() && std::ranges::count(*members, other.node.uid) == 0 &&
                    (group.sale != nullptr || other.node.used < other.node.slots);
           });
  });
  return std::string(node.life == directory::Life::up ? "Once its old ID is marked down, remove it"
                                                      : "Remove its old ID") +
         " with: gavel cluster remove " + hex(node.uid.value) + (shrinks ? " --shrink" : "");
}

std::string Search::advice_for_lost(const directory::NodeRecord& node) const {
  if (const auto titles = groups_blocking_removal(node.uid); !titles.empty())
    return "see the advice for " + joined(titles);
  const std::string command = "gavel cluster remove " + hex(node.uid.value);
  // The command refuses to shrink a group unless it is told to.
  const bool still_assigned = std::ranges::any_of(groups_, [&](const GroupView& group) {
    const auto* members = assigned_nodes(group);
    return !group.ended && members != nullptr && std::ranges::count(*members, node.uid) > 0;
  });
  if (!still_assigned || node.life != directory::Life::lost) return "run: " + command;
  return "add a node to take over its replicas. To continue with fewer replicas, run: " + command + " --shrink";
}

void Search::look_at_absent(const NodeAnswer& one, const std::string& name) {
  const auto& node = one.node;
  const bool up = node.life == directory::Life::up;
  const std::string seats = seats_of(node.uid) + told_from_namesake(node);
  const std::string state = "is " + std::string(directory::words_for(node.life)) +
                            (node.down_since == WallTime{} ? "" : ", last seen " + moment(node.down_since));
  const std::string what = (up ? "does not respond" : state) + seats;
  const auto report = [&](const char* code, const std::string& text) {
    add(Health::degraded, up ? "silent" : "node", code, name, "", text);
  };
  const NodeAnswer* successor = successor_of(sight_, node.uid);
  if (one.report)
    report(finding::kHeartbeatsMissing, "responds to clients, but is marked " +
                                            what.substr(std::string_view("is ").size()) +
                                            "; if this persists, check the network between it and the metadata leader");
  else if (successor != nullptr && is_foreign(sight_, *successor))
    report(finding::kForeignCluster,
           what +
               "; its machine now runs a different cluster, as after a restore, and can accept its own bids. If this "
               "cluster still works, it has the newer bids: stop that machine, move its data aside, and replace it");
  else if (successor != nullptr)
    report(finding::kNodeReplaced, what + "; a node without its data has taken its place. " + advice_for_old_id(node));
  else if (one.lacks_key)
    report(finding::kKeyMismatch,
           "is running, but does not accept the key that this command uses. During a key rotation, restart it with the "
           "new key, or check the cluster with the former key");
  else if (one.hung)
    report(finding::kNodeHung,
           what +
               "; it accepts connections, so its process is running but blocked or paused. Check whether its disk "
               "is frozen, and read its log");
  else if (const auto* namesake = namesake_of(node))
    report(finding::kNodeDown, what + "; unless two machines share that name, " + name +
                                   (is_joining(*namesake) ? " has restarted" : " has rejoined") + " with a new ID. " +
                                   advice_for_old_id(node));
  else if (up)
    report(finding::kNodeDown, what + "; check that the node is running and that this machine can reach it");
  else if (node.life != directory::Life::lost)
    report(finding::kNodeDown, what + "; start the node, or check its network if it is running");
  else
    report(finding::kNodeDown, what + "; start the node, or if it is permanently gone, " + advice_for_lost(node));
}

void Search::look_at(const NodeAnswer& one) {
  const auto& node = one.node;
  const std::string name = node.name.empty() ? node.endpoints.client : node.name;
  const bool up = node.life == directory::Life::up;
  if (one.report) responding_.insert(node.uid);
  if (!up || !one.report) look_at_absent(one, name);
  // Without the metadata group there are no records, and `slots` is unknown.
  if (up && !node.version.empty() && node.slots == 0 && !has_alarm(one, finding::kDataDirectoryMissing))
    add(Health::degraded, "node", finding::kDiskFailed, name, "",
        "cannot host replicas because its disk has failed; free or repair the disk, and restart the node if it does "
        "not resume");
  if (node.draining)
    add(Health::degraded, "draining", finding::kDraining, name, "",
        "is draining and accepts no new replicas; to return it to service, run: gavel cluster undrain " + name);
  if (!one.report) return;
  if (!one.reached_at.empty())
    add(Health::degraded, "silent", finding::kAddressUnreachable, name, "",
        "responds at " + without_scheme(one.reached_at) + ", but not at " + without_scheme(node.endpoints.client) +
            ", the address that it gives to clients and other nodes; " + advice_for_address(one));
  for (const wire::Alarm& alarm : alarms_of(*one.report))
    if (!is_superseded(one, alarm))
      add(alarm.notice ? Health::healthy : Health::degraded, "alarm", alarm.code, name, alarm.group, alarm.text);
}

bool Search::is_superseded(const NodeAnswer& one, const wire::Alarm& alarm) const {
  if (alarm.code == finding::kKeyMismatch && alarm.notice)  // Every node sees the other team.
    return std::ranges::any_of(
        found_, [&](const Finding& other) { return other.code == alarm.code && other.health == Health::healthy; });
  if (alarm.code == finding::kClockOffset)
    return clocks_ && clocks_->differs_from_cluster() && std::ranges::count(clocks_->nodes, one.node.uid) > 0;
  if (alarm.code == finding::kRestartWaiting)
    return !groups_.front().has_majority() && diagnose_quorum(sight_, groups_.front()).code != finding::kNoQuorum;
  return std::any_of(groups_.begin(), groups_.end(), [&](const GroupView& group) {
    return group.stands_still && wire::tells_of_standstill(alarm.text, group.title);
  });
}

void Search::look_at_clocks() {
  if (!clocks_ || !clocks_->differs_from_cluster()) return;
  add(Health::degraded, "alarm", finding::kClusterTimeOffset, "", "",
      clocks_->describe() + ", so lots close that much " + (clocks_->offset > Duration{} ? "later" : "earlier") +
          " than announced. If that system time is right, run: gavel cluster sync-time");
}

void Search::look_at_member(const GroupView& group, const MemberView& member) {
  if (!responding_.contains(member.uid)) return;
  if (!member.suspicion.empty())
    add(Health::degraded, "suspect", finding::kHeartbeatsMissing, member.name, group.title,
        "responds to clients, but its group receives no heartbeats from it" + what_helps(sight_, member));
  else if (!member.deafness.empty())
    add(Health::degraded, "deaf", finding::kHeartbeatsMissing, member.name, group.title,
        member.deafness + what_helps(sight_, member));
  else if (member.lag && *member.lag > most_lag_)
    add(Health::degraded, "lag", finding::kReplicaLag, member.name, group.title,
        "is " + log_entries(*member.lag) + " behind the leader; if the lag grows, check its disk and its network");
  else if (member.durable_lag && *member.durable_lag > most_lag_)
    add(Health::degraded, "lag", finding::kReplicaLag, member.name, group.title,
        "has not written the last " + log_entries(*member.durable_lag) + " to disk; if the lag grows, check its disk");
}

void Search::look_at_healing(const GroupView& group) {
  const auto* members = assigned_nodes(group);
  if (members == nullptr) return;
  // Names can be ambiguous, so the steps are matched to nodes by position. healing() lists one step for each member
  // that needs a replacement, and then one for each member that is not a voter yet. A removed node is null.
  std::vector<const NodeAnswer*> subjects;
  std::vector<const NodeAnswer*> targets;
  for (const Uid uid : *members) {
    const auto at = std::ranges::find_if(sight_.nodes, [&](const NodeAnswer& one) { return one.node.uid == uid; });
    const NodeAnswer* one = at == sight_.nodes.end() ? nullptr : &*at;
    if (one == nullptr || one->node.life == directory::Life::lost || one->node.draining) subjects.push_back(one);
    if (group.word != nullptr && !group.word->config.is_voter(uid)) targets.push_back(one);
  }
  subjects.insert(subjects.end(), targets.begin(), targets.end());
  for (std::size_t i = 0; i < group.healing.size(); ++i) {
    const std::string& step = group.healing[i];
    if (step == kNoLeaderStep) continue;
    const NodeAnswer* one = i < subjects.size() ? subjects[i] : nullptr;
    const bool gone = one != nullptr && !one->report && one->node.life != directory::Life::up;
    if (!step.starts_with(kNoSpareNodeStep)) {
      if (!gone) add(Health::degraded, "healing", finding::kReplicaMoving, "", group.title, step);
      continue;
    }
    const NodeAnswer* successor = gone ? successor_of(sight_, one->node.uid) : nullptr;
    const bool rejoined = successor != nullptr ? !is_foreign(sight_, *successor) : gone && namesake_of(one->node);
    add(Health::degraded, "healing", finding::kNoSpareNode, "", group.title,
        rejoined ? "is still assigned to " + one->node.name + ", which now runs with a new ID. " +
                       advice_for_old_id(one->node)
                 : step);
  }
}

void Search::look_at(const GroupView& group) {
  if (group.ended || is_hidden_by_key(sight_, group)) return;
  if (!group.has_majority()) {
    const auto [code, what] = diagnose_quorum(sight_, group);
    if (!group.leader)
      add(Health::broken, "no_leader", code, "", group.title, "has no leader, and cannot elect one without a quorum");
    add(Health::broken, "no_majority", code, "", group.title, what);
  } else if (!group.leader) {
    add(Health::broken, "no_leader", finding::kNoLeader, "", group.title,
        "has no leader, so requests wait for an election; if this persists, " +
            slow_disks_or(sight_, group, "check the network between its members and read their logs"));
  }
  if (group.stands_still && group.leader && group.has_majority())
    add(Health::broken, "stalled", finding::kStalled, "", group.title,
        "is stalled: its leader, " + leader_of(group) + ", commits no requests; " +
            slow_disks_or(sight_, group, "check the disks of its members and the network between them"));
  for (const MemberView& member : group.members)
    if (member.is_voter) look_at_member(group, member);
  if (!group.has_majority()) return;  // No replica can move, so adding a node would not help.
  if (auto slow = slow_leader_of(sight_, group)) found_.push_back(*std::move(slow));
  look_at_healing(group);
  const std::size_t possible = members_possible(sight_, group);
  if (group.leader && group.healing.empty() && group.config.voters.size() < possible)
    add(Health::degraded, "smaller", finding::kTooFewReplicas, "", group.title,
        "has " + plural(group.config.voters.size(), "replica") + ", but the cluster has capacity for " +
            std::to_string(possible) + "; if no replica is added soon, read the log of its leader, " +
            leader_of(group));
  const std::size_t chosen = group.sale || group.auction ? sight_.placement.replicas_of(group.title) : 0;
  // The group has every replica that the nodes allow, so an upgrade has nothing to wait for.
  if (group.leader && group.healing.empty() && possible < chosen)
    add(upgrading_ ? Health::healthy : Health::degraded, "smaller", finding::kTooFewReplicas, "", group.title,
        "has " + std::to_string(possible) + " of the " + std::to_string(chosen) +
            " replicas that were chosen; add nodes, evenly across any failure domains, or choose a lower number");
}

void Search::look_at_domains() {
  std::vector<directory::NodeRecord> records;
  for (const NodeAnswer& one : sight_.nodes) records.push_back(one.node);
  for (const std::string& name : unlabelled_nodes(sight_.placement, records))
    add(Health::degraded, "alarm", finding::kNoFailureDomain, name, "",
        "has no failure domain, so Gavel assumes that it fails independently; restart it with --failure-domain NAME");
  for (const GroupView& group : groups_) {
    if (group.ended || !group.has_majority()) continue;
    if (const auto risk = domain_risk(sight_.placement, records, group.config.voters))
      add(Health::degraded, "alarm", finding::kDomainRisk, "", group.title, risk->what + ": " + risk->why);
  }
}

void Search::look_at_file_store() {
  if (const auto what = store_unreadable(sight_.nodes))
    add(Health::degraded, "alarm", finding::kFileStoreUnreadable, "", "", *what);
  if (const auto what = store_on_one_machine(sight_.nodes))
    add(Health::degraded, "alarm", finding::kFileStoreLocal, "", "", *what);
}

void Search::look_at_data_directories() {
  std::vector<std::string> names;
  std::size_t running = 0;
  for (const NodeAnswer& one : sight_.nodes) {
    if (one.report) ++running;
    if (has_alarm(one, finding::kDataDirectoryMissing)) names.push_back(one.node.name);
  }
  if (names.empty() || 2 * names.size() < running) return;
  add(Health::broken, "alarm", finding::kDataDirectoryMissing, "", "",
      "do not restart " + joined(names) +
          " yet, even if other findings advise it: half or more of the running nodes have lost their data directories, "
          "so the only copy of the data may be in memory. First run: gavel cluster backup --to rescue.gavel");
}

void Search::look_at_count(std::size_t expected) {
  if (sight_.nodes.size() >= expected) return;
  add(Health::degraded, "too_few", finding::kTooFewNodes, "", "",
      "the cluster has " + plural(sight_.nodes.size(), "node") + " of the " + std::to_string(expected) +
          " expected; start the missing nodes, or read their logs to see why they do not join");
}

/// A stopped node may be the former ID of its namesake, so look_at_absent() reports that case.
void Search::look_at_names() {
  std::map<std::string, std::map<Uid, std::string>> addresses;
  for (const NodeAnswer& one : sight_.nodes)
    if (one.report) addresses[one.node.name][one.node.uid] = without_scheme(one.node.endpoints.client);
  for (const auto& [name, nodes] : addresses) {
    if (nodes.size() < 2) continue;
    std::vector<std::string> places;
    for (const auto& [uid, address] : nodes) places.push_back(print(uid) + " at " + address);
    add(Health::degraded, "alarm", finding::kDuplicateName, name, "",
        plural(nodes.size(), "running node") + " have this name (" + joined(places) +
            "), so commands and messages cannot tell them apart; restart all but one with a different --name");
  }
}

/// Between followers: all is served while the leader reaches both, and nothing may be once it stops.
void Search::look_at_links() {
  const auto* leader = leaders_word(sight_.nodes, kDirectoryGroup);
  const auto hears = [](const wire::GroupStatus& word, Uid uid) {
    const auto member = std::ranges::find(word.members, uid, &wire::MemberStatus::uid);
    return member == word.members.end() || member->heard;
  };
  for (const NodeAnswer& one : sight_.nodes) {
    const auto* word = serving(one, kDirectoryGroup);
    if (!leader || !word || word->leader != leader->leader || !leader->config.is_voter(one.node.uid)) continue;
    for (const NodeAnswer& other : sight_.nodes)
      if (other.report && leader->config.is_voter(other.node.uid) && hears(*leader, other.node.uid) &&
          !hears(*word, other.node.uid))
        add(Health::degraded, "cut", finding::kHeartbeatsMissing, one.node.name, "",
            "receives no heartbeats from " + other.node.name +
                "; repair the network between them before you stop any node");
  }
}

bool Search::allows_rollback_to(Level level) const {
  // Only the metadata leader is sure to know the level. It raises that as soon as all older nodes are lost.
  const wire::GroupStatus* metadata = groups_.front().word;
  return metadata != nullptr && metadata->level <= level &&
         std::ranges::any_of(sight_.nodes, [level](const NodeAnswer& one) {
           return one.report && one.report->level == level && one.node.life != directory::Life::lost;
         });
}

void Search::look_at_versions() {
  std::map<std::string, std::vector<std::string>> versions;
  std::map<Level, std::vector<std::string>> levels;
  for (const NodeAnswer& one : sight_.nodes) {
    if (!one.report) continue;
    const std::string& version = one.report->version;
    versions[version.substr(0, version.find(kQuickVersionSuffix))].push_back(one.node.name);
    levels[one.report->level].push_back(one.node.name);
  }
  if (versions.size() < 2) return;
  std::vector<std::string> parts;
  for (const auto& [version, names] : versions) parts.push_back(version + " on " + joined(names));
  std::string what = "the nodes run different versions: " + joined(parts, "; ");
  const auto& [oldest, outdated] = *levels.begin();
  if (levels.size() == 1)
    what += "; upgrade the nodes that run an older version";
  else if (allows_rollback_to(oldest))
    what += "; upgrade " + joined(outdated) + " to enable the new features (until then, you can roll back any node)";
  else
    what += "; upgrade " + joined(outdated) +
            ". Do not roll back any node, because the cluster may already refuse the older version";
  add(Health::degraded, "versions", finding::kMixedVersions, "", "", std::move(what));
}

/// A cluster may be meant to be open, and is no less healthy for it.
void Search::look_at_keys() {
  std::vector<std::string> open;
  for (const NodeAnswer& one : sight_.nodes) {
    if (!one.report) continue;
    for (const auto& counter : one.report->counters)
      if (counter.name == wire::kOpenCounter && counter.value != 0) open.push_back(one.node.name);
  }
  if (!open.empty())
    add(Health::healthy, "no_key", finding::kNoKey, "", "",
        "no cluster key is required on " + joined(open) +
            ", so anyone on the network can read the traffic, bid as any user and administer the cluster; generate a "
            "key with `gavel cluster keygen cluster.key`, then restart each node with --key cluster.key (on a running "
            "cluster, add --key-optional for the first round of restarts)");
}

std::vector<Finding> Search::take() {
  for (Finding& one : found_)
    if (upgrading_ && !concerns_replication(one)) one.health = Health::healthy;
  std::stable_sort(found_.begin(), found_.end(),
                   [](const Finding& a, const Finding& b) { return a.health > b.health; });
  return std::move(found_);
}

std::size_t nodes_up(const Sight& sight) {
  return static_cast<std::size_t>(std::count_if(sight.nodes.begin(), sight.nodes.end(),
                                                [](const NodeAnswer& one) { return one.report.has_value(); }));
}

std::size_t going_on(const std::vector<GroupView>& groups) {
  return static_cast<std::size_t>(
      std::count_if(groups.begin(), groups.end(), [](const GroupView& group) { return !group.ended; }));
}

std::size_t without_leader(const Sight& sight, const std::vector<GroupView>& groups) {
  return static_cast<std::size_t>(std::count_if(groups.begin(), groups.end(), [&](const GroupView& group) {
    return !group.ended && !group.leader && !is_hidden_by_key(sight, group);
  }));
}

std::size_t led_in_vain(const std::vector<GroupView>& groups) {
  return static_cast<std::size_t>(std::count_if(groups.begin(), groups.end(), [](const GroupView& group) {
    return !group.ended && group.leader && group.stands_still;
  }));
}

constexpr const char* kNobodyAnswers = "no node responds";

/// Nobody is there; or a node answers, that it is joining or wants a key.
std::string silence_for(const ClusterError& why) {
  const bool silent = why.help.remedy == Remedy::find_node || why.help.remedy == Remedy::wait_longer;
  return silent ? kNobodyAnswers : "no node can report the cluster's status";
}

}  // namespace

std::string word_for(Health health) {
  return health == Health::healthy ? "healthy" : health == Health::degraded ? "degraded" : "broken";
}

std::vector<Finding> findings_in(const Sight& sight, const std::vector<GroupView>& groups, std::uint64_t most_lag,
                                 std::size_t nodes_expected, bool upgrading) {
  if (!sight.any_answer()) return {{Health::broken, "no_answer", "", "", kNobodyAnswers, finding::kNoResponse}};
  Search search(sight, groups, most_lag, upgrading);
  search.look_at_data_directories();  // This finding must come first, because it overrides the advice of others.
  for (const NodeAnswer& one : sight.nodes) search.look_at(one);
  for (const GroupView& group : groups) search.look_at(group);
  search.look_at_count(nodes_expected);
  search.look_at_names();
  search.look_at_links();
  search.look_at_versions();
  search.look_at_keys();
  search.look_at_clocks();
  search.look_at_domains();
  search.look_at_file_store();
  return search.take();
}

Health worst_of(const std::vector<Finding>& findings) {
  Health worst = Health::healthy;
  for (const Finding& finding : findings) worst = std::max(worst, finding.health);
  return worst;
}

std::string summary_of(const Sight& sight, const std::vector<GroupView>& groups, const std::vector<Finding>& findings) {
  const std::size_t up = nodes_up(sight);
  if (up == 0) return kNobodyAnswers;
  const std::size_t there = going_on(groups);
  const std::size_t leaderless = without_leader(sight, groups);
  const std::string nodes =
      up == sight.nodes.size() ? plural(up, "node") : std::to_string(up) + " of " + plural(sight.nodes.size(), "node");
  const std::string led = leaderless == 0 ? "" : ", " + std::to_string(leaderless) + " without a leader";
  const std::size_t stalled = led_in_vain(groups);
  const std::string still = stalled == 0 ? "" : ", " + std::to_string(stalled) + " stalled";
  const Health worst = worst_of(findings);
  const auto troubles =
      std::ranges::count_if(findings, [](const Finding& one) { return one.health != Health::healthy; });
  // These leave the exit code at 0, but the operator must still act on them.
  const auto notices = static_cast<std::size_t>(
      std::ranges::count_if(findings, [](const Finding& one) { return wire::finding::is_for_production(one.code); }));
  const std::string healthy = notices == 0 ? "all healthy" : "healthy except for " + plural(notices, "finding");
  return nodes + " up, " + plural(there, "group") + led + still + ", " +
         (worst == Health::healthy ? healthy
                                   : word_for(worst) + ": " + plural(static_cast<std::size_t>(troubles), "finding"));
}

Row summary_row(const Sight& sight, const std::vector<GroupView>& groups, const std::vector<Finding>& findings) {
  Row versions = Row::array();
  for (const NodeAnswer& one : sight.nodes)
    if (one.report && std::find(versions.begin(), versions.end(), Row(one.report->version)) == versions.end())
      versions.push_back(one.report->version);
  const std::size_t there = going_on(groups);
  return {{"health", word_for(worst_of(findings))},
          {"summary", summary_of(sight, groups, findings)},
          {"nodes", sight.nodes.size()},
          {"nodes_up", nodes_up(sight)},
          {"groups", there},
          {"groups_led", there - without_leader(sight, groups)},
          {"groups_stalled", led_in_vain(groups)},
          {"versions", std::move(versions)},
          {"findings", findings.size()}};
}

Finding no_sight(const ClusterError& why) {
  return {Health::broken, "no_answer", "", "", silence_for(why) + ": " + with_advice(why), finding::kNoResponse};
}

Row summary_row(const ClusterError& why) {
  Row row = summary_row({}, {}, {no_sight(why)});
  row["summary"] = silence_for(why);
  return row;
}

Section findings_section(const std::vector<Finding>& findings) {
  Section section{"findings",
                  {{"health", "HEALTH"}, {"node", "NODE"}, {"group", "GROUP"}, {"what", "WHAT"}},
                  {},
                  "no problems found",
                  [](const Row& row, const std::string& key) {
                    if (key != "health") return Ink::plain;
                    return row["health"] == "broken" ? Ink::bad : Ink::warning;
                  }};
  for (const Finding& finding : findings)
    section.rows.push_back({{"health", word_for(finding.health)},
                            {"finding", finding.kind},
                            {"node", finding.node.empty() ? Row() : Row(finding.node)},
                            {"group", finding.group.empty() ? Row() : Row(finding.group)},
                            {"what", finding.what},
                            {"code", finding.code}});
  return section;
}

Section findings_table(std::vector<Finding> findings) {
  for (Finding& one : findings) one.what = wire::with_code(one.what, one.code);
  return findings_section(findings);
}

}  // namespace gavel::cli
