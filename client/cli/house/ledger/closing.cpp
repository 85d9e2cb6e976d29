// ledger close.
#include "client/house/staff/closing.hpp"

#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/staff/open_work.hpp"

namespace gavel::cli {
namespace {

void warn_of_open_work(Context& context, const std::string& last_day) {
  const auto warn = [](const std::string& text) { std::cerr << "gavel: warning: " << harmless(text) << '\n'; };
  const auto work = staff::open_work(context.cluster(), last_day);
  if (!work) return warn("cannot check the period for open work: " + work.error().message);
  for (const staff::OpenBankTotal& open : work->bank_lines)
    warn("the period has " + plural(open.count, "open bank line") + " of " + format(open.amount) +
         ". See gavel ledger bank lines");
  for (const staff::UnconfirmedRun& run : work->payout_runs)
    warn("payout run " + std::to_string(run.run) + " of " + format(run.total) + " on " + run.day +
         " is not confirmed. See gavel ledger payouts list");
  for (const staff::UninvoicedSale& one : work->uninvoiced)
    warn(one.problem.empty()
             ? format(one.amount) + " of sale " + one.sale + " is not invoiced. Run gavel sale bill " + one.sale
             : "cannot check whether sale " + one.sale + " is invoiced: " + one.problem);
}

void show_or_set_closing_date(Context& context, const TypedWords& typed) {
  const std::string& day = typed["DATE"];
  const bool removes = typed.has("--remove");
  if (removes && !day.empty()) fail_with(Exit::usage, "specify either a date or --remove");
  typed_right("", office::check_period({.to = day}));
  ledger::ClosedPeriod closed = need(staff::closed_period(context.cluster()));
  if (removes || !day.empty()) {
    if (day < closed.last_day)
      confirm(context, "the books are closed through " + closed.last_day + "; reopen " +
                           (removes ? "all days?" : "the days after " + day + "?"));
    closed = need(staff::close_books(context.cluster(), day, closed.last_day));
    if (!removes) warn_of_open_work(context, day);
  }
  context.output().record(SaleRow().text("last_day", closed.last_day).text("first_open_day", closed.first_open_day).row,
                          closed.last_day.empty() ? "the books have no closing date"
                                                  : "the books are closed through " + closed.last_day +
                                                        "; the first open day is " + closed.first_open_day);
}

}  // namespace

void add_ledger_closing(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, show_or_set_closing_date, "close", "Show or set the closing date of the books (admin)",
              "ledger close\nledger close 2026-12-31\nledger close --remove")
      .takes("DATE", "Allow no new entry on or before this day, which must be before today")
      .flag("--remove", "Remove the closing date, which reopens all days");
}

}  // namespace gavel::cli
