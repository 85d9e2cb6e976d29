// Gives documents their numbers. A number is a prefix and a serial, such as "winter-" and "0007". Serials have no gaps.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/ledger/records.hpp"
#include "node/services/service.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class Numbering {
 public:
  Numbering(SQLite::Database& database, shop::RowSum& sum)
      : series_(database, sum), counters_(database, sum), any_counter_(database, "LIMIT 1") {}

  /// Call it before each command. A restore or a recovery makes the log index jump, and then a new series starts,
  /// because the entries that were lost may have used further numbers of the old one.
  void observe(const Context& context);
  /// Call it in a cluster that was restored. If this ledger has no numbers yet, the backup may predate an earlier
  /// ledger, so a series starts.
  void on_restored_cluster(const Context& context);
  /// `sale_series` applies until the ledger has a series of its own.
  std::string next(const Document& document, const std::string& sale_series);
  /// Empty until the first restore.
  std::string series() const { return series_.find(1).value_or(SeriesRow{}).name; }
  /// Makes sure that a number which a sale issued is not issued again.
  void reserve(const std::string& number);

  std::uint64_t count() const { return series_.count() + counters_.count(); }

 private:
  struct SeriesRow {
    static constexpr std::string_view kTable = "series";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    std::uint64_t log_index = 0;  ///< Of a recent command.
    std::string name = {};        ///< Empty until the first restore.
    GAVEL_FIELDS(id, log_index, name);
  };
  struct CounterRow {
    static constexpr std::string_view kTable = "counters";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string prefix = {};
    std::uint64_t serial = 0;  ///< The last one that was used.
    GAVEL_FIELDS(prefix, serial);
  };

  shop::Table<SeriesRow> series_;
  shop::Table<CounterRow> counters_;
  shop::Selection<CounterRow> any_counter_;
};

/// The key of an attempt to pay an invoice by card. It has the form that 1.0.0 used, and it repeats after a restore of
/// an invoice that was in the backup, which prevents a second charge.
std::string payment_key(const std::string& sale_identity, const Statement& invoice);

}  // namespace gavel::ledger
