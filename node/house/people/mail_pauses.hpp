// Whether the sender is paused because of trouble with the mail account, and for how long it was paused before.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/services/sql/table.hpp"

namespace gavel::mail {

/// The row exists only between a failure that may concern every message and the next success.
struct TroubleRow {
  static constexpr std::string_view kTable = "mail_trouble";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;
  /// The latest recipient that was refused for an unclear reason, and a hash of their domain. 0: none.
  std::uint64_t person = 0;
  std::uint32_t domain = 0;
  std::uint32_t failures = 0;  ///< Attempts that failed in this pause. 0: the sender is not paused.
  WallTime since = {};
  WallTime next_attempt = {};
  std::string reason = {};
  GAVEL_FIELDS(id, person, domain, failures, since, next_attempt, reason);

  bool is_paused() const { return failures != 0; }
};

struct PastPauseRow {
  static constexpr std::string_view kTable = "mail_pauses";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  WallTime ended = {};
  WallTime began = {};
  GAVEL_FIELDS(ended, began);
};

class Pauses {
 public:
  Pauses(SQLite::Database& database, shop::RowSum& sum)
      : trouble_(database, sum), past_(database, sum), ended_after_(database, "WHERE ended > ? ORDER BY ended") {}

  TroubleRow trouble() const { return trouble_.find(0).value_or(TroubleRow{}); }
  void save(const TroubleRow& row);
  /// Forgets the trouble, and ends the pause if there is one.
  void resume(WallTime now);
  /// For how much of the time from `from` to `now` the sender was paused.
  Duration paused_between(WallTime from, WallTime now) const;

  std::uint64_t count() const { return trouble_.count() + past_.count(); }

 private:
  shop::Table<TroubleRow> trouble_;
  shop::Table<PastPauseRow> past_;
  shop::Selection<PastPauseRow> ended_after_;
};

}  // namespace gavel::mail
