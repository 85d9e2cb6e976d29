// Results that staff enter: lot sell, lot change-result and sale import-results.
#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/import_preview.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/house/staff/result_import.hpp"
#include "client/print/list_writer.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kMostResultFileBytes = std::size_t{24} << 20U;

template <bool Corrects>
void enter_lot_result(Context& context, const TypedWords& typed) {
  const bool unsold = Corrects && typed.has("--unsold");
  if (unsold == (typed.has("--paddle") || typed.has("--price")))
    fail_with(Exit::usage, "give --paddle, --price or both, or else --unsold");
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  const sale::LotView before = need(opened.sale.call(sale::AskStory{address.lot})).lot.view;
  if (Corrects && !unsold && before.state != sale::State::sold)
    fail_with(Exit::rejected, "lot " + before.number + " is not sold. To enter its result, use gavel lot sell");

  sale::EnteredResult result{before.number};
  result.lot_id = need(opened.sale.call(sale::AskCatalogue{before.number, true})).ids.at(0);
  std::string buyer;
  if (!unsold) {
    result.paddle = typed.has("--paddle") ? typed_paddle(typed, "--paddle") : before.leader;
    result.price = typed.has("--price") ? typed.amount("--price", opened.currency()) : before.price.minor;
    buyer = harmless(need(staff::find_buyer(context.cluster(), opened.sale, result.paddle)).name());
  }
  confirm(context,
          "record lot " + before.number +
              (unsold ? " as not sold?" : " as sold to " + buyer + " for " + opened.money(result.price) + "?"));
  const sale::EnterResults enter{{result}, typed["--reason"], Corrects, typed.has("--force")};
  const sale::LotView lot = need(opened.sale.call(enter)).lot.value();
  std::string text = describe_lot(opened.id(), lot) + (unsold ? "" : " (" + buyer + ")");
  if (Corrects) text += "\nif the lot is invoiced, correct its invoice with: gavel sale bill " + opened.id();
  context.output().record(lot_row(opened.id(), lot).row, text);
}

office::ResultSheet read_typed_results(Context& context, const TypedWords& typed, Currency currency) {
  office::CatalogueFile file = spreadsheet_options(typed, office::result_vocabulary());
  file.bytes = typed_right("", sheet::read_file(typed["FILE"], kMostResultFileBytes));
  office::ResultSheet results;
  const auto read = [&] { results = typed_right("", office::read_results(file, currency)); };
  read();
  if (results.plan.needs_answers() && needs_confirmation(context))
    settle_columns(context, results.plan, file, office::result_vocabulary(), read);
  if (context.output().for_people()) {
    // Scripts read the table of results from stdout.
    const Section mapping = mapping_of(results.plan);
    ListWriter writer(std::cerr, mapping, Format::table, false);
    writer.add(mapping.rows);
    writer.finish();
    std::cerr << '\n';
  }
  if (!results.plan.needs_answers()) return results;
  print_remarks(results.plan);
  fail_with(Exit::usage, "nothing was imported: " + harmless(results.problem.text()));
}

void import_sale_results(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const sale::EnterResults options{{}, typed["--reason"], typed.has("--replace"), typed.has("--force")};
  const office::ResultSheet file = read_typed_results(context, typed, opened.currency());
  const auto plan = need(staff::plan_results(context.cluster(), opened.sale, file, options));
  Section section =
      sale_section("results", "line lot title price paddle buyer status problem", "the file has no results");
  std::size_t changes = 0;
  std::size_t problems = 0;
  for (const staff::PlannedResult& one : plan) {
    changes += one.is_new() ? 1 : 0;
    problems += one.problem.empty() ? 0 : 1;
    section.rows.push_back(SaleRow(opened.currency())
                               .count("line", one.row)
                               .text("lot", one.lot)
                               .text("title", one.title)
                               .money("price", one.price)
                               .number("paddle", one.paddle)
                               .text("buyer", one.buyer)
                               .text("status", !one.problem.empty() ? "error"
                                               : one.unchanged      ? "unchanged"
                                                                    : "new")
                               .text("problem", one.problem.text())
                               .row);
  }
  context.output().list(section);
  print_remarks(file.plan);
  const bool skips = typed.has("--skip-bad-rows") && problems < plan.size();
  if (problems > 0 && !skips)
    fail_with(Exit::rejected, "nothing was imported; correct " + plural(problems, "line") + " and try again" +
                                  (problems < plan.size() ? ". To import the other lines, add: --skip-bad-rows" : ""));
  if (problems > 0) std::cerr << "gavel: skipping " << plural(problems, "line") << " with errors\n";
  if (typed.has("--dry-run"))
    for (const wire::Doubt& doubt : need(staff::result_doubts(opened.sale, plan, options)))
      std::cerr << "gavel: warning: " << harmless(doubt.message) << '\n';
  if (typed.has("--dry-run") || changes == 0) return;
  confirm(context, "record " + plural(changes, "result") + "?");
  {
    ProgressLine progress("recording the results");
    need(staff::import_results(context.cluster(), opened.sale, plan, options, skips,
                               [&progress](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  if (context.output().for_people()) context.output().text("recorded " + plural(changes, "result"));
}

}  // namespace

void add_sale_results(const SaleGroups& under, Context& context) {
  constexpr const char* kForce = "Override the reserve, the start price, other bids and the bidding limit (admin)";
  SaleCommand(under.lot, context, enter_lot_result<false>, "sell",
              "Enter the result of a lot that was sold on paper or after the sale (clerk or admin)",
              "lot sell winter/12A --paddle 218 --price 450 --reason \"After-sale\"")
      .of_lot()
      .needs("--paddle N", "Set the buyer")
      .needs("--price AMOUNT", "Set the hammer price")
      .with_reason()
      .flag("--force", kForce);
  SaleCommand(under.lot, context, enter_lot_result<true>, "change-result",
              "Correct the buyer or price of a sold lot without reopening it (clerk or admin)",
              "lot change-result winter/12A --paddle 281 --reason \"Paddle misread\"")
      .of_lot()
      .takes("--paddle N", "Change the buyer")
      .takes("--price AMOUNT", "Change the hammer price")
      .flag("--unsold", "Record that the lot was not sold")
      .with_reason()
      .flag("--force", kForce);
  takes_spreadsheet_options(
      SaleCommand(under.sale, context, import_sale_results, "import-results",
                  "Import results from bid sheets or a marketplace (clerk or admin)",
                  "sale import-results winter sheets.csv --reason \"Bid sheets\" --dry-run\n"
                  "sale import-results winter report.xlsx --map Amount=price --reason Marketplace")
          .of_sale()
          .needs("FILE", "A CSV, xlsx or ods file with the columns lot, price, and paddle or email")
          .with_reason()
          .flag("--replace", "Correct lots that are already sold")
          .flag("--force", kForce),
      office::result_vocabulary());
}

}  // namespace gavel::cli
