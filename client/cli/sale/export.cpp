// A sale's books as tables: sale export, sale bidders, lot bids.
#include <unistd.h>

#include <filesystem>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/files/file_client.hpp"
#include "client/office/books/printed_books.hpp"
#include "client/sheet/text_file.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// `only` is one buyer or seller, or empty for all.
office::SaleRecords fetch_records(Context& context, OpenedSale& opened, const office::BookType& type,
                                  const std::string& only = {}) {
  office::SaleRecords records{opened.view};
  const bool by_seller = type.name == "settlements";
  if (by_seller) records.seller = only;
  if ((type.needs & office::kNeedsInvoices) != 0)
    records.invoices = by_seller ? need(opened.calls.invoices({})) : invoices_in_sight(context, opened, only);
  if ((type.needs & office::kNeedsLots) != 0) records.lots = need(opened.calls.catalogue());
  if ((type.needs & office::kNeedsBids) != 0) {
    const auto lots = need(opened.calls.lots());
    ProgressLine progress("reading the bids");
    for (std::size_t i = 0; i < lots.size(); progress.show(++i, lots.size()))
      records.bids.push_back({lots[i].terms.number, need(opened.calls.bids(lots[i].terms.number, true))});
  }
  if ((type.needs & office::kNeedsBidders) != 0) need(opened.calls.more_bidders(records.bidders));
  return records;
}

/// The printed catalogue shows one picture of each lot. A backup or an archive is read without the file store.
void fetch_pictures(Context& context, OpenedSale& opened, office::SaleRecords& records, bool has_store) {
  FileClient files(context.settings);
  ProgressLine progress("reading the pictures");
  for (std::size_t i = 0; i < records.lots.size(); progress.show(++i, records.lots.size())) {
    sale::LotEntry& lot = records.lots[i];
    Bytes& hash = lot.terms.picture_hash;
    if (!hash.empty()) {
      records.pictures[hash] = need(opened.calls.ask<sale::Picture>(sale::AskPicture{hash})).bytes;
    } else if (lot.terms.picture.empty() && !lot.photos.empty() && has_store) {
      hash = lot.photos.front().small.hash;
      records.pictures[hash] = need(files.get({opened.calls.listed().group}, hash));
    }
  }
}

/// Puts the names of each lot's photographs into the column `picture`, as an import reads them.
void name_photos(office::SaleRecords& records) {
  for (sale::LotEntry& lot : records.lots) {
    if (lot.terms.picture.find("://") != std::string::npos) continue;
    for (const Photo& photo : lot.photos) lot.terms.picture += (lot.terms.picture.empty() ? "" : "; ") + photo.name;
  }
}

/// A table leaves out the currency, which each amount shows, and text of several lines.
void list_book(Output output, office::Book book) {
  std::string columns;
  for (const std::string& key : sheet::split_at(book.columns, " "))
    if (key != "currency" && !is_paragraphs(key)) columns += key + ' ';
  Section section = sale_section(book.name.c_str(), columns, book.if_empty);
  section.rows = std::move(book.rows);
  output.list(section);
}

/// The library writes to a file by its name: that one is made first, for its owner alone.
void save_workbook(const std::string& named, const sheet::Table& table) {
  const std::string file = place_for_archive(named);
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  save_file(temporary, {});
  const auto written = sheet::write_xlsx(table, temporary);
  if (written && std::rename(temporary.c_str(), file.c_str()) == 0) return;
  const std::string why = written ? std::strerror(errno) : written.error().message;
  ::unlink(temporary.c_str());
  fail_with(Exit::internal, "cannot write " + named + ": " + why);
}

void export_book(Context& context, const TypedWords& typed) {
  const std::string& to = typed["TO"];
  const std::string& what = typed["WHAT"];
  const std::string form = sheet::bare_word(std::filesystem::path(to).extension());
  if (!to.empty() && !sheet::is_among(form, "csv tsv xlsx json html"))
    fail_with(Exit::usage,
              "unknown file format. End the file name with .csv, .tsv, .xlsx, .json, or .html for a printable page");
  if (typed.has("--for") && what != "invoices" && what != "payments" && what != "settlements")
    fail_with(Exit::usage, "--bidder applies only to invoices, payments and settlements");
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  if (std::error_code none;
      std::filesystem::exists(to, none) && somebody_is_there(context) && !agrees(context, "replace " + to + "?"))
    fail_with(Exit::rejected, "nothing was written");
  const office::BookType& type = office::book_type(what);
  office::SaleRecords records = fetch_records(context, opened, type, typed["--for"]);
  if (!typed.has("--file")) records.cluster_zone = need(context.cluster().house_rules()).zone;
  if (form != "html") name_photos(records);
  office::Book book = type.make(records);
  const std::size_t rows = book.rows.size();
  if (rows == 0 && !records.seller.empty())
    fail_with(Exit::not_found, "no lot has the seller " + harmless(records.seller));
  if (!to.empty() || !context.output().for_people()) amounts_as_numbers(book, opened.currency());
  if (to.empty()) return list_book(context.output(), std::move(book));
  if (form == "xlsx") {
    save_workbook(to, as_table(book, opened.currency()));
  } else if (form == "html") {
    if (what == "catalogue") fetch_pictures(context, opened, records, !typed.has("--file"));
    save_file(to,
              office::html_page(opened.view.terms.title + ": " + what, documents_of(book, records, bus::wall_now())));
  } else if (form == "json") {
    std::ostringstream text;
    list_book(Output(text, Format::json), book);
    save_file(to, text.str());
  } else {
    const bool comma = typed["--decimal"] == "comma";
    const char separator = form == "tsv" ? '\t' : comma ? ';' : ',';
    save_file(to, sheet::write_csv(as_table(book, opened.currency()), separator, comma ? ',' : '.'));
  }
  if (rows == 0) context.output().text(book.if_empty);
  context.output().record(SaleRow().text("file", to).count("rows", rows).row,
                          plural(rows, "row") + " written to " + to);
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
  SaleCommand(under.sale, context, list_bidders, "bidders",
              "List the registered bidders with their paddles and limits (staff only)", "sale bidders winter")
      .of_sale();
  SaleCommand(under.lot, context, list_bids_of_lot, "bids",
              "List all bids of a lot, with names and maximum bids (staff only)", "lot bids winter/12A")
      .of_lot();
  SaleCommand(under.sale, context, export_book, "export",
              "Export a sale's books to a file. Buyers can export their own invoices",
              "sale export winter results results.xlsx\nsale export winter invoices invoices.html\nsale export winter "
              "settlements sue.csv --bidder sue --decimal comma")
      .of_sale()
      .needs("WHAT", "What to export")
      .one_of(books)
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, or .html to print (default: show a table)")
      .takes("--for NAME", "Export only this buyer or seller")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"})
      .or_of_file();
}

}  // namespace gavel::cli
