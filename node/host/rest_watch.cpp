#include "node/host/rest_watch.hpp"

#include "node/host/node_setup.hpp"

namespace gavel::host {

void RestWatch::on_directory(Now now, const DirectoryService& directory, NodeEffects& effects) {
  std::size_t open = directory.running().size();
  for (const auto& [id, sale] : directory.state().sales) open += sale.archived ? 0 : 1;
  const bool understood = replicas_.find(kDirectoryGroup)->replica->level() >= wire::Rouse::kSince;
  replicas_.set_rest(now, understood && open >= setup_.rest_from ? setup_.rest_pace : Duration{}, effects);
}

void RestWatch::run(Now now, NodeEffects& effects) {
  // Longer than between two beats, and with time left to rouse a node that lives.
  const Duration patience = (setup_.options.suspicion + setup_.options.heartbeat) / 2;
  std::erase_if(beaten_, [&](const auto& each) {
    const bool silent = now.at - each.second > patience;
    if (silent) replicas_.step_all(now, order::PeerSilent{each.first, each.second}, effects);
    return silent;
  });
}

}  // namespace gavel::host
