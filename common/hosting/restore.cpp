#include "common/hosting/restore.hpp"

#include <algorithm>
#include <utility>

#include "common/order/applier.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/codec.hpp"

namespace gavel::hosting {

Level level_of(const wire::SnapshotRecord& snapshot) {
  const auto state = wire::decode<order::AppliedState>(*snapshot.state.joined());
  return state ? state->level : kFirstLevel;
}

Result<void> check_level(Level level, const std::string& remedy) {
  if (level <= kLevel) return {};
  return fail("has data of a newer version (feature level " + std::to_string(level) + "); " + remedy);
}

// A session's ID has room for 44 bits of a log index, and members ignore terms from 2^48 on.
bool can_skip_ahead(const wire::SnapshotRecord& snapshot) {
  return snapshot.slot.value < std::uint64_t{1} << 43U && snapshot.term.round < std::uint64_t{1} << 47U;
}

order::Recovered skipped_ahead(wire::SnapshotRecord snapshot, WallTime now) {
  constexpr std::uint64_t kRoundsSkipped = std::uint64_t{1} << 20U;
  constexpr Duration kShortestEntry = 50us;
  const Duration age = std::clamp<Duration>(now - snapshot.stamp, Duration{}, 366 * 24h);
  snapshot.slot.value += wire::kSlotsSkipped + static_cast<std::uint64_t>(age / kShortestEntry);
  const wire::Term promised{.round = snapshot.term.round + kRoundsSkipped, .uid = snapshot.term.uid};
  return {.promised = promised, .snapshot = std::move(snapshot), .entries = {}};
}

}  // namespace gavel::hosting
