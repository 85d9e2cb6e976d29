// A sale's books as spreadsheets and PDF files, and its lot labels.

#include "client/documents/renderer.hpp"
#include "client/print/zones.hpp"
#include "client/sheet/text_file.hpp"
#include "client/staff/exports.hpp"
#include "client/web/customer/qr_code.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/office/tasks.hpp"
#include "client/web/photos/temporary_file.hpp"
#include "client/web/storefront/html.hpp"

namespace gavel::web {
namespace {

constexpr std::string_view kXlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

Bytes as_pdf(const staff::Export& made) {
  thread_local documents::Renderer renderer;
  auto pdf = renderer.render_parts(made.title, made.printed);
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

Response export_response(const staff::Export& made, const std::string& name, const std::string& format) {
  const Fields headers{{"Content-Disposition", "attachment; filename=\"" + name + format + '"'}};
  if (format == ".pdf") return {200, {"application/pdf", share(as_pdf(made))}, headers};
  if (format == ".xlsx") return {200, {kXlsx, share(as_workbook(made.book, made.currency))}, headers};
  Bytes csv;
  for (std::size_t index = 0; index < made.book.count; ++index)
    csv += office::csv_part(made.book, index, made.currency, ',', '.');
  return {200, {"text/csv; charset=utf-8", share(std::move(csv))}, headers};
}

struct JournalRequest {
  std::string format = {};
  std::string from = {};
  std::string until = {};
  GAVEL_FIELDS(format, from, until);
};

Response journal_file(TaskCall& call, const JournalRequest& request) {
  if (request.format != "csv" && request.format != "xlsx" && request.format != "pdf")
    throw TaskFailure(cli::ErrorKind::misused, "invalid format: expected csv, xlsx or pdf");
  for (const std::string& date : {request.from, request.until})
    if (!date.empty() && (date.size() != 10 || !cli::parse_time(date + " 12:00", "UTC")))
      throw TaskFailure(cli::ErrorKind::misused, "invalid date: write it like 2027-01-31");
  if (!request.until.empty() && request.until < request.from)
    throw TaskFailure(cli::ErrorKind::misused, "the last day must not be before the first day");
  const office::Period period{request.from, request.until};
  return export_response(must(staff::export_journal(call.cluster, call.files, period, request.format == "pdf")),
                         "journal", '.' + request.format);
}

/// See staff::ExportRequest.
struct ExportFilter {
  std::string party = {};
  std::string lots = {};
  GAVEL_FIELDS(party, lots);
};

Response export_file(TaskCall& call, const ExportFilter& filter) {
  const std::string& file = call.named.at("file");
  const std::string name = file.substr(0, file.rfind('.'));
  const std::string format = file.substr(name.size());
  if (!sheet::is_among(format, ".csv .xlsx .pdf"))
    throw TaskFailure(cli::ErrorKind::misused, "unknown file format; end the name with .csv, .xlsx or .pdf");
  cli::RemoteSale sale = call.open_sale();
  staff::DocumentSource source(call.cluster, call.files);
  const staff::Export made = must(staff::export_sale(source, sale,
                                                     {.name = name,
                                                      .printed = format == ".pdf",
                                                      .party = filter.party,
                                                      .lots = filter.lots,
                                                      .prints_empty_list = true}));
  return export_response(made, url_segment(sale.id()) + '-' + name, format);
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
  cli::RemoteSale sale = call.open_sale();
  LotLabels all;
  for (const sale::LotEntry& lot : must(sale.lots())) {
    const std::string url = call.site + "/sales/" + url_segment(sale.id()) + "/lots/" + url_segment(lot.terms.number);
    all.labels.push_back({lot.terms.number, lot.terms.title, url, qr_rows(url)});
  }
  return all;
}

}  // namespace

void add_export_tasks(Routes& routes) {
  routes.push_back(task<journal_file>(
      "GET", "/api/ledger/journal", Access::admin,
      "Export the journal of all sales and the shop as csv, xlsx or pdf, between days such as 2027-01-31"));
  routes.push_back(task<export_file>(
      "GET", "/api/sales/{sale}/exports/{file}", Access::admin,
      "Export auctioneer, bidders, bids, catalogue, consignments, invoices, journal, liveauctioneers, payments, "
      "pickup, "
      "receipts, reminders, results, returns, settlements or the-saleroom, with the ending .csv, .xlsx or .pdf"));
  routes.push_back(
      task<lot_labels>("GET", "/api/sales/{sale}/labels", Access::clerk, "Get a label with a QR code for each lot"));
}

}  // namespace gavel::web
