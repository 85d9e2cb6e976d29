#include "tools/sniffer/diagnosis/cluster_tracker.hpp"

#include <algorithm>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostTrackedNodes = 1024;
constexpr std::size_t kMostTrackedGroups = 4096;
/// A running node sends the sniffer a mark every 100 ms, even if all its groups rest.
constexpr Duration kSilentAfter = 1500ms;
constexpr Duration kCutAfter = 1s;
constexpr Duration kStalledAfter = 2s;
/// A longer step of the clock means that the sniffer itself was paused.
constexpr Duration kOwnPause = 750ms;
constexpr Duration kDistrustFor = 500ms;

}  // namespace

void ClusterTracker::take(const Seen& seen) {
  if (!seen.from || seen.lane == Lane::beacon) return;
  if (nodes_.size() >= kMostTrackedNodes && !nodes_.contains(seen.from)) return;
  Node& node = nodes_[seen.from];
  node.heard_at = seen.at;
  node.silent = false;
  if (seen.lane != Lane::tap) ++node.messages;
  standstills_.on_seen(seen);
  if (!seen.group || !std::holds_alternative<wire::OrderMessage>(seen.body)) return;
  if (groups_.size() >= kMostTrackedGroups && !groups_.contains(seen.group)) return;
  groups_.try_emplace(seen.group, names_, seen.group).first->second.take(seen, now_ >= behind_until_);
}

void ClusterTracker::advance(WallTime now) {
  const Duration step = now - std::exchange(now_, now);
  if (step < kOwnPause && step > -kOwnPause) return;
  counted_since_ = now;
  if (nodes_.empty()) return;
  if (step < Duration{}) groups_.clear();
  for (auto& [uid, node] : nodes_) node.heard_at = now;
  for (auto& [id, group] : groups_) group.distrust({});
  cut_since_.clear();
  standstills_.start_anew(now);
  behind_until_ = now + kDistrustFor;
}

void ClusterTracker::fell_behind() {
  standstills_.forget_calls();
  if (now_ >= behind_until_)
    for (auto& [id, group] : groups_) group.distrust(now_ + -kDistrustFor);
  behind_until_ = now_ + kDistrustFor;
}

std::set<Uid> ClusterTracker::update_nodes() {
  const auto members = names_.voters(kWholeCluster);
  for (const auto& expected : {members, names_.voters(kDirectoryGroup)})
    for (const Uid uid : expected)
      if (nodes_.size() < kMostTrackedNodes) nodes_.try_emplace(uid, Node{now_});
  const Duration counted = now_ - counted_since_;
  if (counted >= 1s) counted_since_ = now_;
  std::set<Uid> silent;
  for (auto& [uid, node] : nodes_) {
    if (counted >= 1s) node.rate = std::exchange(node.messages, 0) * 1000 / static_cast<std::uint64_t>(counted / 1ms);
    node.silent = node.silent || now_ - node.heard_at > kSilentAfter;
    if (node.silent) silent.insert(uid);
  }
  return silent;
}

Links ClusterTracker::confirmed_links(const std::set<Uid>& silent) {
  // The metadata group takes precedence, because a resting group lists a lost peer for some seconds.
  Links links;
  Links others;
  for (const auto& [id, group] : groups_) group.add_links(id == kDirectoryGroup ? links : others, silent, now_);
  links.merge(others);
  std::erase_if(cut_since_, [&links](const auto& cut) { return !links.contains(cut.first) || links.at(cut.first); });
  // A link is cut only if both nodes keep sending. Otherwise one of them may just have stopped.
  std::erase_if(links, [&](const auto& link) {
    if (link.second || silent.contains(link.first.second)) return false;
    const WallTime since = cut_since_.try_emplace(link.first, now_).first->second;
    return std::min(nodes_.at(link.first.first).heard_at, nodes_.at(link.first.second).heard_at) - since < kCutAfter;
  });
  return links;
}

void ClusterTracker::update_losses(const std::set<Uid>& silent) {
  Receptions receptions;
  for (auto& [id, group] : groups_) group.collect_receptions(receptions);
  if (now_ < behind_until_) return;
  for (const Uid uid : silent) receptions.erase(uid);
  // A cut link already explains the repairs of its receiver.
  for (const auto& [ends, since] : cut_since_)
    if (receptions.contains(ends.first) && !silent.contains(ends.second)) receptions.at(ends.first).repairs = 0;
  loss_.add_interval(receptions);
}

ClusterState ClusterTracker::assess() {
  ClusterState state{now_, now_ < behind_until_};
  const auto silent = update_nodes();
  for (auto group = groups_.begin(); group != groups_.end();)
    group = group->second.prune(silent, now_) ? std::next(group) : groups_.erase(group);
  for (const auto& [id, group] : groups_) {
    state.groups.push_back(group.state(silent, now_, !state.behind));
    state.groups.back().stalled =
        standstills_.look(names_, id, group.commit(), now_, kStalledAfter, group.has_backlog());
  }
  standstills_.take();  // The diagnosis has its own wording.
  std::ranges::sort(state.groups, NaturalOrder{}, &GroupState::name);

  NameSet running;
  for (const auto& [uid, node] : nodes_)
    if (!node.silent) running.insert(names_.node(uid));
  const auto members = names_.voters(kWholeCluster);
  std::map<Uid, NodeState> listed;
  for (const auto& [uid, node] : nodes_) {
    // Silence is expected from a node that was removed, or that has returned with a new ID.
    const bool removed = !members.empty() && std::ranges::count(members, uid) == 0;
    if (node.silent && (removed || running.contains(names_.node(uid)))) continue;
    listed[uid] = {names_.node(uid), node.silent, node.rate};
  }
  for (const auto& [ends, arrives] : confirmed_links(silent)) {
    if (ends.first == ends.second || !listed.contains(ends.second)) continue;
    NodeState& receiver = listed.at(ends.first);
    (arrives ? receiver.receives_from : receiver.misses).insert(names_.node(ends.second));
  }
  update_losses(silent);
  for (auto& [uid, node] : listed) {
    node.loses_messages = !node.silent && loss_.affects(uid);
    state.nodes.push_back(std::move(node));
  }
  std::ranges::sort(state.nodes, NaturalOrder{}, &NodeState::name);
  return state;
}

}  // namespace gavel::sniffer
