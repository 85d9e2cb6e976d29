// A life is one run of a node's process. The list of past lives shows whether a node's data is a stale copy
// (common/order/PROTOCOL.md §4, "Coming back").
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "common/base/ids.hpp"

namespace gavel {

/// The bits of an incarnation that count the replicas of one life.
inline constexpr std::uint64_t kReplicaCount = 0xffffff;

/// The node's start count. It is not unique: a node that starts from a stale copy repeats an earlier number.
constexpr std::uint64_t start_of(Incarnation life) { return life.value >> 40U; }
/// Clears the replica count.
constexpr Incarnation life_of(Incarnation incarnation) { return {incarnation.value & ~kReplicaCount}; }

/// The latest lives in which a node took part, according to its own data. They are oldest first, without gaps.
using Lives = std::vector<Incarnation>;
inline constexpr std::size_t kMostLives = 64;

inline void add_life(Lives& lives, Incarnation life) {
  if (!lives.empty() && lives.back() == life) return;
  if (lives.size() >= kMostLives) lives.erase(lives.begin());
  lives.push_back(life);
}

/// Whether the data of the node that runs as `present` is missing the life `known`. Returns false if `known` is older
/// than all recorded lives, because they give no evidence about it.
inline bool lacks_life(Incarnation present, const Lives& lives, Incarnation known) {
  const auto is_known = [known](Incarnation life) { return life_of(life) == life_of(known); };
  return start_of(known) >= start_of(lives.empty() ? present : lives.front()) && !is_known(present) &&
         std::none_of(lives.begin(), lives.end(), is_known);
}

}  // namespace gavel
