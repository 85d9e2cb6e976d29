// lot cancel.
#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/open_runs.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {
namespace {

void cancel_lot_sale(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  const sale::CancelSale cancel{address.lot, typed["--reason"], typed_paddle(typed, "--paddle")};
  auto opened = open_sale(context, address.sale);
  const ledger::DocumentId known = need(context.cluster().call(ledger::AskChangedSales{})).now.document;
  need(opened.sale.call(cancel, Remedy::see_invoices));

  const sale::LotView lot = need(opened.sale.call(sale::AskStory{address.lot})).lot.view;
  Row row = lot_row(opened.id(), lot).row;
  row["documents"] = Row::array();
  std::string text = "cancelled the sale of " + opened.id() + "/" + lot.number;
  auto issued = need(read_statements(context.cluster(), {.sale = opened.id(), .after = known}));
  std::erase_if(issued, [&cancel](const ledger::Statement& one) {
    return one.document.corrects == 0 || one.document.reason != cancel.reason;
  });
  store_issued_files(context, issued);
  for (const ledger::Statement& one : issued) {
    const ledger::Document& document = one.document;
    row["documents"].push_back(office::document_row(one));
    text += "\n" + std::string(words_for(document.kind)) + " " + document.number + " takes " +
            opened.money(-ledger::total_of(document)) + " off " + document.corrects_number;
    const ledger::Statement original = need(find_statement(context.cluster(), document.corrects_number));
    for (const auto& [number, run] : need(staff::open_runs_of(context.cluster(), {original})).paying)
      text += "; the open payout run " + std::to_string(run) + " still pays it";
    if (const sale::Amount balance = ledger::balance_of(original); balance < 0)
      text +=
          (is_for_consignor(document.kind) ? "; the consignor owes " : "; the buyer is owed ") + opened.money(-balance);
  }
  context.output().record(row, text);
}

}  // namespace

void add_lot_cancellation(args::Command& lot, Context& context) {
  SaleCommand(lot, context, cancel_lot_sale, "cancel",
              "Cancel the sale of a lot that was returned or not paid for (admin)\n\n"
              "Credits the buyer, corrects the settlement, and leaves the lot unsold so that you can sell it again.",
              "lot cancel winter/12A --reason Returned\nlot cancel winter/14 --paddle 218 --reason \"Not paid\"")
      .of_lot()
      .with_reason()
      .takes("--paddle N", "Refuse if the lot is sold to another paddle. This makes the command safe to retry");
}

}  // namespace gavel::cli
