// Imports of lots and of people. The server keeps nothing between requests: the page sends the file again with each
// change to the columns or the rows, and once more with `commit`.
#include <algorithm>

#include "client/house/office/import/questions.hpp"
#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/house/office/people/tax_warnings.hpp"
#include "client/house/staff/changed_addresses.hpp"
#include "client/house/staff/imported_lots.hpp"
#include "client/house/staff/imported_payees.hpp"
#include "client/house/staff/imports.hpp"
#include "client/house/staff/seller_links.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/web/api/phrase_json.hpp"
#include "client/web/office/chosen_pictures.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct ColumnMapping {
  std::uint32_t column = 0;  ///< Counted from 0.
  std::string field = {};    ///< Empty leaves the column out.
  GAVEL_FIELDS(column, field);
};
struct SheetImport {
  std::string file = {};
  std::string sheet = {};
  std::string encoding = {};
  std::string decimal_mark = {};
  std::vector<ColumnMapping> columns = {};
  std::vector<office::CellFix> fixes = {};
  std::vector<std::uint32_t> skipped = {};
  std::optional<std::uint32_t> number_from = {};   ///< For lots.
  std::optional<sale::Amount> default_start = {};  ///< For lots.
  std::string reason = {};                         ///< For lots that are open or have bids.
  std::optional<std::uint64_t> edition = {};       ///< For lots: refuses if the catalogue has changed since.
  std::string sale = {};                           ///< For people: also registers them for this sale.
  bool commit = false;
  bool no_header = false;
  bool skip_bad_rows = false;
  bool join_rows = false;  ///< For lots.
  bool replace = false;
  /// For people: whether to unlink the accounts of the plan's `changed_addresses`. Without it, they raise a doubt.
  std::optional<bool> unlink_changed = {};
  /// For lots: the paths of the picture files that the client will upload. If there are none, no file is missing.
  std::vector<std::string> pictures = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(file, sheet, encoding, decimal_mark, columns, fixes, skipped, number_from, default_start, reason,
               edition, sale, commit, no_header, skip_bad_rows, join_rows, replace, unlink_changed, pictures, despite);
};

struct PlannedColumn {
  std::string header = {};
  std::string field = {};
  std::vector<std::string> samples = {};
  GAVEL_FIELDS(header, field, samples);
};
struct PlanQuestion {
  std::string problem = {};
  std::optional<std::uint32_t> column = {};
  bool blocks = false;
  PhraseJson problem_phrase = {};
  GAVEL_FIELDS(problem, column, blocks, problem_phrase);
};
struct PlannedRow {
  std::uint32_t row = 0;
  std::string finding = {};  ///< "added", "changed", "same" or "bad".
  std::string lot = {};
  std::string title = {};
  std::string remark = {};
  std::vector<std::string> cells = {};   ///< Only of bad rows, and only the first 500,000 cells of those.
  std::vector<std::string> photos = {};  ///< The picture files that the row names.
  std::vector<office::FieldChange> changes = {};
  bool replaces = false;  ///< The row is bad unless `replace` is set.
  PhraseJson remark_phrase = {};
  GAVEL_FIELDS(row, finding, lot, title, remark, cells, photos, changes, replaces, remark_phrase);
};
struct ImportPlan {
  std::vector<std::string> known_fields = {};
  std::vector<PlannedColumn> columns = {};
  std::vector<PlanQuestion> questions = {};
  std::vector<PlannedRow> rows = {};
  std::vector<std::string> remarks = {};
  std::uint64_t edition = 0;
  bool ready = false;
  std::vector<std::string> changed_addresses = {};  ///< The guests whose old address has access to their record.
  std::vector<std::string> changed_accounts = {};   ///< Their user names, in the same order.
  std::vector<LotPhotoNames> uploads = {};          ///< The lots that get some of the request's `pictures`.
  std::vector<std::string> unused_pictures = {};
  std::vector<PhraseJson> remark_phrases = {};
  GAVEL_FIELDS(known_fields, columns, questions, rows, remarks, edition, ready, changed_addresses, changed_accounts,
               uploads, unused_pictures, remark_phrases);

  void add_remark(const Phrase& remark) {
    remarks.push_back(remark.text());
    remark_phrases.push_back(phrase_json(remark));
  }
};

office::CatalogueFile spreadsheet_in(TaskCall& call, const SheetImport& request, const office::Vocabulary& vocabulary) {
  if (!request.decimal_mark.empty() && request.decimal_mark != "," && request.decimal_mark != ".")
    throw TaskFailure(cli::ErrorKind::misused, "invalid decimal_mark: expected a comma or a point");
  office::CatalogueFile file{std::move(call.file)};
  file.sheet = request.sheet;
  file.encoding = request.encoding;
  file.decimal_mark = request.decimal_mark.empty() ? '\0' : request.decimal_mark.front();
  file.number_from = request.number_from;
  file.default_start = request.default_start;
  file.fixes = request.fixes;
  file.skipped = request.skipped;
  file.no_header = request.no_header;
  file.skip_bad = request.skip_bad_rows;
  file.audience = office::Audience::back_office;
  file.join_rows = request.join_rows;
  file.replace = request.replace;
  for (const auto& [column, field] : request.columns)
    file.choices.push_back(must(office::parse_column_choice(
        std::to_string(std::uint64_t{column} + 1) + '=' + (field.empty() ? "none" : field), vocabulary)));
  return file;
}

ImportPlan plan_of(const office::ColumnPlan& columns, const office::Vocabulary& vocabulary) {
  using enum office::OpenQuestion::Kind;
  ImportPlan plan;
  for (const office::LotField& field : vocabulary.fields) plan.known_fields.emplace_back(field.key);
  for (const office::ImportColumn& column : columns.columns)
    plan.columns.push_back(
        {column.header, std::string(column.field != nullptr ? column.field->key : ""), column.samples});
  for (const office::OpenQuestion& question : columns.questions) {
    plan.questions.push_back(
        {question.problem.text(), {}, question.kind != guessed_column, phrase_json(question.problem)});
    if (question.kind <= rival_column) plan.questions.back().column = static_cast<std::uint32_t>(question.column);
  }
  for (const Phrase& remark : columns.remarks) plan.add_remark(remark);
  return plan;
}

void add_planned_row(ImportPlan& plan, const office::PlannedLine& line, const std::string& title, std::size_t& cells) {
  constexpr std::size_t kMostCells = 500'000;
  constexpr std::array<const char*, 4> kFindings{"added", "changed", "same", "bad"};
  PlannedRow row{static_cast<std::uint32_t>(line.number), kFindings.at(static_cast<std::size_t>(line.finding))};
  row.title = title;
  row.remark = line.words.text();
  row.remark_phrase = phrase_json(line.words);
  row.changes = line.changes;
  row.replaces = line.replaces;
  if (line.finding == office::Finding::bad && cells < kMostCells)
    for (std::size_t column = 0; column < plan.columns.size(); ++column, ++cells)
      row.cells.push_back(line.text(column));
  plan.rows.push_back(std::move(row));
}

ImportPlan import_lots(TaskCall& call, const SheetImport& request) {
  cli::RemoteSale sale = call.open_sale();
  const sale::SaleView view = must(sale.view());
  office::CatalogueFile file = spreadsheet_in(call, request, office::lot_vocabulary());
  const std::vector<sale::LotEntry> present = must(sale.catalogue());
  file.list_pictures = [&request](const std::vector<std::string>& /*named*/) {
    return chosen_pictures(request.pictures);
  };
  file.without_pictures = request.pictures.empty();
  file.stores_picture_files = has(must(call.cluster.level()), Feature::kept_pictures);
  file.seller_names = must(staff::names_of_linked_sellers(call.cluster, sale, present));
  office::Comparison comparison = must(office::compare_catalogue(file, view.terms, present));
  staff::remark_on_known_lots(call.cluster, sale.id(), comparison);
  ImportPlan plan = plan_of(comparison, office::lot_vocabulary());
  std::size_t cells = 0;
  for (const office::CatalogueLine& line : comparison.lines) {
    add_planned_row(plan, line, line.lot.title, cells);
    plan.rows.back().lot = line.lot.number;
    plan.rows.back().photos = line.photos;
    if (line.files.empty()) continue;
    plan.uploads.push_back(photo_names_of(line.lot.number, line.files, request.pictures));
    plan.uploads.back().replaced_picture = line.replaced_picture();
  }
  for (const std::size_t unused : comparison.unused_pictures) plan.unused_pictures.push_back(request.pictures[unused]);
  plan.edition = view.edition;
  plan.ready = comparison.can_be_imported();
  if (request.commit)
    must(staff::import_lots(sale, comparison, request.edition.value_or(view.edition), request.reason));
  return plan;
}

ImportPlan import_persons(TaskCall& call, const SheetImport& request) {
  std::optional<cli::RemoteSale> sale;
  std::optional<staff::Registrar> registrar;
  if (!request.sale.empty())
    registrar = must(
        staff::Registrar::open(call.cluster, sale.emplace(must(cli::RemoteSale::open(call.cluster, request.sale)))));
  office::PeoplePlan people = must(office::compare_people(spreadsheet_in(call, request, office::person_vocabulary()),
                                                          must(call.records.everyone(call.cluster)),
                                                          registrar ? &registrar->bidders() : nullptr));
  must(staff::plan_payee_details(call.cluster, people));
  ImportPlan plan = plan_of(people, office::person_vocabulary());
  std::size_t cells = 0;
  for (const office::PersonLine& line : people.lines)
    add_planned_row(plan, line, line.put.details.name.empty() ? line.put.details.company : line.put.details.name,
                    cells);
  const auto addresses =
      must(staff::plan_changed_addresses(call.cluster, people, request.unlink_changed.value_or(false)));
  for (const staff::ChangedAddress& one : addresses) {
    if (one.holder == staff::AccountHolder::guest) {
      plan.changed_addresses.push_back(office::display_name(one.person));
      plan.changed_accounts.push_back(one.person.account);
    } else {
      plan.add_remark(staff::describe_old_access(one));
      plan.add_remark(staff::describe_kept_login(one));
    }
  }
  const bool is_undecided = !plan.changed_addresses.empty() && !request.unlink_changed.has_value();
  plan.ready = people.can_be_imported() && !is_undecided;
  if (request.unlink_changed == false) staff::accept_old_access(call.cluster);
  if (request.commit) must(staff::import_people(call.cluster, std::move(people), addresses, registrar));
  return plan;
}

struct IgnoredTaxValues {
  std::vector<office::IgnoredTaxValue> values = {};
  GAVEL_FIELDS(values);
};

IgnoredTaxValues list_ignored_tax_values(TaskCall& call, const NoFields& /*request*/) {
  return {office::ignored_tax_values(must(call.records.everyone(call.cluster)))};
}

}  // namespace

void add_import_tasks(Routes& routes) {
  routes.push_back(task<import_lots>("POST", "/api/sales/{sale}/import", Access::admin,
                                     "Preview an import of lots from a spreadsheet in base64, or `commit` it"));
  routes.push_back(task<import_persons>("POST", "/api/people/import", Access::clerk,
                                        "Preview an import of people from a spreadsheet in base64, or `commit` it"));
  routes.push_back(
      task<list_ignored_tax_values>("GET", "/api/people/invalid-tax", Access::clerk,
                                    "List the VAT numbers and tax exemptions that are only a word for none"));
}

}  // namespace gavel::web
