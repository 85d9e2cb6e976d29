// The closing date of the books. These messages belong to the families of office.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::ledger {

/// Nodes know no time zones, so the client works out all three fields. They are empty if no period is closed.
struct ClosedPeriod {
  std::string last_day = {};  ///< Such as "2026-12-31".
  std::string first_open_day = {};
  WallTime end = {};  ///< When the last day has ended in every time zone that the books use.
  bool contains(WallTime time) const { return end != WallTime{} && time < end; }
  GAVEL_FIELDS(last_day, first_open_day, end);
  bool operator==(const ClosedPeriod&) const = default;
};

struct SetClosingDate {
  static constexpr std::uint64_t kKind = 7393;
  static constexpr Level kSince = level_of(Feature::closed_periods);
  ClosedPeriod closed = {};
  std::optional<std::string> seen = {};  ///< If set, the command fails unless this is still the last day.
  GAVEL_FIELDS(closed, seen);
};
struct AskClosingDate {
  static constexpr std::uint64_t kKind = 7394;
  static constexpr Level kSince = level_of(Feature::closed_periods);
  GAVEL_FIELDS();
};
struct ClosingDate {
  static constexpr std::uint64_t kKind = 7395;
  static constexpr Level kSince = level_of(Feature::closed_periods);
  ClosedPeriod closed = {};
  GAVEL_FIELDS(closed);
};

}  // namespace gavel::ledger
