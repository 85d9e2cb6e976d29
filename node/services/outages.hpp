// What a sale or an auction remembers about outages, so that it extends a closing neither twice nor forever.
#pragma once

#include <cstdint>

#include "common/base/features.hpp"
#include "common/wire/fields.hpp"
#include "node/services/service.hpp"

namespace gavel {

/// Returns false for an outage that extends nothing. Older feature levels take one of more than `former_limit` for a
/// clock error. No system clock spans three centuries, and that limit keeps every sum within 64 bits.
inline bool outage_counts(Duration length, Duration former_limit, Level level) {
  return length > Duration{} && length <= (has(level, Feature::long_outages) ? std::chrono::years(300) : former_limit);
}

/// An outage that has lasted until the entry that is being applied.
struct BiddingOutage {
  WallTime began;
  Duration recent{};  ///< The part that no earlier entry has declared.
  Duration owed{};    ///< The part for which closing times have not been extended.
  bool is_short = false;
};

/// The latest outage. It is declared repeatedly if entries are committed while it lasts.
struct LatestOutage {
  WallTime began;
  WallTime declared;
  WallTime compensated;
  GAVEL_FIELDS(began, declared, compensated);
  bool operator==(const LatestOutage&) const = default;

  BiddingOutage declare(const Context& context, Duration length, bool by_new_leader) {
    const WallTime start = context.time + -length;
    if (!has(context.level, Feature::stall_outages)) return {start, length, length};
    if (by_new_leader || start != began) began = declared = compensated = start;
    const Duration recent = context.time - declared;
    declared = context.time;
    return {start, recent, context.time - compensated, length < (by_new_leader ? 2s : 10s)};
  }
  void mark_compensated() { compensated = declared; }
};

/// Limits how far short outages extend one closing. On disks that stay slow, every request is a short outage.
struct ShortOutages {
  /// Enough to register and bid on the slowest supported disks, however short each extension is.
  static constexpr Duration kLimit = 90s;

  Duration added{};
  WallTime latest;  ///< When the last of them began.
  GAVEL_FIELDS(added, latest);
  bool operator==(const ShortOutages&) const = default;

  bool allows(const BiddingOutage& outage) const {
    return !outage.is_short || added < kLimit || latest == outage.began;
  }
  void add(const BiddingOutage& outage, Duration extension) {
    if (outage.is_short)
      *this = {added + extension, outage.began};
    else if (latest == outage.began)
      *this = {};  // It has turned out to be long, so the bidders must begin again.
  }
};

}  // namespace gavel
