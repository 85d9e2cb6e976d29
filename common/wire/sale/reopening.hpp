// The messages that reopen the lots that closed while bidders could not reach the site.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// Reopens the lots that AskReopenable lists. They keep their order and the intervals between their closings. The reply
/// is Done.
struct ReopenLots {
  static constexpr std::uint64_t kKind = 6400;
  static constexpr Level kSince = level_of(Feature::site_outages);
  WallTime since = {};
  WallTime end = {};  ///< Of the first lot.
  std::string reason = {};
  WallTime through = {};                    ///< If set, lots that closed after this time stay closed.
  std::optional<std::uint32_t> count = {};  ///< If set, the command is refused unless it reopens that many lots.
  GAVEL_FIELDS(since, end, reason, through, count);
};

/// Lists the unbilled English lots that closed by the clock at that time or later.
struct AskReopenable {
  static constexpr std::uint64_t kKind = 6401;
  static constexpr Level kSince = level_of(Feature::site_outages);
  WallTime since = {};
  GAVEL_FIELDS(since);
};
struct Reopenable {
  static constexpr std::uint64_t kKind = 6402;
  static constexpr Level kSince = level_of(Feature::site_outages);
  std::vector<LotView> lots = {};         ///< In the order in which they closed.
  std::vector<std::string> skipped = {};  ///< The numbers of the other lots that closed by the clock since then.
  bool disclosed = false;                 ///< The sale has published the maximum bids of these lots.
  GAVEL_FIELDS(lots, skipped, disclosed);
};

/// For gavel-mail: the reopened lots on which a recipient has bid, while they are open or if the recipient lost them.
struct AskReopened {
  static constexpr std::uint64_t kKind = 6403;
  static constexpr Level kSince = level_of(Feature::site_outages);
  std::uint64_t person = 0;
  std::string account = {};
  GAVEL_FIELDS(person, account);
};
struct Reopened {
  static constexpr std::uint64_t kKind = 6404;
  static constexpr Level kSince = level_of(Feature::site_outages);
  WallTime first_end = {};       ///< 0 if there is no such lot.
  std::vector<MyLot> lots = {};  ///< Those on which the recipient has bid, without `fate` and `highest`.
  GAVEL_FIELDS(first_end, lots);
};

}  // namespace gavel::sale
