// The commands by which staff decide a lot's result: the hammer's first step, and results that they enter themselves.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/sale/records.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::sale {

/// LotView::calls of a lot that is knocked down. Its state is `paused`, which older clients understand.
inline constexpr std::uint32_t kKnockedDown = 3;
/// The most results in one EnterResults.
inline constexpr std::size_t kMaxResults = 1'000;

/// Stops the bidding on the live lot while the clerk identifies the buyer. Call::hammer or Call::pass then ends the
/// lot, and Call::undo resumes the bidding.
struct KnockDown {
  static constexpr std::uint64_t kKind = 6430;
  static constexpr Level kSince = level_of(Feature::sale_day);
  std::string lot = {};
  Amount amount = 0;
  std::optional<std::uint64_t> bids = {};     ///< As in Desk.
  std::optional<std::uint64_t> leading = {};  ///< As in Desk.
  GAVEL_FIELDS(lot, amount, bids, leading);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::named_steps) ? 4 : 3; }
};

/// The buyer and the hammer price of a sold lot.
struct SeenResult {
  Paddle paddle = 0;
  Amount price = 0;
  GAVEL_FIELDS(paddle, price);
  bool operator==(const SeenResult&) const = default;
};

/// A paddle and a price of 0 mean that the lot is not sold.
struct EnteredResult {
  std::string lot = {};
  Paddle paddle = 0;
  Amount price = 0;
  std::string lot_id = {};              ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  std::optional<SeenResult> seen = {};  ///< If set, the command fails unless the lot is still sold like this.
  GAVEL_FIELDS(lot, paddle, price, lot_id, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::seen_results)) return 5;
    return has(level, Feature::checked_edits) ? 4 : 3;
  }
};

/// Records all of these results, or none. No lot opens for bidding. A result that a lot already has is skipped.
struct EnterResults {
  static constexpr std::uint64_t kKind = 6431;
  static constexpr Level kSince = level_of(Feature::sale_day);
  std::vector<EnteredResult> results = {};
  std::string reason = {};
  bool replace = false;  ///< Corrects lots that are already sold.
  /// Overrides the reserve, the start price, other bidders' bids and the buyer's bidding limit. Not for clerks.
  bool force = false;
  bool check_only = false;                    ///< The reply then lists the doubts, and is no refusal.
  bool by_clerk = false;                      ///< The gateway sets it.
  std::vector<std::string> handed_over = {};  ///< The gateway lists the lots that are collected or shipped.
  wire::Despite despite = {};
  GAVEL_FIELDS(results, reason, replace, force, check_only, by_clerk, handed_over, despite);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 8 : 6; }
};

}  // namespace gavel::sale
