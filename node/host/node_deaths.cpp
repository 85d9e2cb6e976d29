#include "node/host/node_deaths.hpp"

namespace gavel::host {

void NodeDeaths::say(Now now, Uid uid, const std::string& text, NodeEffects& effects) {
  if (said_.emplace(uid, now.at).second) effects.notes.push_back({{}, {}, "node " + text});
}

void NodeDeaths::on_peer_lost(Now now, Uid peer, NodeEffects& effects) {
  const auto it = mesh_.peers().find(peer);
  if (it == mesh_.peers().end() || !it->second.listed) return;
  const auto& dead = it->second;
  const auto& endpoint = dead.endpoints.peer;  // tcp://a.b.c.d:port
  say(now, peer,
      dead.name + " is down: it no longer accepts connections at " + endpoint.substr(endpoint.rfind('/') + 1), effects);
}

void NodeDeaths::run(Now now, const std::map<Uid, directory::NodeRecord>& nodes, NodeEffects& effects) {
  /// What it said last may arrive after the news of its death.
  static constexpr Duration kLastWords = 1s;
  for (const auto& [uid, node] : nodes) {
    if (node.life != directory::Life::up) {
      say(now, uid, node.name + " is down: the metadata leader no longer receives its heartbeats", effects);
      continue;
    }
    const auto said = said_.find(uid);
    if (said == said_.end() || mesh_.heard(uid) <= said->second + kLastWords) continue;
    effects.notes.push_back({{}, {}, "node " + node.name + " is back"});
    said_.erase(said);
  }
  std::erase_if(said_, [&](const auto& entry) { return !nodes.contains(entry.first); });
}

}  // namespace gavel::host
