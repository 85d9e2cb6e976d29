// What of a cluster is lost for good, with the disks that it was on, and what is not.
#include <algorithm>

#include "common/wire/ledger/messages.hpp"
#include "node/directory/directory_service.hpp"
#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

bool ClusterWorld::exists(Uid uid) const {
  return std::any_of(nodes.begin(), nodes.end(), [uid](const ClusterNode& n) { return n.uid == uid && !n.gone; });
}

/// (Those who have not heard of its death yet may make it a voter, if it is none; or, counting on it, take out a voter
/// who is not wanted any more, or will not be as soon as there is a better one.)
bool ClusterWorld::directory_survives_without(const ClusterNode& node) const {
  const auto& state = checks.directory.newest();
  const auto wanted = voters_wanted(state);
  const auto may_go = [&](Uid uid) {
    const auto listed = state.nodes.find(uid);
    return std::count(wanted.begin(), wanted.end(), uid) == 0 ||
           (listed != state.nodes.end() &&
            (listed->second.life == directory::Life::lost || listed->second.is_leaving()));
  };
  return std::all_of(nodes.begin(), nodes.end(), [&](const ClusterNode& other) {
    const auto& voters = other.directory_config.voters;
    const auto lives = [&](Uid uid) { return uid != node.uid && exists(uid); };
    const auto left = std::count_if(voters.begin(), voters.end(), lives);
    const bool may_shrink =
        std::any_of(voters.begin(), voters.end(), [&](Uid uid) { return lives(uid) && may_go(uid); });
    const bool may_grow = !other.directory_config.is_voter(node.uid);
    return voters.empty() || 2 * static_cast<std::size_t>(left) > voters.size() + (may_grow || may_shrink ? 1 : 0);
  });
}

bool ClusterWorld::is_orphan(const directory::Auction& auction, Uid without) const {
  return has_lost_majority(auction.group, auction.genesis, auction.outcome.has_value(), without);
}

bool ClusterWorld::is_orphan(const directory::StandingGroup& standing, Uid without) const {
  return has_lost_majority(standing.group, standing.genesis, false, without);
}

bool ClusterWorld::is_orphan(GroupId group) const {
  const auto& state = checks.directory.newest();
  if (const auto* auction = auction_of(state, group)) return is_orphan(*auction);
  if (const auto* sale = sale_of(state, group)) return has_lost_majority(group, sale->genesis, false, {});
  const auto* standing = standing_of(state, group);
  return standing != nullptr && is_orphan(*standing);
}

bool ClusterWorld::has_lost_ledger(GroupId group) const {
  const auto& state = checks.directory.newest();
  const auto listed = state.standing.find(std::string(ledger::kGroupName));
  return sale_of(state, group) != nullptr && listed != state.standing.end() && is_orphan(listed->second);
}

bool ClusterWorld::is_served(GroupId group) const {
  const auto* auction = auction_of(checks.directory.newest(), group);
  if (const auto* sale = sale_of(checks.directory.newest(), group); sale != nullptr && sale->archived) return false;
  return !(auction != nullptr && is_retired(*auction)) && !is_orphan(group);
}

bool ClusterWorld::has_lost_majority(GroupId group, const std::vector<Uid>& genesis, bool ended, Uid without) const {
  const order::Replica* newest = nullptr;
  for (const auto& node : nodes) {
    const auto* replica = node.node && !node.node->observes(group) ? node.node->replica(group) : nullptr;
    if (replica == nullptr || replica->blank()) continue;
    if (newest == nullptr ||
        std::pair(newest->promised(), newest->last()) < std::pair(replica->promised(), replica->last()))
      newest = replica;
  }
  const auto& voters = newest == nullptr ? genesis : newest->config().voters;
  const auto left = std::count_if(voters.begin(), voters.end(), [&](Uid uid) {
    // (Who had not founded it when it ended never will.)
    return uid != without && exists(uid) && (!ended || checks.kept.keeps(uid, group));
  });
  return 2 * static_cast<std::size_t>(left) <= voters.size();
}

}  // namespace gavel::sim
