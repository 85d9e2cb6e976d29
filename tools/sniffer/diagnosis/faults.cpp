#include "tools/sniffer/diagnosis/faults.hpp"

#include <algorithm>
#include <map>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kRepeatedElections = 3;
using PeersByNode = std::map<std::string, NameSet, NaturalOrder>;

/// "n1", "n1 and n2", "n1, n2 and n3". A long list ends with "and 7 more".
std::string enumerated(const NameSet& names) {
  constexpr std::size_t kMostNamed = 6;
  std::vector<std::string> words(names.begin(), names.end());
  if (words.size() > kMostNamed) {
    words.resize(kMostNamed);
    words.back() = std::to_string(names.size() - kMostNamed + 1) + " more";
  }
  const std::string last = words.back();
  words.pop_back();
  return words.empty() ? last : cli::joined(words) + " and " + last;
}

std::string with_verb(const NameSet& names, const char* singular, const char* plural) {
  return enumerated(names) + " " + (names.size() == 1 ? singular : plural);
}

/// Covers the links with few pairs of sides, in which each node on the left has a link to each node on the right.
std::vector<std::pair<NameSet, NameSet>> sides_of(PeersByNode links) {
  std::vector<std::pair<NameSet, NameSet>> sides;
  while (!links.empty()) {
    const NameSet peers =
        std::ranges::max_element(links, {}, [](const auto& item) { return item.second.size(); })->second;
    NameSet nodes;
    for (const auto& [node, others] : links)
      if (others == peers) nodes.insert(node);
    for (const std::string& node : nodes) {
      links.erase(node);
      for (const std::string& peer : peers) links[peer].erase(node);
    }
    std::erase_if(links, [](const auto& item) { return item.second.empty(); });
    sides.emplace_back(nodes, peers);
  }
  return sides;
}

void add_silent_nodes(const ClusterState& state, std::vector<ClusterFault>& faults) {
  NameSet silent;
  NameSet hidden;
  for (const NodeState& node : state.nodes) {
    const auto receives = [&node](const NodeState& peer) { return peer.receives_from.contains(node.name); };
    if (node.silent) (std::ranges::any_of(state.nodes, receives) ? hidden : silent).insert(node.name);
  }
  if (!silent.empty())
    faults.push_back(
        {"silent_node", with_verb(silent, "is", "are") + " frozen, down or unreachable from here", silent});
  if (!hidden.empty())
    faults.push_back(
        {"unreachable_from_here", with_verb(hidden, "is", "are") + " running, but unreachable from here", hidden});
}

void add_cut_links(const ClusterState& state, std::vector<ClusterFault>& faults) {
  PeersByNode cut;
  PeersByNode one_way;
  for (const NodeState& receiver : state.nodes)
    for (const NodeState& sender : state.nodes) {
      if (sender.silent || !receiver.misses.contains(sender.name)) continue;
      if (sender.receives_from.contains(receiver.name)) {
        one_way[receiver.name].insert(sender.name);
      } else {
        cut[receiver.name].insert(sender.name);
        cut[sender.name].insert(receiver.name);
      }
    }
  for (const auto& [nodes, peers] : sides_of(cut))
    faults.push_back({"partition", enumerated(nodes) + " cannot reach " + enumerated(peers), nodes, peers});
  for (const auto& [nodes, peers] : sides_of(one_way))
    faults.push_back({"one_way_link",
                      "one-way link: " + with_verb(nodes, "does", "do") + " not receive from " + enumerated(peers) +
                          ", but " + with_verb(peers, "receives", "receive") + " from " + enumerated(nodes),
                      nodes, peers});
}

void add_lossy_nodes(const ClusterState& state, std::vector<ClusterFault>& faults) {
  for (const NodeState& node : state.nodes)
    if (node.loses_messages)
      faults.push_back({"message_loss", node.name + " is losing messages from other nodes", {node.name}});
}

void add_slow_replicas(const ClusterState& state, std::vector<ClusterFault>& faults) {
  struct Slowness {
    NameSet groups;
    Duration acks{};
    Duration commits{};
  };
  std::map<std::string, Slowness, NaturalOrder> nodes;
  for (const GroupState& group : state.groups)
    for (const ReplicaState& replica : group.replicas) {
      if (!replica.slow && !replica.late_commits) continue;
      Slowness& node = nodes[replica.node];
      node.groups.insert(group.name);
      if (replica.slow) node.acks = std::max(node.acks, replica.ack_delay.value_or(0us));
      node.commits = std::max(node.commits, replica.late_commits.value_or(0us));
    }
  for (const auto& [name, node] : nodes) {
    const std::string evidence = node.acks > 0us ? "it acknowledges after " + shown_delay(node.acks)
                                                 : "it commits at least " + shown_delay(node.commits) + " late";
    faults.push_back({"slow_replica",
                      cli::joined({name, "is slow:", evidence, "in", enumerated(node.groups)}, " "),
                      {name},
                      {},
                      node.groups});
  }
}

void add_group_faults(const ClusterState& state, std::vector<ClusterFault>& faults) {
  NameSet lost;
  NameSet out_of_sight;
  NameSet leaderless;
  NameSet unstable;
  NameSet stalled;
  std::size_t elections = 0;
  for (const GroupState& group : state.groups) {
    // A group that keeps its leader has a quorum, even if the sniffer's list of its voters is out of date.
    if (group.quorum == Quorum::lost && group.leader.empty()) lost.insert(group.name);
    if (group.quorum == Quorum::out_of_sight && group.leader.empty()) out_of_sight.insert(group.name);
    // No metadata group lists the voters of a library's group, so its quorum can be unknown.
    const bool may_have_quorum =
        group.quorum == Quorum::present ||
        (group.quorum == Quorum::unknown && !std::ranges::all_of(group.replicas, &ReplicaState::silent));
    if (may_have_quorum && group.election_overdue) leaderless.insert(group.name);
    const bool explained =
        lost.contains(group.name) || out_of_sight.contains(group.name) || leaderless.contains(group.name);
    if (group.stalled && !explained) stalled.insert(group.name);
    if (group.elections >= kRepeatedElections) unstable.insert(group.name);
    elections = std::max(elections, group.elections);
  }
  const auto add = [&faults](const char* code, const NameSet& groups, const std::string& what) {
    if (!groups.empty()) faults.push_back({code, with_verb(groups, "has ", "have ") + what, {}, {}, groups});
  };
  add("no_quorum", lost, "no quorum");
  add("no_visible_quorum", out_of_sight, "no quorum among the nodes visible from here");
  add("no_leader", leaderless, "no leader");
  add("standstill", stalled, "stalled: requests are waiting, but nothing is committed");
  add("repeated_elections", unstable,
      std::string("repeated elections (") + (unstable.size() > 1 ? "up to " : "") + std::to_string(elections) + " in " +
          std::to_string(kElectionWindow.count()) + "s)");
}

}  // namespace

std::vector<ClusterFault> faults_in(const ClusterState& state) {
  std::vector<ClusterFault> faults;
  add_silent_nodes(state, faults);
  add_cut_links(state, faults);
  add_lossy_nodes(state, faults);
  add_slow_replicas(state, faults);
  add_group_faults(state, faults);
  std::erase_if(faults, [&state](const ClusterFault& fault) { return is_symptom_of_loss(fault, state); });
  return faults;
}

bool is_symptom_of_loss(const ClusterFault& fault, const ClusterState& state) {
  if (fault.code != "slow_replica" && fault.code != "one_way_link") return false;
  return std::ranges::all_of(
             state.nodes,
             [&fault](const NodeState& node) { return node.loses_messages || !fault.nodes.contains(node.name); }) &&
         std::ranges::any_of(state.nodes, &NodeState::loses_messages);
}

std::string shown_delay(Duration delay) {
  if (delay < 1ms) return "0." + std::to_string(std::max(delay, 0us) / 100us) + "ms";
  if (delay < 1s) return std::to_string(delay / 1ms) + "ms";
  return std::to_string(delay / 1s) + "." + std::to_string(delay / 100ms % 10) + "s";
}

}  // namespace gavel::sniffer
