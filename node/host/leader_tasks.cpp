#include "node/host/leader_tasks.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/random.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

using cluster::broken;
using cluster::Mistake;

/// The directory's voters and learners as its state wants them; nobody before the first node has registered.
wire::Config goal_of(const DirectoryService& directory) {
  wire::Config goal{directory.voters_wanted(), {}};
  if (goal.voters.empty()) return {};
  for (const auto& [uid, node] : directory.nodes())
    if (!goal.is_voter(uid)) goal.learners.push_back(uid);
  return goal;
}

}  // namespace

ClusterId drawn_cluster(const NodeSetup& setup) { return {Random(setup.seed ^ setup.self.uid.value).next() | 1U}; }

void LeaderTasks::run(Now now, const DirectoryService& directory, NodeEffects& effects) {
  const bool stood_still = now.at - std::exchange(ran_at_, now.at) > setup_.options.suspicion;
  if (leads_surely(*replicas_.find(kDirectoryGroup)->replica)) {
    leading_since_ = stood_still ? now.at : std::min(leading_since_, now.at);
    set_goal(now, kDirectoryGroup, goal_of(directory), effects);
    call_the_roll(now, directory, effects);
    identify_cluster(now, directory, effects);
  } else {
    leading_since_ = kNever;
    set_goal(now, kDirectoryGroup, {}, effects);  // a goal of an earlier reign must not be acted upon in the next one
  }
  for (const auto& [group, hosted] : replicas_.in_upkeep())
    if (!hosted.observer && group != kDirectoryGroup) see_to(now, listed_group(directory, group), hosted, effects);
}

/// As its leader: to its members, and to what is due in it.
void LeaderTasks::see_to(Now now, const std::optional<ListedGroup>& listed, const Hosted& hosted,
                         NodeEffects& effects) {
  const bool leads = leads_surely(*hosted.replica);
  const bool standing = listed && listed->standing;
  const bool wishes = leads && listed && !listed->ended && !(standing && broken(Mistake::standing_without_goal));
  if (standing || !broken(Mistake::goal_of_former_reign) || hosted.goal == wire::Config{})
    set_goal(now, hosted.group, wishes ? wire::Config{listed->members, {}} : wire::Config{}, effects);
  if (!leads) return;
  propose_deadline(now, hosted, effects);
  if (listed && !listed->ended) report(now, *listed, hosted, effects);
}

TimePoint LeaderTasks::next_deadline(Now now, Duration interval) const {
  TimePoint next = now.at + interval;
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    if (hosted.observer || !hosted.replica->leads()) continue;
    const TimePoint due = hosting::deadline_at(*hosted.replica, hosted.machine(), now);
    if (due > now.at) next = std::min(next, due);
  }
  return next;
}

void LeaderTasks::identify_cluster(Now now, const DirectoryService& directory, NodeEffects& effects) {
  const bool can = replicas_.find(kDirectoryGroup)->replica->level() >= directory::IdentifyCluster::kSince;
  if (!can || directory.cluster()) return;
  proposals_.tell_directory(now, Proposals::About::identity, 0, directory::IdentifyCluster{drawn_cluster(setup_)},
                            effects);
}

void LeaderTasks::call_the_roll(Now now, const DirectoryService& directory, NodeEffects& effects) {
  for (const auto& [uid, node] : directory.nodes()) {
    const auto life = life_of(now, node);
    if (life != node.life)
      proposals_.tell_directory(now, Proposals::About::node, uid.value,
                                directory::NodeState{uid, node.incarnation, life}, effects);
  }
}

/// Who just began to lead may not have heard everybody yet, and knows nothing of what was heard before. Nor does a
/// process that stood still: others may lead by now, and would take its word for it.
directory::Life LeaderTasks::life_of(Now now, const directory::NodeRecord& node) const {
  const bool reports = !replicas_.find(kDirectoryGroup)->replica->config().is_voter(node.uid);
  const Duration patience = setup_.options.suspicion * kDownAfter + (reports ? replicas_.pool_pace() : Duration{});
  // Of a node whose program cannot follow the cluster any more, beacons are all that is heard.
  const bool follows = !mesh_.is_behind(node.uid, replicas_.find(kDirectoryGroup)->replica->level());
  const TimePoint heard = follows ? mesh_.heard(node.uid) : kLongAgo;
  // Another has just taken its address: what was heard of it was said before that.
  const Duration given_up_for = replicas_.find(kDirectoryGroup)->replica->time(now) - node.down_since;
  if (node.life == directory::Life::lost && given_up_for <= patience) return node.life;
  if (node.uid == setup_.self.uid || now.at <= heard + patience) return directory::Life::up;
  const Duration silent = now.at - std::max(heard, leading_since_);
  if (broken(Mistake::never_lost)) return silent > patience ? directory::Life::down : node.life;
  if (node.life == directory::Life::lost) return node.life;
  if (silent <= patience) return node.life;
  // After the fault has ended, the node needs some time to be heard again.
  if (setup_.keep_isolated && faults_.blocks(node.uid)) kept_until_[node.uid] = now.at + setup_.replace_after;
  if (const auto kept = kept_until_.find(node.uid); kept != kept_until_.end() && now.at < kept->second)
    return directory::Life::down;
  // Counted in the directory's time, so that a new manager does not begin anew.
  const bool long_down = node.down_since.micros && now.wall - node.down_since > setup_.replace_after;
  return long_down ? directory::Life::lost : directory::Life::down;
}

void LeaderTasks::set_goal(Now now, GroupId group, wire::Config goal, NodeEffects& effects) {
  auto* hosted = replicas_.find(group);
  if (hosted->goal == goal) return;
  hosted->goal = goal;
  replicas_.step(now, group, order::SetGoal{std::move(goal)}, effects);
}

void LeaderTasks::propose_deadline(Now now, const Hosted& hosted, NodeEffects& effects) {
  const auto& machine = hosted.machine();
  if (hosting::is_deadline_due(*hosted.replica, machine, now) && !broken(Mistake::closes_unproposed))
    proposals_.propose(now, hosted.group, Proposals::About::deadline, 0, machine.deadline_command(), effects);
}

void LeaderTasks::report(Now now, const ListedGroup& listed, const Hosted& hosted, NodeEffects& effects) {
  const Slot since = hosted.replica->view().slot;
  if (const auto ending = hosted.machine().ending(hosted.group))
    proposals_.tell_directory(now, Proposals::About::outcome, hosted.group.value, *ending, effects);
  else if (listed.led_since && *listed.led_since < since)
    proposals_.tell_directory(now, Proposals::About::leadership, hosted.group.value,
                              leadership(listed, setup_.self.uid, since), effects);
}

}  // namespace gavel::host
