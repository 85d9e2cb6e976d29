// The sale day's lists, and the import of results.
#include <set>

#include "client/house/staff/buyers.hpp"
#include "client/house/staff/result_import.hpp"
#include "client/web/api/phrase_json.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct PaddleName {
  sale::Paddle paddle = 0;
  std::string name = {};
  GAVEL_FIELDS(paddle, name);
};
struct PaddleNames {
  std::vector<PaddleName> names = {};
  GAVEL_FIELDS(names);
};

PaddleNames list_paddle_names(TaskCall& call, const NoFields& /*none*/) {
  cli::RemoteSale sale = call.open_sale();
  PaddleNames all;
  for (const staff::Buyer& buyer : must(staff::list_buyers(call.cluster, sale)))
    all.names.push_back({buyer.entry.paddle, buyer.name()});
  return all;
}

struct AbsenteeBid {
  std::string lot = {};
  sale::Offer bid = {};
  GAVEL_FIELDS(lot, bid);
};
struct AbsenteeBids {
  std::vector<AbsenteeBid> bids = {};
  GAVEL_FIELDS(bids);
};

AbsenteeBids list_absentee_bids(TaskCall& call, const NoFields& /*none*/) {
  cli::RemoteSale sale = call.open_sale();
  std::set<std::string> planned;
  for (const sale::LotEntry& lot : must(sale.lots()))
    if (lot.view.state == sale::State::planned) planned.insert(lot.terms.number);
  AbsenteeBids all;
  must(sale.for_each_lot(sale::AskBookPage{.skips_ended = true}, [&](const sale::LotOnPage& lot) {
    for (const sale::Offer& bid : lot.bids.bids)
      if ((bid.via == sale::Via::absentee || planned.contains(lot.number)) &&
          !std::ranges::binary_search(lot.bids.voided, bid.ordinal))
        all.bids.push_back({lot.number, bid});
  }));
  return all;
}

struct ResultImport {
  std::string file = {};
  std::vector<std::string> map = {};
  std::vector<std::uint32_t> skipped = {};
  std::string sheet = {};
  std::string decimal_mark = {};
  std::string reason = {};
  bool replace = false;
  bool force = false;
  bool commit = false;
  std::string encoding = {};
  bool no_header = false;
  bool skip_bad_rows = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(file, map, skipped, sheet, decimal_mark, reason, replace, force, commit, encoding, no_header,
               skip_bad_rows, despite);
  static constexpr FieldNote kNotes[]{{"file", "A CSV, xlsx or ods file in base64"},
                                      {"map", "Entries such as Realised=price, or 3=none to leave out column 3"},
                                      {"skipped", "The numbers of rows to leave out"}};
};
struct ResultColumn {
  std::string header = {};
  std::string field = {};
  std::vector<std::string> samples = {};
  GAVEL_FIELDS(header, field, samples);
};
/// A staff::PlannedResult in a reply.
struct PlannedResult {
  std::uint64_t row = 0;
  std::string lot = {};
  std::string title = {};
  sale::Amount price = 0;
  sale::Paddle paddle = 0;
  std::string buyer = {};
  bool unchanged = false;
  std::string problem = {};
  std::string lot_id = {};
  PhraseJson problem_phrase = {};
  GAVEL_FIELDS(row, lot, title, price, paddle, buyer, unchanged, problem, lot_id, problem_phrase);
};
struct ResultImportPlan {
  std::vector<ResultColumn> columns = {};
  std::string problem = {};
  std::vector<PlannedResult> rows = {};
  std::vector<std::string> remarks = {};
  std::vector<std::uint64_t> unclear = {};  ///< The columns that need a decision, counted from 0.
  PhraseJson problem_phrase = {};
  std::vector<PhraseJson> remark_phrases = {};
  wire::Doubts doubts = {};  ///< In a preview, those that `commit` would raise.
  GAVEL_FIELDS(columns, problem, rows, remarks, unclear, problem_phrase, remark_phrases, doubts);
};

ResultImportPlan import_result_file(TaskCall& call, const ResultImport& request) {
  if (!request.decimal_mark.empty() && request.decimal_mark != "." && request.decimal_mark != ",")
    throw TaskFailure(cli::ErrorKind::misused, "invalid decimal_mark: expected a point or a comma");
  cli::RemoteSale sale = call.open_sale();
  office::CatalogueFile file{.bytes = std::move(call.file),
                             .sheet = request.sheet,
                             .encoding = request.encoding,
                             .decimal_mark = request.decimal_mark.empty() ? '\0' : request.decimal_mark.front(),
                             .skipped = request.skipped,
                             .no_header = request.no_header,
                             .audience = office::Audience::back_office};
  for (const std::string& choice : request.map)
    file.choices.push_back(must(office::parse_column_choice(choice, office::result_vocabulary())));
  const office::ResultSheet results = must(office::read_results(file, must(sale.view()).terms.limit.currency));
  const sale::EnterResults options{{}, request.reason, request.replace, request.force};
  const staff::PlannedResults rows = must(staff::plan_results(call.cluster, sale, results, options));
  ResultImportPlan plan{.problem = results.problem.text(), .problem_phrase = phrase_json(results.problem)};
  for (const staff::PlannedResult& one : rows)
    plan.rows.push_back({one.row, one.lot, one.title, one.price, one.paddle, one.buyer, one.unchanged,
                         one.problem.text(), one.lot_id, phrase_json(one.problem)});
  for (const Phrase& remark : results.plan.remarks) {
    plan.remarks.push_back(remark.text());
    plan.remark_phrases.push_back(phrase_json(remark));
  }
  plan.unclear.assign(results.unclear.begin(), results.unclear.end());
  for (const office::ImportColumn& column : results.plan.columns)
    plan.columns.push_back({column.header, std::string(column.field ? column.field->key : "none"), column.samples});
  if (!request.commit) {
    plan.doubts = must(staff::result_doubts(sale, rows, options));
    return plan;
  }
  if (!plan.problem.empty()) throw TaskFailure(fail(results.problem).value());
  must(staff::import_results(call.cluster, sale, rows, options, request.skip_bad_rows));
  return plan;
}

}  // namespace

void add_result_tasks(Routes& routes) {
  routes.push_back(
      task<list_paddle_names>("GET", "/api/sales/{sale}/paddles", Access::clerk, "List the name for each paddle"));
  routes.push_back(task<list_absentee_bids>("GET", "/api/sales/{sale}/absentee-bids", Access::clerk,
                                            "List the absentee bids on lots that have not ended"));
  routes.push_back(task<import_result_file>("POST", "/api/sales/{sale}/results/import", Access::clerk,
                                            "Check a spreadsheet of results, and with `commit` record them"));
}

}  // namespace gavel::web
