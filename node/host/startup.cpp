#include "node/host/startup.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/public_name.hpp"

namespace gavel::host {
namespace {

/// The groups that the node should host now. groups_of() also lists those that it only helped to create.
std::vector<ListedGroup> groups_assigned_to(const DirectoryService& metadata, Uid uid) {
  std::vector<ListedGroup> groups;
  for (const GroupId group : groups_of(metadata, uid))
    if (auto listed = listed_group(metadata, group); listed && std::ranges::binary_search(listed->members, uid))
      groups.push_back(*std::move(listed));
  return groups;
}

/// Compares with the leader's last heartbeat, because a busy replica is never level with the leader itself.
bool has_reached_leader(const order::Replica& replica, TimePoint at) {
  const wire::GroupStatus status = replica.status(at);
  const auto leader = std::ranges::find(status.members, status.leader, &wire::MemberStatus::uid);
  return leader != status.members.end() && leader->applied != Slot{} && status.applied >= leader->applied;
}

}  // namespace

void Startup::run(TimePoint at, const DirectoryService* metadata) {
  if (obstacle_.empty()) return;
  obstacle_ = metadata == nullptr ? kRegistering : known_obstacle(at, *metadata);
  clear_since_ = obstacle_.empty() ? std::min(clear_since_, at) : kNever;
  // This allows for an idle leader's heartbeat or an election, and for a silent node to be marked as down.
  const Duration patience = (6 * setup_.options.suspicion) + (2 * setup_.rest_pace);
  if (metadata != nullptr && obstacle_.empty() && at < clear_since_ + patience)
    obstacle_ = possible_obstacle(at, *metadata);
}

std::string Startup::known_obstacle(TimePoint at, const DirectoryService& metadata) const {
  for (const auto* namesake : namesakes_with_replicas(metadata))
    if (namesake->life != directory::Life::up)
      return "waiting to replace node " + print(namesake->uid) +
             ", which has the same name and does not respond; if this persists, run gavel health";
  if (std::ranges::binary_search(metadata.voters_wanted(), setup_.self.uid))
    if (auto obstacle = obstacle_in(at, kDirectoryGroup, "directory"); !obstacle.empty()) return obstacle;
  for (const ListedGroup& listed : groups_assigned_to(metadata, setup_.self.uid))
    if (auto obstacle = obstacle_in(at, listed.group, public_name(&metadata, listed.group, listed.title));
        !obstacle.empty())
      return obstacle;
  return {};
}

std::string Startup::possible_obstacle(TimePoint at, const DirectoryService& metadata) const {
  if (!namesakes_with_replicas(metadata).empty()) return "checking whether the node with the same name still runs";
  for (const ListedGroup& listed : groups_assigned_to(metadata, setup_.self.uid))
    if (const Hosted* hosted = replicas_.find(listed.group); hosted == nullptr || !hosted->replica->leader(at))
      return "looking for the leader of " + public_name(&metadata, listed.group, listed.title);
  return {};
}

std::string Startup::obstacle_in(TimePoint at, GroupId group, const std::string& title) const {
  const Hosted* hosted = replicas_.find(group);
  if (hosted == nullptr || !hosted->replica->leader(at)) return {};
  if (!hosted->serves() || !has_reached_leader(*hosted->replica, at)) return "catching up in " + title;
  if (hosted->observer || !hosted->replica->config().is_voter(setup_.self.uid))
    return "waiting to become a voter in " + title;
  return {};
}

std::vector<const directory::NodeRecord*> Startup::namesakes_with_replicas(const DirectoryService& metadata) const {
  // A replaced node counts against a group's quorum until the group has committed the change. The members of an ended
  // group never change.
  const auto still_votes = [&](Uid uid) {
    return std::ranges::any_of(replicas_.all(), [&](const auto& entry) {
      const Hosted& hosted = entry.second;
      if (!hosted.replica->config().is_voter(uid)) return false;
      if (hosted.group == kDirectoryGroup) return true;
      const auto listed = listed_group(metadata, hosted.group);
      return listed && !listed->ended && std::ranges::binary_search(listed->members, setup_.self.uid);
    });
  };
  std::vector<const directory::NodeRecord*> namesakes;
  for (const auto& [uid, node] : metadata.nodes())
    if (uid != setup_.self.uid && node.name == setup_.name &&
        (still_votes(uid) || !groups_assigned_to(metadata, uid).empty()))
      namesakes.push_back(&node);
  return namesakes;
}

}  // namespace gavel::host
