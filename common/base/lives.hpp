// The lives of a node, by which its data are told from an old copy of them (common/order/PROTOCOL.md §4, "Coming
// back").
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "common/base/ids.hpp"

namespace gavel {

/// The bits of an incarnation that count the replicas of one life.
inline constexpr std::uint64_t kReplicaCount = 0xffffff;

/// The node's count of starts; a copy's next start has the number of a life that it knows nothing of.
constexpr std::uint64_t start_of(Incarnation life) { return life.value >> 40U; }
/// Without the count of replicas.
constexpr Incarnation life_of(Incarnation incarnation) { return {incarnation.value & ~kReplicaCount}; }

/// The last lives in which a node took part, by its own records: the oldest first, and none left out.
using Lives = std::vector<Incarnation>;
inline constexpr std::size_t kMostLives = 64;

inline void add_life(Lives& lives, Incarnation life) {
  if (!lives.empty() && lives.back() == life) return;
  if (lives.size() >= kMostLives) lives.erase(lives.begin());
  lives.push_back(life);
}

/// Whether a node that runs as `present`, after those `lives`, has data that never saw the life `known`. Of one before
/// its records begin they do not tell.
inline bool lacks_life(Incarnation present, const Lives& lives, Incarnation known) {
  const auto is_known = [known](Incarnation life) { return life_of(life) == life_of(known); };
  return start_of(known) >= start_of(lives.empty() ? present : lives.front()) && !is_known(present) &&
         std::none_of(lives.begin(), lives.end(), is_known);
}

}  // namespace gavel
