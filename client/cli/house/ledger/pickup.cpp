// ledger pickup, collected and shipped.
#include <algorithm>
#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/bank_lines.hpp"

namespace gavel::cli {
namespace {

/// Works for an archived sale too, because lots can wait longer than a sale stays open. Returns the listed lots.
template <class Filter>
std::vector<std::string> print_pickups(Context& context, const std::string& sale, const char* if_empty,
                                       Filter is_listed) {
  const auto statements = need(read_statements(context.cluster(), {.sale = sale}));
  if (statements.empty()) open_sale(context, sale);
  Section section = sale_section("lots", "paddle name lot title invoice open state note", if_empty);
  const auto deliveries = need(read_entries(context.cluster(), sale)).deliveries;
  std::vector<ledger::PickupRow> rows = ledger::pickup_list(statements, deliveries);
  for (const ledger::Delivery& one : deliveries)
    if (!statements.empty() && one.lot.ends_with(" (returned)"))
      rows.push_back({one.paddle, {}, one.lot, {}, 0, {}, 0, one});
  std::vector<std::string> lots;
  for (const ledger::PickupRow& row : rows) {
    if (!is_listed(row)) continue;
    section.rows.push_back(office::pickup_row(row, statements.front().document.currency));
    lots.push_back(row.lot);
  }
  context.output().list(section);
  return lots;
}

void list_pickups(Context& context, const TypedWords& typed) {
  const auto paddles = typed_invoice_paddles(context, typed);
  const std::string& sale = typed["SALE"];
  const auto lots = print_pickups(context, sale, "no invoiced lots are waiting", [&](const ledger::PickupRow& row) {
    return (paddles.empty() || paddles.contains(row.paddle)) &&
           (typed.has("--all") || row.delivery.state == ledger::Handover::waiting);
  });
  if (const std::string warning = staff::debited_lots_warning(context.cluster(), sale, lots); !warning.empty())
    std::cerr << "gavel: warning: " << harmless(warning) << '\n';
}

template <ledger::Handover State>
void mark_lots(Context& context, const TypedWords& typed) {
  if (!typed.has("LOT") && !typed.has("--paddle")) fail_with(Exit::usage, "specify the lots, or a buyer with --paddle");
  const ledger::MarkLots mark{typed["SALE"],
                              typed_list(typed, "LOT"),
                              typed_paddle(typed, "--paddle"),
                              typed.has("--undo") ? ledger::Handover::waiting : State,
                              typed["--note"],
                              typed.has("--unpaid"),
                              typed.has("--force")};
  const auto marked = need(context.cluster().call(mark)).lots;
  print_pickups(context, mark.sale, "",
                [&](const ledger::PickupRow& row) { return std::ranges::count(marked, row.lot) > 0; });
}

void takes_lots(SaleCommand command, const char* about_note) {
  command.of_sale()
      .takes_many("LOT", "The lot numbers (default: all lots of --paddle)")
      .takes("--paddle N", "Mark this buyer's lots")
      .takes("--note TEXT", about_note)
      .flag("--unpaid", "Release the lots although their invoice is not paid in full")
      .flag("--force", "Release the lots although their invoice is out of date or its payment is disputed")
      .flag("--undo", "Mark the lots as waiting again");
}

}  // namespace

void add_ledger_pickup(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, list_pickups, "pickup",
              "List the invoiced lots that are waiting to be collected or shipped",
              "ledger pickup winter\nledger pickup winter --paddle 218")
      .of_sale()
      .takes("--paddle N", "List only this buyer's lots")
      .flag("--all", "Include lots that were collected or shipped");
  takes_lots(SaleCommand(ledger, context, mark_lots<ledger::Handover::collected>, "collected", "Mark lots as collected",
                         "ledger collected winter --paddle 218\nledger collected winter 12A 14"),
             "Record who collected them");
  takes_lots(SaleCommand(ledger, context, mark_lots<ledger::Handover::shipped>, "shipped", "Mark lots as shipped",
                         "ledger shipped winter --paddle 218 --note \"DHL 00340434\""),
             "Record the carrier and the tracking number");
}

}  // namespace gavel::cli
