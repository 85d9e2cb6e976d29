// The commands that rearrange a draft's lots and change a sale's schedule. The reply is Done.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// A lot that is added to a running sale opens after this time, so that staff can finish it first.
inline constexpr Duration kLateLotDelay = std::chrono::minutes(5);

struct NewLotNumber {
  std::string lot = {};
  std::string to = {};
  GAVEL_FIELDS(lot, to);
};
/// Applies all changes or none, so lots can swap their numbers. The gateway accepts it only for a draft.
struct EditLots {
  static constexpr std::uint64_t kKind = 6200;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  std::vector<std::string> remove = {};
  std::vector<NewLotNumber> renumber = {};
  std::optional<std::uint64_t> edition = {};  ///< Of the catalogue that the numbers refer to.
  GAVEL_FIELDS(remove, renumber, edition);
};
/// Every amount keeps its figure. The gateway accepts it only for a draft.
struct SetCurrency {
  static constexpr std::uint64_t kKind = 6220;
  static constexpr Level kSince = level_of(Feature::charity_sales);
  std::string currency = {};
  GAVEL_FIELDS(currency);
};
/// As Schedule, but for all lots that have not ended. Once the sale has bids, no lot can close earlier than before.
/// Until then, lots whose time has run out get the new times too.
struct Reschedule {
  static constexpr std::uint64_t kKind = 6201;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  WallTime start = {};  ///< 0: now. In a sale with bids, open lots stay open.
  WallTime end = {};
  Duration every = {};
  Duration length = {};
  std::string reason = {};  ///< Required once the sale has bids.
  GAVEL_FIELDS(start, end, every, length, reason);
};
/// From the leader: the mail queue has the news of this change for the paddles below `next`, or for all if it is 0.
struct ScheduleAnnounced {
  static constexpr std::uint64_t kKind = 6202;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  WallTime changed = {};
  Paddle next = 0;
  GAVEL_FIELDS(changed, next);
  bool operator==(const ScheduleAnnounced&) const = default;
};

}  // namespace gavel::sale
