// A sale's books as tables: sale export, sale bidders, lot bids.
#include "client/cli/house/sale/export.hpp"

#include "client/cli/house/sale/book_file.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/step_line.hpp"
#include "client/house/files/file_client.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/sale_records.hpp"

namespace gavel::cli {
namespace {

void export_book(Context& context, const TypedWords& typed) {
  const std::string& what = typed["WHAT"];
  const BookFile file(typed["TO"], typed["--decimal"]);
  need(staff::check_export({.name = what, .party = typed["--bidder"], .lots = typed["--lots"]}));
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  confirm_replacing(context, typed["TO"]);
  FileClient files(context.settings);
  auto source = typed.has("--file") ? staff::DocumentSource() : staff::DocumentSource(context.cluster(), files);
  const staff::Export made = need(staff::export_sale(source, opened.sale,
                                                     {.name = what,
                                                      .printed = file.is_printed(),
                                                      .party = typed["--bidder"],
                                                      .lots = typed["--lots"],
                                                      .own_name = [&context] { return own_bidder(context); },
                                                      .progress = step_line()}));
  file.write(context, made);
  if (file.is_pdf() && !typed.has("--file") && !typed.has("--bidder") && sheet::is_among(what, "invoices settlements"))
    store_issued_files(context, opened.id());
}

void list_with_names(Context& context, const office::Parts<office::Book>& book, const office::SaleRecords& records) {
  list_book(context, staff::BidderNames(context.cluster(), records.bidders).with_column(book));
}

void list_bidders(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  office::SaleRecords records{opened.view};
  need(opened.sale.more_bidders(records.bidders));
  list_with_names(context, office::in_one_part(office::book_type("bidders").make(records)), records);
}

void list_bids_of_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  office::SaleRecords records{opened.view};
  records.bids.push_back({address.lot, need(opened.sale.bids(address.lot, true))});
  need(opened.sale.more_bidders(records.bidders));
  list_with_names(context, office::bids_in_parts(records), records);
}

}  // namespace

void add_sale_export(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, list_bidders, "bidders",
              "List the registered bidders with their paddles and limits (clerk or admin)", "sale bidders winter")
      .of_sale();
  SaleCommand(under.lot, context, list_bids_of_lot, "bids",
              "List all bids of a lot, with names and maximum bids (clerk or admin)", "lot bids winter/12A")
      .of_lot();
  SaleCommand(under.sale, context, export_book, "export",
              "Export a sale's books to a file. Buyers can export their own invoices",
              "sale export winter results results.xlsx\nsale export winter invoices invoices.pdf\nsale export winter "
              "settlements sue.csv --bidder sue --decimal comma\nsale export winter consignments brought.pdf")
      .of_sale()
      .needs("WHAT", "What to export")
      .one_of(staff::export_names())
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, or .pdf or .html to print (default: show a table)")
      .takes("--bidder NAME", "Export only this buyer or seller")
      .takes("--lots NUMBERS", "Put only these lots, such as 1,2,12A, on the receipts for consignments or returns")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"})
      .or_of_file();
}

}  // namespace gavel::cli
