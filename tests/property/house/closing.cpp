#include "tests/property/house/closing.hpp"

#include "client/house/office/bank/values.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::house {
namespace {

std::int64_t day_number_of(WallTime time) { return time.micros / 86'400'000'000; }
WallTime start_of_day(std::int64_t day) { return WallTime{} + std::chrono::days(day); }
std::string name_of_day(std::int64_t day) { return bank::print_day(static_cast<bank::Day>(day)); }

/// Debits and credits count separately, because the two rows of an offset would cancel each other.
DailyTotals totals_of_closed_days(World& world) {
  DailyTotals totals;
  for (const ledger::JournalRow& row : ledger::journal_of(world.client.documents(ledger::AskDocuments{}))) {
    if (day_number_of(row.time) >= world.first_open_day) continue;
    const std::string tax_code =
        (row.tax_side == ledger::TaxSide::input ? " input-" : " output-") + std::to_string(row.tax_rate.rate());
    totals[name_of_day(day_number_of(row.time)) + (row.amount > 0 ? " debit " : " credit ") +
           std::string(words_for(row.account)) + tax_code + ' ' + row.supply_code] += row.amount;
  }
  return totals;
}

bool let_days_pass(World& world) {
  world.cluster.pass_days(world.random.between(1, 2));
  world.narrate("it is " + today_in(world));
  return true;
}

bool set_first_open_day(World& world, std::int64_t day) {
  check_closed_period(world);
  ledger::SetClosingDate command;
  if (day != 0) command.closed = {name_of_day(day - 1), name_of_day(day), start_of_day(day)};
  const bool is_done = world.did("staff set the closing date to '" + command.closed.last_day + "'",
                                 world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, command));
  if (is_done != (day <= day_number_of(world.cluster.time())))
    world.violated(Rule::closing, is_done ? "staff can close today" : "staff cannot close a past day");
  if (!is_done) return false;
  world.first_open_day = day;
  world.closed_totals = totals_of_closed_days(world);
  world.saw("a period with entries is closed", !world.closed_totals.empty());
  return true;
}

/// Staff mostly close yesterday. They also move the date back, and try to close today.
bool close_some_period(World& world) {
  if (world.random.chance(0.7)) let_days_pass(world);
  const std::int64_t shift = world.random.chance(0.6) ? 0 : world.random.between(-3, 1);
  return set_first_open_day(world, day_number_of(world.cluster.time()) + shift);
}

bool reopen_all_periods(World& world) { return set_first_open_day(world, 0); }

}  // namespace

std::string today_in(const World& world) { return name_of_day(day_number_of(world.cluster.time())); }

Response with_typed_date(World& world, const std::function<Response(WallTime)>& send) {
  if (!world.options.draws_closings || world.random.chance(0.5)) return send({});
  const std::int64_t day = day_number_of(world.cluster.time()) - world.random.between(0, 3);
  Response response = send(start_of_day(day) + std::chrono::hours(12));
  const std::string code = wire::refusal_code_in(response.bytes);
  world.narrate("  staff type the date " + name_of_day(day) + ' ' + code);
  world.saw("a closed date is refused", code == "period_closed");
  if (code == "period_closed" && day >= world.first_open_day) world.violated(Rule::closing, "an open day is refused");
  if (code == "period_closed" || code == "payment_date_invalid") return send({});
  return response;
}

void check_closed_period(World& world) {
  if (world.first_open_day == 0) return;
  DailyTotals changes = totals_of_closed_days(world);
  for (const auto& [key, amount] : world.closed_totals) changes[key] -= amount;
  for (const auto& [key, change] : changes)
    if (change != 0) world.violated(Rule::closing, "a closed period changed by " + euros(change) + ": " + key);
}

Actions closing_actions() {
  return {{"close a period", 12, close_some_period},
          {"reopen all periods", 1, reopen_all_periods},
          {"let days pass", 3, let_days_pass}};
}

}  // namespace gavel::house
