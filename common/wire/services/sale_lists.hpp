// Queries across all sales that have replicas. A client sends them to the metadata group, and its gateway responds
// from its own replicas of the sales.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/ids.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/money_field.hpp"

namespace gavel::directory {

/// The public fields that a list of sales shows.
struct SaleSummary {
  std::string sale = {};
  GroupId group = {};
  std::string title = {};
  std::string description = {};
  Bytes cover = {};  ///< The hash of the cover, or else of the first lot's photograph.
  std::string zone = {};
  WallTime start = {};
  WallTime first_end = {};
  WallTime last_end = {};  ///< Once all lots have ended, when the last one really closed.
  WallTime archived = {};
  std::uint32_t lots = 0;
  std::uint32_t planned = 0;
  std::uint32_t open = 0;  ///< Includes paused lots.
  std::uint32_t sold = 0;
  bool live = false;
  Money hammer = {};
  bool paused = false;
  GAVEL_FIELDS(sale, group, title, description, cover, zone, start, first_end, last_end, archived, lots, planned, open,
               sold, live, hammer, paused);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::listed_pauses) ? 17 : 16; }

  bool is_past() const { return archived != WallTime{} || (lots > 0 && planned == 0 && open == 0); }
};

struct AskSaleSummaries {
  static constexpr std::uint64_t kKind = 1670;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  GAVEL_FIELDS();
};
/// Omits drafts, and any sale whose replica on the gateway has no state or no leader.
struct SaleSummaries {
  static constexpr std::uint64_t kKind = 1671;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::vector<SaleSummary> sales = {};
  GAVEL_FIELDS(sales);
};

struct OwnSale {
  std::string sale = {};
  GroupId group = {};
  bool draft = false;
  WallTime ended = {};  ///< 0 until all lots have ended.
  GAVEL_FIELDS(sale, group, draft, ended);
};

struct AskOwnSales {
  static constexpr std::uint64_t kKind = 1672;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  GAVEL_FIELDS();
};
/// The sales in which the caller's login has a paddle, and those for which the gateway cannot rule that out.
struct OwnSales {
  static constexpr std::uint64_t kKind = 1673;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::vector<OwnSale> sales = {};
  GAVEL_FIELDS(sales);
};

}  // namespace gavel::directory
