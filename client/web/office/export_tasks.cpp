// A sale's books as spreadsheets and PDF files, and its lot labels.

#include "client/house/documents/renderer.hpp"
#include "client/house/office/books/reports.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/exports.hpp"
#include "client/house/staff/reports.hpp"
#include "client/web/customer/qr_code.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/office/tasks.hpp"
#include "client/web/photos/temporary_file.hpp"
#include "client/web/storefront/html.hpp"
#include "common/base/escape.hpp"

namespace gavel::web {
namespace {

constexpr std::string_view kXlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
constexpr std::string_view kExportTypes =
    "text/csv, application/pdf, application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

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

office::Period checked_period(const JournalRequest& request) {
  if (request.format != "csv" && request.format != "xlsx" && request.format != "pdf")
    throw TaskFailure(cli::ErrorKind::misused, "invalid format: expected csv, xlsx or pdf");
  must(office::check_period({request.from, request.until}));
  return {request.from, request.until};
}

Response journal_file(TaskCall& call, const JournalRequest& request) {
  return export_response(
      must(staff::export_journal(call.cluster, call.files, checked_period(request), request.format == "pdf")),
      "journal", '.' + request.format);
}

struct ReportFileRequest {
  std::string format = {};
  std::string from = {};
  std::string until = {};
  bool by_treatment = false;
  GAVEL_FIELDS(format, from, until, by_treatment);
};

Response report_file(TaskCall& call, const ReportFileRequest& request) {
  const std::string& name = call.named.at("report");
  const staff::ReportRequest report{.name = name,
                                    .period = checked_period({request.format, request.from, request.until}),
                                    .printed = request.format == "pdf",
                                    .by_treatment = request.by_treatment};
  return export_response(must(staff::export_report(call.cluster, call.files, report)), name, '.' + request.format);
}

struct ReportPeriod {
  std::string from = {};
  std::string until = {};
  bool by_treatment = false;
  GAVEL_FIELDS(from, until, by_treatment);
};
struct ReportRow {
  std::vector<std::string> texts = {};
  std::vector<Money> amounts = {};
  GAVEL_FIELDS(texts, amounts);
};
struct ReportTable {
  std::vector<std::string> columns = {};
  std::vector<ReportRow> rows = {};
  std::vector<ReportRow> totals = {};
  GAVEL_FIELDS(columns, rows, totals);
  static constexpr FieldNote kNotes[]{{"columns", "The names of a row's texts, and then of its amounts"},
                                      {"totals", "One row for each currency"}};
};

ReportTable table_of(TaskCall& call, const staff::ReportRequest& report) {
  office::Book book = must(staff::export_report(call.cluster, call.files, report)).book.make(0);
  const std::size_t rows = book.rows.size();
  office::add_totals(book);
  ReportTable table{sheet::split_at(book.columns, " ")};
  std::erase(table.columns, "currency");
  if (!book.rows.empty())
    std::stable_partition(table.columns.begin(), table.columns.end(), [&book](const std::string& column) {
      return !book.rows.front().contains(column + "_minor");
    });
  for (const office::FlatRow& row : book.rows) {
    ReportRow& shown = (table.rows.size() < rows ? table.rows : table.totals).emplace_back();
    for (const std::string& column : table.columns)
      if (const cli::Row minor = row.value(column + "_minor"); !minor.is_null())
        shown.amounts.push_back({minor.get<sale::Amount>(), must(Currency::parse(row.cell("currency")))});
      else
        shown.texts.push_back(row.cell(column));
  }
  return table;
}

ReportTable report_table(TaskCall& call, const ReportPeriod& request) {
  const office::Period period{request.from, request.until};
  must(office::check_period(period));
  return table_of(call, {.name = call.named.at("report"), .period = period, .by_treatment = request.by_treatment});
}

ReportTable own_takings(TaskCall& call, const NoFields& /*none*/) {
  must(call.cluster.require_level(level_of(Feature::own_takings)));
  return table_of(call, {.name = "takings", .cashier = call.caller.account});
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
  return export_response(made, percent_encoded(sale.id()) + '-' + name, format);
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
    const std::string url =
        call.site + "/sales/" + percent_encoded(sale.id()) + "/lots/" + percent_encoded(lot.terms.number);
    all.labels.push_back({lot.terms.number, lot.terms.title, url, qr_rows(url)});
  }
  return all;
}

}  // namespace

void add_export_tasks(Routes& routes) {
  routes.push_back(file_task<journal_file>(
      "/api/ledger/journal", kExportTypes, Access::admin,
      "Export the journal of all sales and the shop as csv, xlsx or pdf, between days such as 2027-01-31"));
  routes.push_back(
      task<report_table>("GET", "/api/ledger/reports/{report}", Access::admin,
                         "Report takings or tax for a period, or open-items or consignors at the day `until`"));
  routes.push_back(task<own_takings>("GET", "/api/ledger/own-takings", Access::clerk,
                                     "Report the payments that you have recorded today"));
  routes.push_back(file_task<report_file>("/api/ledger/reports/{report}/file", kExportTypes, Access::admin,
                                          "Export such a report as csv, xlsx or pdf"));
  routes.push_back(file_task<export_file>(
      "/api/sales/{sale}/exports/{file}", kExportTypes, Access::admin,
      "Export auctioneer, bidders, bids, catalogue, consignments, invoices, journal, liveauctioneers, payments, "
      "pickup, "
      "receipts, reminders, results, returns, settlements or the-saleroom, with the ending .csv, .xlsx or .pdf"));
  routes.push_back(
      task<lot_labels>("GET", "/api/sales/{sale}/labels", Access::clerk, "Get a label with a QR code for each lot"));
}

}  // namespace gavel::web
