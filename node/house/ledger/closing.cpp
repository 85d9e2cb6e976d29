#include "node/house/ledger/closing.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {

ClosedPeriod Closing::period() const {
  const auto row = rows_.find(1);
  return row ? decoded<ClosedPeriod>(row->record) : ClosedPeriod();
}

Result<void> Closing::set(const SetClosingDate& command, WallTime now) {
  const ClosedPeriod& next = command.closed;
  if (const ClosedPeriod stored = period(); command.seen && command.seen != stored.last_day && next != stored)
    return fail("edit_conflict"_code, "another user has just changed the closing date. Check it, and try again");
  const bool has_days = is_plain_text(next.last_day, 10, 10) && is_plain_text(next.first_open_day, 10, 10);
  if (next != ClosedPeriod() && (!has_days || next.end <= WallTime{}))
    return fail("closing_date_invalid"_code, "invalid closing date: write it like 2026-12-31");
  if (next.end > now)
    return fail("closing_date_invalid"_code,
                "cannot close the books through " + next.last_day +
                    ": that day has not ended in all of your time zones. Choose a day before today");
  const auto row = rows_.find(1);
  if (next != ClosedPeriod())
    put_row(rows_, row, Row{1, {wire::encode(next)}});
  else if (row)
    rows_.remove(*row);  // An older client can back up the ledger only while this table is empty.
  return {};
}

Result<void> Closing::check_open(WallTime date) const {
  if (date == WallTime{} || sale::broken(sale::Mistake::books_in_closed_period)) return {};
  const ClosedPeriod closed = period();
  if (!closed.contains(date)) return {};
  return fail("period_closed"_code, "the books are closed through " + closed.last_day + ". Use the first open day, " +
                                        closed.first_open_day + ", or a later one");
}

WallTime Closing::open_time(WallTime time, WallTime now) const {
  const ClosedPeriod closed = period();
  if (!closed.contains(time) || sale::broken(sale::Mistake::keeps_closed_dates)) return time;
  return std::min(closed.end + std::chrono::hours(12), now);
}

}  // namespace gavel::ledger
