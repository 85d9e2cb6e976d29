// How a node tells its peers that its disk is slow, or that a web server is connected to it. Reports soon expire.
#pragma once

#include <vector>

#include "common/wire/key_messages.hpp"

namespace gavel::wire {

/// The Introduction in the beacons that such a node sends by unicast. Older programs skip the fields that they lack.
struct NodeCondition {
  Level level = kFirstLevel;
  ClusterId cluster = {};
  bool returning = false;
  std::vector<Proof> proofs = {};  ///< Unused, like the next field. They hold the positions of SignedIntroduction.
  bool requires_key = false;
  Duration sync_time = {};  ///< 0 unless this reports a slow disk.
  bool has_web_server = false;
  GAVEL_FIELDS(level, cluster, returning, proofs, requires_key, sync_time, has_web_server);
};
Bytes encode_introduction(const NodeCondition& introduction);
NodeCondition condition_in(const Beacon& beacon);

}  // namespace gavel::wire
