// Lets a client keep the totals of each sale, and read again only the sales whose documents or payments have changed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::ledger {

/// A point in the ledger's history. The details let the ledger notice that a restore has replaced that history.
struct HistoryMark {
  std::uint64_t document = 0;  ///< The last ID.
  WallTime issued = {};
  std::uint64_t payment = 0;  ///< The last ID.
  std::uint64_t paid_document = 0;
  std::int64_t amount = 0;
  WallTime card_paid = {};  ///< The time of the latest completed card payment.
  GAVEL_FIELDS(document, issued, payment, paid_document, amount, card_paid);
  bool operator==(const HistoryMark&) const = default;
};

/// For admins.
struct AskChangedSales {
  static constexpr std::uint64_t kKind = 7085;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  HistoryMark since = {};
  GAVEL_FIELDS(since);
};
struct ChangedSales {
  static constexpr std::uint64_t kKind = 7086;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  /// False if the mark is empty or not in this ledger's history. Any sale may then have changed.
  bool is_complete = false;
  std::vector<std::string> sales = {};  ///< An empty ID stands for the shop.
  HistoryMark now = {};
  GAVEL_FIELDS(is_complete, sales, now);
};

}  // namespace gavel::ledger
