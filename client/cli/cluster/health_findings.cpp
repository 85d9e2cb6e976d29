#include "client/cli/cluster/health_findings.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "client/print/advice.hpp"
#include "client/print/rows.hpp"
#include "common/base/print.hpp"
#include "common/wire/doubt.hpp"
#include "common/wire/key_messages.hpp"
#include "common/wire/standstill.hpp"

namespace gavel::cli {
namespace {

/// Auctions of which members can be had, the directory of which all nodes are, and what its voters serve besides.
std::size_t members_possible(const Sight& sight, const GroupView& group) {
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

std::string counted(std::size_t n, const std::string& one) {
  return std::to_string(n) + " " + one + (n == 1 ? "" : "s");
}

std::string log_entries(std::uint64_t n) { return std::to_string(n) + (n == 1 ? " log entry" : " log entries"); }

/// For a member that answers clients, and that its group does not reach. While some node's data are in doubt, who is
/// started again may have to wait as well.
std::string what_helps(const Sight& sight, const MemberView& member) {
  const bool doubt = std::ranges::any_of(sight.nodes, [](const NodeAnswer& one) {
    return one.report && std::ranges::any_of(one.report->alarms, wire::tells_of_doubt);
  });
  return "; check its network" + (doubt ? "" : ", and restart " + member.name + " if the problem persists");
}

/// Returns advice for a node that the directory has marked down or lost.
std::string advice_for_absent(const NodeAnswer& one) {
  if (one.report) return "; if this persists, check the network between it and the leader of the directory group";
  if (one.node.life != directory::Life::lost) return "; start the node, or check its network if it is running";
  return "; start the node, or if it is permanently gone, run: gavel cluster remove " + hex(one.node.uid.value);
}

/// Tells whether `group.heard` includes this voter.
bool counts_for_quorum(const GroupView& group, const MemberView& voter) {
  if (group.word == nullptr) return voter.own != nullptr || voter.is_leader;
  const auto entry = std::ranges::find(group.word->members, voter.uid, &wire::MemberStatus::uid);
  return entry != group.word->members.end() && entry->heard;
}

/// Names the replicas that would restore the quorum, e.g. "start n3 or n4".
std::string advice_for_quorum(const GroupView& group) {
  std::vector<std::string> absent;
  std::size_t running = 0;
  for (const MemberView& member : group.members) {
    if (!member.is_voter || counts_for_quorum(group, member)) continue;
    absent.push_back(member.name);
    if (member.own != nullptr) ++running;
  }
  if (absent.empty()) return "start its nodes";
  const std::string verb = running == 0 ? "start " : running == absent.size() ? "reconnect " : "start or reconnect ";
  const std::size_t needed = group.majority() - group.heard;
  if (needed == 1 && absent.size() <= 2) return verb + joined(absent, " or ");
  return verb + (needed < absent.size() ? std::to_string(needed) + " of " : "") + joined(absent);
}

class Search {
 public:
  Search(const Sight& sight, const std::vector<GroupView>& groups, std::uint64_t most_lag)
      : sight_(sight), groups_(groups), most_lag_(most_lag) {}

  void look_at(const NodeAnswer& one);
  void look_at(const GroupView& group);
  void look_at_count(std::size_t expected);
  void look_at_links();
  void look_at_versions();
  void look_at_keys();
  std::vector<Finding> take();

 private:
  void add(Health health, const std::string& kind, const std::string& node, const std::string& group,
           const std::string& what) {
    found_.push_back({health, kind, node, group, what});
  }
  void look_at_member(const GroupView& group, const MemberView& member);
  std::string seats_of(Uid node) const;
  /// Which of two nodes with one name is meant, as after a rejoin; else empty.
  std::string told_from_namesake(const directory::NodeRecord& node) const;
  /// What this alarm says is a finding of the group.
  bool repeats_a_standstill(const std::string& alarm) const;

  const Sight& sight_;
  const std::vector<GroupView>& groups_;
  /// Said once of the node, and not again in each of its groups.
  std::set<Uid> gone_;
  std::uint64_t most_lag_;
  std::vector<Finding> found_;
};

std::string Search::seats_of(Uid node) const {
  std::vector<std::string> titles;
  for (const GroupView& group : groups_)
    if (!group.ended && group.config.is_member(node)) titles.push_back(group.title);
  return titles.empty() ? "" : " (member of " + joined(titles) + ")";
}

std::string Search::told_from_namesake(const directory::NodeRecord& node) const {
  const bool shares = std::ranges::any_of(sight_.nodes, [&](const NodeAnswer& other) {
    return other.node.uid != node.uid && other.node.name == node.name && other.report;
  });
  return shares && node.uid ? "; its ID is " + print(node.uid) + ", and a running node has the same name" : "";
}

void Search::look_at(const NodeAnswer& one) {
  const auto& node = one.node;
  const std::string name = node.name.empty() ? node.endpoints.client : node.name;
  const bool up = node.life == directory::Life::up;
  const std::string seats = seats_of(node.uid) + told_from_namesake(node);
  if (!one.report) gone_.insert(node.uid);
  if (!up)
    add(Health::degraded, "node", name, "",
        (one.report ? "responds to clients, but is marked " : "is ") + std::string(directory::words_for(node.life)) +
            (node.down_since == WallTime{} ? "" : ", last seen " + moment(node.down_since)) + seats +
            advice_for_absent(one));
  else if (!one.report)
    add(Health::degraded, "silent", name, "",
        "does not respond" + seats + "; check that the node is running and that this machine can reach it");
  if (up && node.uid && node.slots == 0)
    add(Health::degraded, "node", name, "",
        "cannot host replicas because its disk has failed; free or repair the disk, then restart the node");
  if (node.draining)
    add(Health::degraded, "draining", name, "",
        "is draining and accepts no new replicas; to return it to service, run: gavel cluster undrain " + name);
  if (!one.report) return;
  for (const std::string& alarm : one.report->alarms)
    if (!repeats_a_standstill(alarm)) add(Health::degraded, "alarm", name, "", alarm);
}

bool Search::repeats_a_standstill(const std::string& alarm) const {
  return std::any_of(groups_.begin(), groups_.end(), [&](const GroupView& group) {
    return group.stands_still && wire::tells_of_standstill(alarm, group.title);
  });
}

void Search::look_at_member(const GroupView& group, const MemberView& member) {
  if (gone_.contains(member.uid)) return;
  if (!member.suspicion.empty())
    add(Health::degraded, "suspect", member.name, group.title,
        "responds to clients, but its group receives no heartbeats from it" + what_helps(sight_, member));
  else if (!member.deafness.empty())
    add(Health::degraded, "deaf", member.name, group.title, member.deafness + what_helps(sight_, member));
  else if (member.lag && *member.lag > most_lag_)
    add(Health::degraded, "lag", member.name, group.title,
        "is " + log_entries(*member.lag) + " behind the leader; if the lag grows, check its disk and its network");
  else if (member.durable_lag && *member.durable_lag > most_lag_)
    add(Health::degraded, "lag", member.name, group.title,
        "has not written the last " + log_entries(*member.durable_lag) + " to disk; if the lag grows, check its disk");
}

void Search::look_at(const GroupView& group) {
  if (group.ended) return;
  if (!group.leader)
    add(Health::broken, "no_leader", "", group.title,
        group.has_majority() ? "has no leader, so requests wait for an election; if this persists, check the network "
                               "between its members and read their logs"
                             : "has no leader, and cannot elect one without a quorum");
  if (!group.has_majority())
    add(Health::broken, "no_majority", "", group.title,
        "has no quorum: " + std::to_string(group.heard) + " of " + counted(group.config.voters.size(), "replica") +
            (group.heard == 1 ? " is" : " are") + " up; " + advice_for_quorum(group));
  if (group.stands_still && group.leader && group.has_majority())
    add(Health::broken, "stalled", "", group.title,
        "is stalled: its leader, " + leader_of(group) +
            ", commits no requests; check the disks of its members and the network between them");
  for (const MemberView& member : group.members)
    if (member.is_voter) look_at_member(group, member);
  for (const std::string& step : group.healing)
    if (step != kNoLeaderStep) add(Health::degraded, "healing", "", group.title, step);
  const std::size_t possible = members_possible(sight_, group);
  if (group.leader && group.healing.empty() && group.config.voters.size() < possible)
    add(Health::degraded, "smaller", "", group.title,
        "has " + counted(group.config.voters.size(), "replica") + ", but the cluster has capacity for " +
            std::to_string(possible) + "; if no replica is added soon, read the log of its leader, " +
            leader_of(group));
}

void Search::look_at_count(std::size_t expected) {
  if (sight_.nodes.size() >= expected) return;
  add(Health::degraded, "too_few", "", "",
      "the cluster has " + counted(sight_.nodes.size(), "node") + " of the " + std::to_string(expected) +
          " expected; start the missing nodes, or read their logs to see why they do not join");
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
        add(Health::degraded, "cut", one.node.name, "",
            "receives no heartbeats from " + other.node.name +
                "; repair the network between them before you stop any node");
  }
}

void Search::look_at_versions() {
  std::map<std::string, std::vector<std::string>> versions;
  std::map<Level, std::vector<std::string>> levels;
  for (const NodeAnswer& one : sight_.nodes) {
    if (!one.report) continue;
    versions[one.report->version].push_back(one.node.name);
    levels[one.report->level].push_back(one.node.name);
  }
  if (versions.size() < 2) return;
  std::vector<std::string> parts;
  for (const auto& [version, names] : versions) parts.push_back(version + " on " + joined(names));
  std::string what = "the nodes run different versions: " + joined(parts, "; ");
  what += levels.size() > 1 ? "; upgrade " + joined(levels.begin()->second) +
                                  " to enable the new features (until then, you can roll back any node)"
                            : "; upgrade the nodes that run an older version";
  add(Health::degraded, "versions", "", "", std::move(what));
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
    add(Health::healthy, "no_key", "", "",
        "no cluster key is required on " + joined(open) +
            ", so anyone on the network can read the traffic, bid as any user and administer the cluster; generate a "
            "key with `gavel cluster keygen cluster.key`, then restart each node with --key cluster.key (on a running "
            "cluster, add --key-optional for the first round of restarts)");
}

std::vector<Finding> Search::take() {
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

std::size_t without_leader(const std::vector<GroupView>& groups) {
  return static_cast<std::size_t>(std::count_if(groups.begin(), groups.end(),
                                                [](const GroupView& group) { return !group.ended && !group.leader; }));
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
                                 std::size_t nodes_expected) {
  if (!sight.any_answer()) return {{Health::broken, "no_answer", "", "", kNobodyAnswers}};
  Search search(sight, groups, most_lag);
  for (const NodeAnswer& one : sight.nodes) search.look_at(one);
  for (const GroupView& group : groups) search.look_at(group);
  search.look_at_count(nodes_expected);
  search.look_at_links();
  search.look_at_versions();
  search.look_at_keys();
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
  const std::size_t leaderless = without_leader(groups);
  const std::string nodes = up == sight.nodes.size()
                                ? counted(up, "node")
                                : std::to_string(up) + " of " + counted(sight.nodes.size(), "node");
  const std::string led = leaderless == 0 ? "" : ", " + std::to_string(leaderless) + " without a leader";
  const std::size_t stalled = led_in_vain(groups);
  const std::string still = stalled == 0 ? "" : ", " + std::to_string(stalled) + " stalled";
  const Health worst = worst_of(findings);
  const auto troubles =
      std::ranges::count_if(findings, [](const Finding& one) { return one.health != Health::healthy; });
  return nodes + " up, " + counted(there, "group") + led + still + ", " +
         (worst == Health::healthy ? "all healthy"
                                   : word_for(worst) + ": " + counted(static_cast<std::size_t>(troubles), "finding"));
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
          {"groups_led", there - without_leader(groups)},
          {"groups_stalled", led_in_vain(groups)},
          {"versions", std::move(versions)},
          {"findings", findings.size()}};
}

Finding no_sight(const ClusterError& why) {
  return {Health::broken, "no_answer", "", "", silence_for(why) + ": " + with_advice(why)};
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
                            {"what", finding.what}});
  return section;
}

}  // namespace gavel::cli
