// How a node tells its peers that its disk is slow, so that any gateway can name the cause of a delay.
#pragma once

#include <vector>

#include "common/wire/key_messages.hpp"

namespace gavel::wire {

/// The Introduction in the beacons that such a node sends by unicast. Older programs skip its last field.
struct SlowDiskIntroduction {
  Level level = kFirstLevel;
  ClusterId cluster = {};
  bool returning = false;
  std::vector<Proof> proofs = {};  ///< Unused, like the next field. They hold the positions of SignedIntroduction.
  bool requires_key = false;
  Duration sync_time = {};
  GAVEL_FIELDS(level, cluster, returning, proofs, requires_key, sync_time);
};
Bytes encode_introduction(const SlowDiskIntroduction& introduction);
/// Returns 0 unless the beacon reports a slow disk.
Duration slow_sync_time_in(const Beacon& beacon);

}  // namespace gavel::wire
