// A sale's books as spreadsheets and PDF files, and its lot labels.
#include <algorithm>

#include "client/documents/artwork.hpp"
#include "client/documents/renderer.hpp"
#include "client/office/books/book_parts.hpp"
#include "client/office/books/ledger_books.hpp"
#include "client/office/books/printed_books.hpp"
#include "client/remote/ledger_calls.hpp"
#include "client/sheet/text_file.hpp"
#include "client/staff/sale_records.hpp"
#include "client/web/customer/qr_code.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/office/tasks.hpp"
#include "client/web/photos/temporary_file.hpp"
#include "client/web/storefront/html.hpp"

namespace gavel::web {
namespace {

constexpr std::string_view kXlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

struct Export {
  office::Parts<office::Book> book;
  office::Parts<office::Document> printed;  ///< May be empty unless a PDF is requested.
};

Export short_export(office::Book book, std::vector<office::Document> printed) {
  return {office::in_one_part(std::move(book)), office::parts_of(std::move(printed))};
}

Export ledger_export(TaskCall& call, const office::SaleRecords& records, const std::string& name, WallTime now) {
  cli::LedgerCalls ledger(call.cluster);
  const office::Statements statements = must(ledger.statements({.sale = records.view.terms.sale}));
  if (name == "journal") {
    const office::Book book = office::journal_book(statements, {}, must(ledger.account_numbers()));
    return short_export(book, {office::printed_journal(book, now)});
  }
  const auto rows = ledger::pickup_list(statements, must(ledger.entries(records.view.terms.sale)).deliveries);
  return short_export(office::pickup_book(rows, records.currency()),
                      {office::printed_pickup_list(rows, records, must(ledger.settings()).issuer, now)});
}

/// Fills in `records`, which must outlive the result.
Export sale_export(TaskCall& call, cli::SaleCalls& sale, office::SaleRecords& records, const std::string& name,
                   std::optional<WallTime> printed_at) {
  const auto types = office::book_types();
  const auto type = std::ranges::find(types, name, &office::BookType::name);
  if (type == types.end())
    throw TaskFailure(cli::ErrorKind::not_found, "there is no such export; /api/openapi.json lists the names");
  if (printed_at && sheet::is_among(name, "invoices settlements"))
    throw TaskFailure(cli::ErrorKind::misused, "get each issued PDF from /api/ledger/documents/{number}/pdf");
  if ((type->needs & office::kNeedsInvoices) != 0) records.invoices = must(sale.invoices({}));
  must(staff::fetch_records(sale, type->needs, records));
  if (name == "bids") {
    staff::name_bidders(call.cluster, records.bidders);
    return {office::bids_in_parts(records), office::printed_bids(records, printed_at.value_or(WallTime()))};
  }
  records.ledger.level = kFirstLevel;  // Without a ledger, a sale rounds the tax of each line.
  if ((type->needs & office::kNeedsLedger) != 0 && must(call.cluster.standing(std::string(ledger::kGroupName))))
    records.ledger = must(cli::LedgerCalls(call.cluster).books_of(sale));
  if (!printed_at) office::name_photos(records);
  office::Book book = type->make(records);
  staff::name_people(call.cluster, book);
  if (printed_at && name == "catalogue") must(staff::fetch_pictures(sale, &call.files, records));
  auto printed = printed_at ? office::documents_of(book, records, *printed_at) : std::vector<office::Document>();
  return short_export(std::move(book), std::move(printed));
}

Bytes as_pdf(TaskCall& call, const std::string& title, const office::Parts<office::Document>& printed) {
  if (printed.count == 0) throw TaskFailure(cli::ErrorKind::misused, "this export has no PDF form; use .csv or .xlsx");
  const office::Brand house = must(documents::Artwork(call.cluster, call.files).brand());
  const ledger::Issuer issuer = must(cli::LedgerCalls(call.cluster).settings()).issuer;
  thread_local documents::Renderer renderer;
  auto pdf = renderer.render_parts(title, office::on_house_paper(printed, house, issuer));
  if (!pdf) throw TaskFailure(cli::ErrorKind::internal, pdf.error().message);
  return *std::move(pdf);
}

/// The library writes workbooks only to files.
Bytes as_workbook(const office::Parts<office::Book>& book, Currency currency) {
  const TemporaryFile file;
  auto bytes = office::write_workbook(book, currency, file.path()).and_then([&] {
    return sheet::read_file(file.path(), std::size_t{256} << 20U);
  });
  if (!bytes) throw TaskFailure(cli::ErrorKind::internal, "cannot write the workbook: " + bytes.error().message);
  return *std::move(bytes);
}

Response export_file(TaskCall& call) {
  const std::string& file = call.named.at("file");
  const std::string name = file.substr(0, file.rfind('.'));
  const std::string format = file.substr(name.size());
  if (!sheet::is_among(format, ".csv .xlsx .pdf"))
    throw TaskFailure(cli::ErrorKind::misused, "unknown file format; end the name with .csv, .xlsx or .pdf");
  cli::SaleCalls sale = call.open_sale();
  office::SaleRecords records{must(sale.view())};
  records.cluster_zone = must(call.cluster.house_rules()).zone;
  const WallTime now = must(call.cluster.now());
  const Export made =
      sheet::is_among(name, "journal pickup")
          ? ledger_export(call, records, name, now)
          : sale_export(call, sale, records, name, format == ".pdf" ? std::optional(now) : std::nullopt);
  const Fields headers{{"Content-Disposition", "attachment; filename=\"" + url_segment(sale.id()) + '-' + file + '"'}};
  if (format == ".pdf") {
    const std::string title = records.view.terms.title + ": " + name;
    return {200, {"application/pdf", share(as_pdf(call, title, made.printed))}, headers};
  }
  if (format == ".xlsx") return {200, {kXlsx, share(as_workbook(made.book, records.currency()))}, headers};
  Bytes csv;
  for (std::size_t index = 0; index < made.book.count; ++index)
    csv += office::csv_part(made.book, index, records.currency(), ',', '.');
  return {200, {"text/csv; charset=utf-8", share(std::move(csv))}, headers};
}

struct LotLabel {
  std::string lot = {};
  std::string title = {};
  std::string url = {};
  std::vector<std::string> qr = {};
  GAVEL_FIELDS(lot, title, url, qr);
};
struct LotLabels {
  std::vector<LotLabel> labels = {};
  GAVEL_FIELDS(labels);
};

LotLabels lot_labels(TaskCall& call, const NoFields& /*none*/) {
  cli::SaleCalls sale = call.open_sale();
  LotLabels all;
  for (const sale::LotEntry& lot : must(sale.lots())) {
    const std::string url = call.site + "/sales/" + url_segment(sale.id()) + "/lots/" + url_segment(lot.terms.number);
    all.labels.push_back({lot.terms.number, lot.terms.title, url, qr_rows(url)});
  }
  return all;
}

}  // namespace

void add_export_tasks(OfficeTasks& tasks) {
  tasks.push_back({"GET", "/api/sales/{sale}/exports/{file}", TaskRole::admin,
                   "Export auctioneer, bidders, bids, catalogue, invoices, journal, liveauctioneers, payments, pickup, "
                   "results, settlements or the-saleroom, with the ending .csv, .xlsx or .pdf",
                   shape_of(NoFields{}), std::nullopt, export_file});
  tasks.push_back(json_task("GET", "/api/sales/{sale}/labels", TaskRole::clerk,
                            "Get a label with a QR code for each lot", lot_labels));
}

}  // namespace gavel::web
