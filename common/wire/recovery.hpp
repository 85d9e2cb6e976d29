// Distinguishes the history of a recovered group from its history before the recovery.
//
// A recovered group keeps its number, but continues far ahead of its former terms and log indexes. Terms that no
// election could have reached identify the new history, so a former member needs no other evidence to step aside.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/base/time.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::wire {

/// A term this many rounds ahead of another comes from a recovery. A restore from a backup skips only half as many.
inline constexpr std::uint64_t kRecoveryRounds = std::uint64_t{1} << 21U;
/// A recovery skips at least this many log indexes, so that it reuses no index and no session ID of a lost entry.
inline constexpr std::uint64_t kRecoverySlots = std::uint64_t{1} << 28U;

/// Whether the group was recovered between the two terms.
constexpr bool recovered_since(const Term& former, const Term& later) {
  return later.round >= former.round + kRecoveryRounds;
}

/// The same for two log indexes, such as the last one that a watcher saw and the one at which its events resume.
constexpr bool recovered_since(Slot former, Slot later) { return later.value >= former.value + kRecoverySlots / 2; }

/// The round in which a recovered group continues. It follows the clock, so that of two recoveries that know nothing
/// of each other, the later one replaces the earlier one, provided that they are 32 seconds apart.
inline std::uint64_t round_of_recovery(const Term& promised, WallTime now) {
  constexpr std::int64_t kLatestSecond = 4'000'000'000;  // This keeps the round below the protocol's limit of 2^48.
  const auto seconds = static_cast<std::uint64_t>(std::clamp<std::int64_t>(now.micros / 1'000'000, 0, kLatestSecond));
  return std::max(promised.round + 2 * kRecoveryRounds, seconds << 16U);
}

/// The log index at which a recovered group continues. `age` is the time since the survivor's last entry. The gap
/// stays below kSlotsSkipped / 2, because a client takes a larger one for a restore of the whole cluster.
inline Slot slot_of_recovery(Slot last, Duration age) {
  constexpr Duration kShortestSlot = std::chrono::microseconds(250);
  const auto missed = static_cast<std::uint64_t>(std::max(age, Duration()) / kShortestSlot);
  return {last.value + kRecoverySlots + std::min(missed, kRecoverySlots)};
}

}  // namespace gavel::wire
