// Limits how often an account's password can be guessed from all addresses together. The limit does not apply to the
// addresses from which the owner has logged in before, so that guessing cannot lock the owner out.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/time.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct FailuresRow {
  static constexpr std::string_view kTable = "account_failures";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  std::uint32_t in_a_row = 0;
  WallTime last = {};
  GAVEL_FIELDS(account, in_a_row, last);
};
struct KnownPlaceRow {
  static constexpr std::string_view kTable = "known_places";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::string account = {};
  std::string place = {};
  std::uint32_t failures = 0;
  WallTime used = {};
  GAVEL_FIELDS(account, place, failures, used);
};

class FailureCap {
 public:
  /// After this many failures in a row, unknown addresses get one attempt in each `kWait`.
  static constexpr std::uint32_t kMaxFailures = 100;
  static constexpr Duration kWait = std::chrono::minutes(15);
  /// The count starts again after this long without a failure.
  static constexpr Duration kForgotten = std::chrono::hours(24);
  /// An address is no longer known after this many failures in a row.
  static constexpr std::uint32_t kMaxFailuresOfKnown = 20;
  static constexpr std::size_t kMaxKnown = 16;

  FailureCap(SQLite::Database& database, RowSum& sum);

  /// Attempts from this place are refused until then.
  WallTime wait(const std::string& account, const std::string& place) const;
  bool knows(const std::string& account, const std::string& place) const {
    return known_.find(account, place).has_value();
  }
  void failed(WallTime now, const std::string& account, const std::string& place);
  void succeeded(WallTime now, const std::string& account, const std::string& place);
  void clear_failures(const std::string& account);
  /// Forgets the failures and the known places.
  void forget(const std::string& account);

  std::uint64_t count() const { return failures_.count() + known_.count(); }

 private:
  Table<FailuresRow> failures_;
  Table<KnownPlaceRow> known_;
  Selection<KnownPlaceRow> known_of_;
};

}  // namespace gavel::shop
