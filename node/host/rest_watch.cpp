#include "node/host/rest_watch.hpp"

#include "node/host/node_setup.hpp"
#include "node/host/pool_topics.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {

void RestWatch::on_beat(TimePoint at, GroupId group, Uid from, const wire::Beat& beat, NodeEffects& effects) {
  // Partners are tracked without a pool too, so that their heartbeats continue when a pool begins.
  const bool partner = partners_.contains(from);
  if (group != kDirectoryGroup && (partner || beat.rest > Duration{})) {
    partners_[from] = at;
    if (!partner) subscribe_to_partner(from, true, effects);
  }
  if (group != kDirectoryGroup || partner || replicas_.pool_pace() == Duration{}) beaten_[from] = at;
}

void RestWatch::on_directory(Now now, const DirectoryService& directory, NodeEffects& effects) {
  std::size_t open = directory.running().size();
  for (const auto& [id, sale] : directory.state().sales) open += sale.archived ? 0 : 1;
  replicas_.set_rest(now, open >= setup_.rest_from ? setup_.rest_pace : Duration{}, effects);
}

void RestWatch::run(Now now, NodeEffects& effects) {
  // Longer than a heartbeat interval, but short enough to wake a live node before the election timeout.
  const Duration patience = (setup_.options.suspicion + setup_.options.heartbeat) / 2;
  std::erase_if(beaten_, [&](const auto& each) {
    const bool silent = now.at - each.second > patience;
    const bool pooled = replicas_.pool_pace() > Duration{};
    if (!silent || (pooled && cluster::broken(cluster::Mistake::partners_unwatched))) return silent;
    for (const auto& [group, hosted] : replicas_.all())
      if (!pooled || group != kDirectoryGroup)
        replicas_.step(now, group, order::PeerSilent{each.first, each.second}, effects);
    return true;
  });
  std::erase_if(partners_, [&](const auto& each) {
    const bool gone = now.at - each.second > 10 * std::max(setup_.rest_pace, setup_.options.suspicion);
    if (gone) subscribe_to_partner(each.first, false, effects);
    return gone;
  });
}

}  // namespace gavel::host
