// What a recording does not hold, though it came: beats and beacons, if they were not wanted, and what an earlier file
// of the same recording holds. It is told before the next capture, so that whoever reads on counts as the recorder did:
// each message keeps its number, and nobody takes for lost what was left out.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "common/base/ids.hpp"
#include "common/wire/fields.hpp"
#include "tools/sniffer/capture/header.hpp"

namespace gavel::sniffer {

struct LeftOut {
  /// Frames of one life of a node.
  struct Life {
    Uid node;
    Incarnation incarnation;
    std::uint64_t frames = 0;
    GAVEL_FIELDS(node, incarnation, frames);
  };
  std::uint64_t before = 0;  ///< messages that came before the next one, since the recording began
  std::vector<Life> lives;
  GAVEL_FIELDS(before, lives);

  void add(const Header& header) {
    for (Life& life : lives)
      if (life.node == header.from && life.incarnation == header.incarnation) {
        ++life.frames;
        return;
      }
    lives.push_back({header.from, header.incarnation, 1});
  }
};

}  // namespace gavel::sniffer
