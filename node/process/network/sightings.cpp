#include "node/process/network/sightings.hpp"

#include "common/wire/any_cluster.hpp"

namespace gavel::node {

const Sightings::Sighting* Sightings::on_datagram(TimePoint now, BytesView datagram, bool wrong_key) {
  const auto sent = wire::beacon_of_any_cluster(datagram);
  if (!sent) return nullptr;
  const wire::Beacon* beacon = &sent->node;
  if (!by_uid_.contains(beacon->uid)) {
    std::erase_if(by_uid_, [&](const auto& entry) { return now > entry.second.heard + kExpiry; });
    if (by_uid_.size() >= kMostNodes) return nullptr;
  }
  by_uid_[beacon->uid] = {.uid = beacon->uid,
                          .name = beacon->name,
                          .endpoint = beacon->client,
                          .cluster = sent->cluster,
                          .cluster_id = sent->cluster_id,
                          .member = beacon->member,
                          .wrong_key = wrong_key,
                          .heard = now};
  return &by_uid_[beacon->uid];
}

std::vector<Sightings::Sighting> Sightings::recent(TimePoint now) const {
  std::vector<Sighting> out;
  for (const auto& [uid, sighting] : by_uid_)
    if (now <= sighting.heard + kExpiry) out.push_back(sighting);
  return out;
}

std::set<std::string> Sightings::other_clusters(TimePoint now, const std::string& name, ClusterId id) const {
  std::set<std::string> clusters;
  for (const Sighting& other : recent(now)) {
    if (!wire::checked_cluster_name(other.cluster)) continue;
    if (other.cluster != name)
      clusters.insert("'" + other.cluster + "'");
    else if (id && other.cluster_id && other.cluster_id != id)
      clusters.insert("another '" + name + "'");
  }
  return clusters;
}

}  // namespace gavel::node
