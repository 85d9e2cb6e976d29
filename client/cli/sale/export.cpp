// A sale's books as tables: sale export, sale bidders, lot bids.
#include "client/cli/sale/export.hpp"

#include <algorithm>
#include <set>

#include "client/cli/ledger/commands.hpp"
#include "client/cli/sale/book_file.hpp"
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/document_source.hpp"
#include "client/files/file_client.hpp"
#include "client/office/books/printed_books.hpp"
#include "client/sheet/text_file.hpp"
#include "client/staff/sale_records.hpp"
#include "common/bus/clock.hpp"
#include "common/ledger/released.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kLedgerBooks = "journal pickup receipts reminders";

/// `only` is one buyer or seller, or empty for all.
office::SaleRecords fetch_records(Context& context, OpenedSale& opened, const office::BookType& type,
                                  const std::string& only = {}) {
  office::SaleRecords records{opened.view};
  const bool by_seller = type.name == "settlements";
  if (by_seller) records.seller = only;
  if ((type.needs & office::kNeedsInvoices) != 0)
    records.invoices = by_seller ? need(opened.calls.invoices({})) : invoices_in_sight(context, opened, only);
  ProgressLine progress("reading the bids");
  need(staff::fetch_records(opened.calls, type.needs, records,
                            [&progress](std::size_t done, std::size_t all) { progress.show(done, all); }));
  return records;
}

/// The printed catalogue shows one picture of each lot. A backup or an archive is read without the file store.
void fetch_pictures(Context& context, OpenedSale& opened, office::SaleRecords& records, bool has_store) {
  FileClient files(context.settings);
  ProgressLine progress("reading the pictures");
  need(staff::fetch_pictures(opened.calls, has_store ? &files : nullptr, records,
                             [&progress](std::size_t done, std::size_t all) { progress.show(done, all); }));
}

/// Replaces the sale's own invoices or settlement previews with the ledger's documents, where it has them.
Documents printed_documents(Context& context, OpenedSale& opened, office::Book book, office::SaleRecords records,
                            bool is_live) {
  const bool is_invoices = book.name == "invoices";
  LedgerDocuments source(context, is_live ? nullptr : &opened.calls);
  const office::Statements issued =
      is_invoices || book.name == "settlements" ? source.of_sale(opened.id()) : office::Statements();
  Documents documents;
  if (is_invoices) {
    ProgressLine progress("laying out the invoices");
    for (const sale::Invoice& invoice : records.invoices) {
      const auto found = std::ranges::find_if(
          issued, [&](const ledger::Statement& one) { return one.document.number == invoice.name; });
      const ledger::Statement statement =
          found != issued.end() ? *found : office::statement_of(records.view, invoice, records.cluster_zone);
      documents.push_back(office::ledger_document(statement, source.options_for(statement.document)));
      progress.show(documents.size(), records.invoices.size());
    }
    return documents;
  }
  for (const ledger::Statement& one : issued) {
    // After a match or a merge, the catalogue names the consignor differently than the settlement does.
    std::set<std::wstring> names{office::seller_key(one.document.party.account)};
    if (const PartyKey& key = one.document.party.key; key.kind == PartyKind::person)
      names.insert(office::seller_key(key.text()));
    if (!is_for_consignor(one.document.kind) ||
        (!records.seller.empty() && !names.contains(office::seller_key(records.seller))))
      continue;
    documents.push_back(office::ledger_document(one, source.options_for(one.document)));
    std::erase_if(book.rows, [&](const Row& row) {
      return names.contains(office::seller_key(cell(row.at("seller")))) ||
             std::ranges::count(one.document.lines, cell(row.at("lot")), &ledger::Line::lot) > 0;
    });
  }
  if (book.name == "catalogue") fetch_pictures(context, opened, records, is_live);
  for (office::Document& list : documents_of(book, records, bus::wall_now()))
    documents.push_back(source.on_house_paper(std::move(list)));
  return documents;
}

void export_bids(Context& context, OpenedSale& opened, office::SaleRecords& records, const BookFile& file,
                 bool is_live) {
  if (is_live) staff::name_bidders(context.cluster(), records.bidders);
  file.write_parts(context, office::bids_in_parts(records), opened.currency(), opened.view.terms.title + ": bids", [&] {
    LedgerDocuments source(context, is_live ? nullptr : &opened.calls);
    return office::on_house_paper(office::printed_bids(records, bus::wall_now()), source.brand(), source.issuer());
  });
}

void export_sale_book(Context& context, OpenedSale& opened, const TypedWords& typed, const BookFile& file) {
  const bool is_live = !typed.has("--file");
  const office::BookType& type = office::book_type(typed["WHAT"]);
  office::SaleRecords records = fetch_records(context, opened, type, typed["--for"]);
  if (type.name == "bids") return export_bids(context, opened, records, file, is_live);
  if ((type.needs & office::kNeedsLedger) != 0) records.ledger = ledger_books_of(context, opened, is_live);
  if (is_live) records.cluster_zone = need(context.cluster().house_rules()).zone;
  if (!file.is_printed()) name_photos(records);
  office::Book book = type.make(records);
  if (is_live) staff::name_people(context.cluster(), book);
  if (file.is_printed() && !book.headers.empty())
    fail_with(Exit::usage, book.name + " is an upload format. End the file name with .csv or .xlsx");
  if (book.rows.empty() && !records.seller.empty())
    fail_with(Exit::not_found, "no lot has the seller " + harmless(records.seller));
  file.write(context, book, opened.currency(), opened.view.terms.title + ": " + book.name,
             [&] { return printed_documents(context, opened, book, records, is_live); });
}

void export_ledger_book(Context& context, OpenedSale& opened, const TypedWords& typed, const BookFile& file) {
  const std::string& what = typed["WHAT"];
  const bool is_live = !typed.has("--file");
  office::SaleRecords records{opened.view};
  if (is_live) records.cluster_zone = need(context.cluster().house_rules()).zone;
  LedgerDocuments source(context, is_live ? nullptr : &opened.calls);
  office::Statements statements = source.of_sale(opened.id(), what == "receipts");
  if (statements.empty() && what != "receipts") {
    // The sale may still keep its own invoices, as before feature level 3.
    statements = ledger::from_released(need(opened.calls.invoices({})), opened.view.restores,
                                       ledger::terms_of(opened.view.terms));
    for (ledger::Statement& one : statements)
      if (one.document.zone.empty()) one.document.zone = records.cluster_zone;
  }
  if (typed.has("--for"))
    std::erase_if(statements, [buyer = office::seller_key(typed["--for"])](const ledger::Statement& one) {
      return office::seller_key(one.document.party.account) != buyer;
    });

  const WallTime now = is_live ? need(context.cluster().now()) : bus::wall_now();
  const auto write = [&](const office::Book& book, const std::function<Documents()>& lay_out) {
    file.write(context, book, opened.currency(), opened.view.terms.title + ": " + what, lay_out);
  };
  if (what == "journal") {
    const office::Book book = office::journal_book(statements, {}, source.account_numbers());
    return write(book, [&] { return Documents{source.on_house_paper(office::printed_journal(book, now))}; });
  }
  if (what == "pickup") {
    const auto rows = ledger::pickup_list(statements, source.deliveries(opened.id()));
    return write(office::pickup_book(rows, opened.currency()), [&] {
      return Documents{source.on_house_paper(office::printed_pickup_list(rows, records, source.issuer(), now))};
    });
  }
  write(what == "receipts" ? office::receipts_book(statements) : office::reminders_book(statements, now), [&] {
    Documents documents;
    for (const ledger::Statement& one : statements) {
      if (what == "receipts" && office::has_receipt(one))
        documents.push_back(office::receipt_document(office::after_corrections(one, statements), {source.brand()}));
      if (what == "reminders" && office::is_overdue(one, now))
        documents.push_back(office::reminder_document(one, now, {source.brand()}));
    }
    return documents;
  });
}

void export_book(Context& context, const TypedWords& typed) {
  const std::string& what = typed["WHAT"];
  const BookFile file(typed["TO"], typed["--decimal"]);
  if (typed.has("--for") && !sheet::is_among(what, "invoices payments settlements pickup receipts reminders"))
    fail_with(Exit::usage, "--bidder applies only to invoices, payments, settlements, pickup, receipts and reminders");
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  confirm_replacing(context, typed["TO"]);
  (sheet::is_among(what, kLedgerBooks) ? export_ledger_book : export_sale_book)(context, opened, typed, file);
  if (file.is_pdf() && !typed.has("--file") && sheet::is_among(what, "invoices settlements"))
    store_issued_files(context, opened.id());
}

void list_bidders(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const office::BookType& type = office::book_type("bidders");
  list_book(context.output(), type.make(fetch_records(context, opened, type)));
}

void list_bids_of_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  office::SaleRecords records{opened.view};
  records.bids.push_back({address.lot, need(opened.calls.bids(address.lot, true))});
  need(opened.calls.more_bidders(records.bidders));
  list_book(context.output(), office::book_type("bids").make(records));
}

}  // namespace

void add_sale_export(const SaleGroups& under, Context& context) {
  std::vector<std::string> books;
  for (const office::BookType& type : office::book_types()) books.emplace_back(type.name);
  for (const std::string& name : sheet::split_at(kLedgerBooks, " ")) books.push_back(name);
  SaleCommand(under.sale, context, list_bidders, "bidders",
              "List the registered bidders with their paddles and limits (staff only)", "sale bidders winter")
      .of_sale();
  SaleCommand(under.lot, context, list_bids_of_lot, "bids",
              "List all bids of a lot, with names and maximum bids (staff only)", "lot bids winter/12A")
      .of_lot();
  SaleCommand(under.sale, context, export_book, "export",
              "Export a sale's books to a file. Buyers can export their own invoices",
              "sale export winter results results.xlsx\nsale export winter invoices invoices.pdf\nsale export winter "
              "settlements sue.csv --bidder sue --decimal comma")
      .of_sale()
      .needs("WHAT", "What to export")
      .one_of(books)
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, or .pdf or .html to print (default: show a table)")
      .takes("--for NAME", "Export only this buyer or seller")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"})
      .or_of_file();
}

}  // namespace gavel::cli
