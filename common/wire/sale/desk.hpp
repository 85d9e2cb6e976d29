// What a clerk's desk reads from the sale, so that its commands can name what the clerk saw.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/features.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

enum class StepKind : std::uint8_t {
  opening = 0,
  floor_bid = 1,
  telephone_bid = 2,
  asking_price = 3,
  going = 4,
  knock_down = 5,
  sale = 6,
  pass = 7
};
constexpr bool is_known(StepKind kind) { return kind <= StepKind::pass; }

/// A clerk's step that Call::undo can reverse.
struct ClerkStep {
  std::string id = {};  ///< An opaque value for Desk::step. Online bids do not change it.
  StepKind kind = StepKind::opening;
  std::string lot = {};
  Amount amount = 0;  ///< The bid, the asking price or the hammer price. 0 for the other kinds.
  /// Undo leads to a step with a lower position, unless a clerk has added a step since.
  std::uint32_t position = 0;
  GAVEL_FIELDS(id, kind, lot, amount, position);
  bool operator==(const ClerkStep&) const = default;
};

struct AskDesk {
  static constexpr std::uint64_t kKind = 6432;
  static constexpr Level kSince = level_of(Feature::named_steps);
  GAVEL_FIELDS();
};

struct DeskView {
  static constexpr std::uint64_t kKind = 6433;
  static constexpr Level kSince = level_of(Feature::named_steps);
  std::optional<LotView> lot = {};     ///< The lot on the desk.
  std::uint64_t leading = 0;           ///< The number of its high bid, or 0 if it has none.
  std::optional<ClerkStep> step = {};  ///< The step that Call::undo would reverse.
  WallTime paused = {};                ///< When the pause of the sale, or else of that lot, began.
  GAVEL_FIELDS(lot, leading, step, paused);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::seen_results) ? 4 : 3; }
};

}  // namespace gavel::sale
