#include "client/house/office/books/booking_days.hpp"

#include "client/house/office/books/ledger_books.hpp"
#include "client/print/zones.hpp"

namespace gavel::office {

Result<ledger::ClosedPeriod> period_through(const std::string& last_day, const std::set<std::string>& zones) {
  const auto start = cli::parse_time(last_day + " 00:00", "UTC");
  if (!start || day_of(*start, "UTC") != last_day)
    return fail("closing_date_invalid"_code, "invalid closing date: write it like 2026-12-31");
  // A clock change can skip midnight, so this searches for it. Every zone's offset is a multiple of 15 minutes.
  WallTime end = *start;
  for (const std::string& zone : zones)
    while (end < *start + std::chrono::days(2) && day_of(end, zone) <= last_day) end = end + std::chrono::minutes(15);
  return ledger::ClosedPeriod{
      .last_day = last_day, .first_open_day = day_of(*start + std::chrono::days(1), "UTC"), .end = end};
}

std::string sale_day_of(const ledger::Document& document) {
  const bool was_supplied = document.supplied != WallTime{} && document.supplied < document.issued;
  return day_of(was_supplied ? document.supplied : document.issued, document.zone);
}

}  // namespace gavel::office
