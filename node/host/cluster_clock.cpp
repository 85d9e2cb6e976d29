#include "node/host/cluster_clock.hpp"

#include <utility>
#include <vector>

#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {

ClusterClock::ClusterClock(const NodeSetup& setup, const Mesh& mesh, Now machine, Approval approves)
    : MajorityClock({.name = setup.cluster, .self = setup.self, .served = setup.served, .founds = setup.bootstrap},
                    machine, std::move(approves)),
      mesh_(mesh) {}

Now ClusterClock::tell(Now machine) {
  const Now time = MajorityClock::tell(machine);
  return broken(cluster::Mistake::own_clock) ? machine : time;
}

void ClusterClock::run(TimePoint now, const Keepers& keepers, NodeEffects& effects) {
  Peers peers;
  peers.reserve(mesh_.peers().size());
  for (const auto& [uid, peer] : mesh_.peers())
    peers.push_back({.uid = uid,
                     .tells_time = peer.level >= wire::AskTime::kSince && mesh_.believes(uid),
                     .uses_own_clock = peer.level == kFirstLevel,
                     .heard = peer.heard});
  for (const Uid uid : MajorityClock::run(now, keepers, std::move(peers)))
    effects.peers.push_back({uid, question(now)});
}

void ClusterClock::on(TimePoint now, Uid from, const wire::AskTime& ask, NodeEffects& effects) const {
  effects.peers.push_back({from, answer(now, ask)});
}

std::string ClusterClock::trouble() const {
  const std::string error = error_in_words();
  if (error.empty()) return {};
  return "this node's system clock is " + error +
         " the cluster's time. If the clock is wrong, synchronize it with NTP. If it is right and most nodes report "
         "the same offset, run: gavel cluster sync-time";
}

}  // namespace gavel::host
