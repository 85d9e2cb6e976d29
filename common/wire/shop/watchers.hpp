// How a sale's leader learns who watches its lots.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/level.hpp"
#include "common/wire/fields.hpp"

namespace gavel::customers {

/// The most watchers in one reply.
inline constexpr std::size_t kMaxWatchers = 150;

struct Watcher {
  std::string lot = {};
  std::string account = {};
  GAVEL_FIELDS(lot, account);
};

/// Lists the watchers of these lots that come after `after`. It changes nothing. The reply is Watchers.
struct ListWatchers {
  static constexpr std::uint64_t kKind = 4080;
  static constexpr Level kSince = 3;
  std::string sale = {};
  std::vector<std::string> lots = {};
  Watcher after = {};
  GAVEL_FIELDS(sale, lots, after);
};

/// Sorted by lot and account. A full page may be followed by another.
struct Watchers {
  static constexpr std::uint64_t kKind = 4081;
  static constexpr Level kSince = 3;
  std::vector<Watcher> watchers = {};
  GAVEL_FIELDS(watchers);
};

}  // namespace gavel::customers
