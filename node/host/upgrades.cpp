#include "node/host/upgrades.hpp"

#include <algorithm>

#include "node/host/node_setup.hpp"

namespace gavel::host {

void Upgrades::run(Now now, const DirectoryService& directory, NodeEffects& effects) {
  agreed_ = replicas_.find(kDirectoryGroup)->replica->level();
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    if (!leads_surely(*hosted.replica)) continue;
    const Level wanted = group == kDirectoryGroup ? reached_by_all(directory) : agreed_;
    if (wanted > hosted.replica->level()) proposals_.raise(now, group, wanted, effects);
  }
}

Level Upgrades::reached_by_all(const DirectoryService& directory) const {
  Level level = setup_.level;
  for (const auto& [uid, node] : directory.nodes())
    if (uid != setup_.self.uid && node.life != directory::Life::lost)
      level = std::min(level, mesh_.level_of(uid, node.incarnation));
  return level;
}

std::string Upgrades::objection() const {
  if (agreed_ <= setup_.level) return {};
  return "cluster " + setup_.cluster + " requires a newer release (feature level " + std::to_string(agreed_) +
         "), but version " + setup_.version + " supports only level " + std::to_string(setup_.level) +
         "; upgrade this node to the version that the other nodes run";
}

bool Upgrades::is_behind(Uid uid) const { return mesh_.is_behind(uid, agreed_); }

}  // namespace gavel::host
