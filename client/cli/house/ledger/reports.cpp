// ledger report.
#include "client/house/staff/reports.hpp"

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/book_file.hpp"
#include "client/house/files/file_client.hpp"

namespace gavel::cli {
namespace {

void write_ledger_report(Context& context, const TypedWords& typed) {
  const BookFile file(typed["TO"], typed["--decimal"]);
  const std::string& name = typed["REPORT"];
  office::Period period{typed["--from"], typed["--until"]};
  if (typed.has("--date")) {
    if (typed.has("--from") || typed.has("--until")) fail_with(Exit::usage, "use either --date, or --from and --until");
    period = {name == "takings" || name == "tax" ? typed["--date"] : "", typed["--date"]};
  }
  typed_right("", office::check_period(period));
  confirm_replacing(context, typed["TO"]);
  FileClient files(context.settings);
  const bool is_table = !typed.has("TO") && context.output().for_people();
  const staff::Export made = need(staff::export_report(
      context.cluster(), files, {name, period, file.is_printed(), is_table, typed.has("--by-treatment")}));
  if (is_table) context.output().text(made.title);
  file.write(context, made);
}

}  // namespace

void add_ledger_reports(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, write_ledger_report, "report",
              "Report takings, tax, open items, or the money held for consignors",
              "ledger report takings --date 2027-01-15\nledger report tax --from 2027-01-01 --until 2027-03-31\n"
              "ledger report open-items open.xlsx --date 2026-12-31\nledger report consignors --date 2026-12-31")
      .needs("REPORT", "What to report")
      .one_of({"takings", "tax", "open-items", "consignors"})
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, .pdf or .html (default: show a table)")
      .takes("--date DATE", "Report this day, or the balances at its end (default: today, and all days for tax)")
      .takes("--from DATE", "Start the takings or the tax with this day")
      .takes("--until DATE", "End with this day")
      .flag("--by-treatment", "Split the tax report by treatment, for example to separate two states")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"});
}

}  // namespace gavel::cli
