// Reads discovery datagrams without knowing their cluster's name. Anyone can send one, so escape what you display.
#pragma once

#include <optional>
#include <string>

#include "common/wire/discovery_messages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/msgpack.hpp"

namespace gavel::wire {

/// The name is the second element of a frame in every protocol version. Empty if the frame has none.
inline std::string cluster_named_in(BytesView frame) {
  const auto document = Document::parse(frame);
  if (!document || document->root().elements().value_or(0) < 2) return {};
  return std::string(document->root()[1].bin().value_or(BytesView()));
}

struct ClusterBeacon {
  std::string cluster;
  ClusterId cluster_id;  ///< 0 if the node has not found a cluster yet.
  Beacon node;
};

inline std::optional<ClusterBeacon> beacon_of_any_cluster(BytesView datagram) {
  const std::string name = cluster_named_in(datagram);
  const auto opened = open(datagram, name);
  if (!opened) return std::nullopt;
  const auto message = opened->body<Discovery>();
  const auto* beacon = message ? std::get_if<Beacon>(&*message) : nullptr;
  if (beacon == nullptr) return std::nullopt;
  return ClusterBeacon{.cluster = name, .cluster_id = introduction_in(*beacon).cluster, .node = *beacon};
}

}  // namespace gavel::wire
