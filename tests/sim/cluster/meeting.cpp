#include "tests/sim/cluster/meeting.hpp"

#include "node/directory/directory_service.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/print.hpp"

namespace gavel::sim {

Meeting::Meeting(ClusterWorld& first, ClusterWorld& second) : first_(first), second_(second) {
  first.narrator.say("the two clusters share a network from now on");
  first.on_sent = [&second](const ClusterNode& node, const host::NodeEffects& effects) {
    carry(node, effects, second);
  };
  second.on_sent = [&first](const ClusterNode& node, const host::NodeEffects& effects) { carry(node, effects, first); };
  go_on();
}

Meeting::~Meeting() { first_.on_sent = second_.on_sent = nullptr; }

void Meeting::go_on() {
  const TimePoint now = first_.timeline.now();
  if (now >= beacons_at_) {
    beacons_at_ = now + kBeacon;
    carry_beacons(first_, second_);
    carry_beacons(second_, first_);
  }
  second_.run_until(second_.timeline.now() + kStep);
  check(first_);
  check(second_);
  first_.timeline.after(kStep, [this] { go_on(); });
}

void Meeting::carry(const ClusterNode& from, const host::NodeEffects& effects, ClusterWorld& to) {
  for (auto& node : to.nodes) {
    if (!node.node) continue;
    const auto link = node.links.find(from.uid);
    const bool listens = link != node.links.end() && link->second == from.endpoints().peer;
    for (const auto& one : effects.publishes)
      if (listens && node.subscribes_to(one.topic)) to.hear_from_beyond(node, one.frame, false);
    for (const auto& one : effects.peers)
      if (one.to == node.uid && from.links.contains(node.uid)) to.hear_from_beyond(node, one.frame, false);
  }
}

void Meeting::carry_beacons(const ClusterWorld& from, ClusterWorld& to) {
  for (const auto& said : from.nodes)
    if (said.node && !said.beacon.empty())
      for (auto& node : to.nodes)
        if (node.node) to.hear_from_beyond(node, said.beacon, true);
}

void Meeting::check(const ClusterWorld& world) {
  const auto own = [&](Uid uid) { return (uid.value - 1) / kUidsOfACluster == world.cluster.number; };
  const auto all_own = [&](const ClusterNode& node, const std::vector<Uid>& uids, const std::string& what) {
    for (const auto uid : uids)
      if (!own(uid))
        throw Violation(Invariant::placement, show(node.uid) + " has " + show(uid) + " of another cluster " + what);
  };
  for (const auto i : world.running()) {
    const auto& node = world.nodes[i];
    std::vector<Uid> linked;
    for (const auto& [uid, endpoint] : node.links) linked.push_back(uid);
    all_own(node, linked, "among its peers");
    if (const auto* directory = node.node->directory()) {
      std::vector<Uid> listed;
      for (const auto& [uid, record] : directory->nodes()) listed.push_back(uid);
      all_own(node, listed, "in its directory");
    }
    for (const auto group : node.node->groups())
      all_own(node, node.node->replica(group)->config().voters, "as a voter of group " + print(group));
  }
}

}  // namespace gavel::sim
