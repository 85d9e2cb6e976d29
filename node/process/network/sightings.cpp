#include "node/process/network/sightings.hpp"

#include "common/wire/discovery_messages.hpp"
#include "common/wire/msgpack.hpp"

namespace gavel::node {
namespace {

/// The name is the second element of a frame in every protocol version. Empty if the frame has none.
std::string cluster_named_in(BytesView frame) {
  const auto document = wire::Document::parse(frame);
  if (!document || document->root().elements().value_or(0) < 2) return {};
  return std::string(document->root()[1].bin().value_or(BytesView()));
}

}  // namespace

void Sightings::on_datagram(TimePoint now, BytesView datagram, bool wrong_key) {
  const std::string cluster = cluster_named_in(datagram);
  const auto opened = wire::open(datagram, cluster);
  if (!opened) return;
  const auto message = opened->body<wire::Discovery>();
  const auto* beacon = message ? std::get_if<wire::Beacon>(&*message) : nullptr;
  if (beacon == nullptr) return;
  if (!by_uid_.contains(beacon->uid)) {
    std::erase_if(by_uid_, [&](const auto& entry) { return now > entry.second.heard + kExpiry; });
    if (by_uid_.size() >= kMostNodes) return;
  }
  by_uid_[beacon->uid] = {.uid = beacon->uid,
                          .name = beacon->name,
                          .endpoint = beacon->client,
                          .cluster = cluster,
                          .cluster_id = wire::introduction_in(*beacon).cluster,
                          .member = beacon->member,
                          .wrong_key = wrong_key,
                          .heard = now};
}

std::vector<Sightings::Sighting> Sightings::recent(TimePoint now) const {
  std::vector<Sighting> out;
  for (const auto& [uid, sighting] : by_uid_)
    if (now <= sighting.heard + kExpiry) out.push_back(sighting);
  return out;
}

}  // namespace gavel::node
