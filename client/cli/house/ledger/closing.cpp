// ledger close.
#include "client/house/staff/closing.hpp"

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_books.hpp"

namespace gavel::cli {
namespace {

void show_or_set_closing_date(Context& context, const TypedWords& typed) {
  const std::string& day = typed["DATE"];
  const bool removes = typed.has("--remove");
  if (removes && !day.empty()) fail_with(Exit::usage, "specify either a date or --remove");
  typed_right("", office::check_period({.to = day}));
  const ledger::ClosedPeriod closed = need(removes || !day.empty() ? staff::close_books(context.cluster(), day, {})
                                                                   : staff::closed_period(context.cluster()));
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
