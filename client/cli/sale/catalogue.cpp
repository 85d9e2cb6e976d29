// sale import; lot add, correct, picture.
#include <array>
#include <filesystem>
#include <set>

#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/office/import/questions.hpp"
#include "common/sale/terms.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kMostOfCatalogue = std::size_t{64} << 20U;
constexpr std::array<const char*, 4> kFindingNames{"new", "changed", "same", "bad"};

using QuestionKind = office::OpenQuestion::Kind;

std::string sample_of(const std::string& value) {
  constexpr std::size_t kSampleWidth = 24;
  const std::string text = harmless(value);
  return width_of(text) > kSampleWidth ? fitted(text, kSampleWidth) : text;
}

const char* status_of(const office::ImportColumn& column) {
  return column.field ? "mapped" : column.ignored ? "ignored" : column.samples.empty() ? "empty" : "unmapped";
}

Section mapping_of(const office::Comparison& comparison) {
  Section section = sale_section("columns", "column header field samples");
  for (const auto& column : comparison.columns) {
    if (column.header.empty() && column.samples.empty()) continue;
    std::vector<std::string> samples;
    for (const std::string& sample : column.samples) samples.push_back(sample_of(sample));
    std::string field = column.field ? std::string(column.field->key) : "(" + std::string(status_of(column)) + ")";
    if (column.field && column.field->is_money && column.per_piece) field += " (per piece)";
    section.rows.push_back(SaleRow()
                               .count("column", column.index + 1)
                               .text("header", harmless(column.header))
                               .text("field", field)
                               .text("samples", joined(samples, " | "))
                               .row);
  }
  section.ink = [](const Row& one, const std::string& /*key*/) {
    return cell(one["field"]).starts_with('(') ? Ink::faint : Ink::plain;
  };
  return section;
}

/// JSON output is an array of lines, so each line carries the mapping, with its own values as the samples.
Row mapping_in(const office::CatalogueLine& line, const office::Comparison& comparison) {
  Row all = Row::array();
  for (const auto& column : comparison.columns)
    if (!column.header.empty() || !column.samples.empty())
      all.push_back(SaleRow()
                        .count("column", column.index + 1)
                        .text("header", column.header)
                        .text("field", column.field ? column.field->key : "")
                        .text("status", status_of(column))
                        .text("sample", sample_of(line.cells.at(column.index)))
                        .row);
  return all;
}

Section findings_of(const office::Comparison& comparison, Currency currency, bool with_mapping) {
  Section section = sale_section("lines", "line lot finding title start reserve what");
  for (const auto& line : comparison.lines) {
    const bool bad = line.finding == office::Finding::bad;
    section.rows.push_back(SaleRow(currency)
                               .count("line", line.number)
                               .text("lot", line.lot.number.substr(0, 24))
                               .text("finding", kFindingNames.at(static_cast<std::size_t>(line.finding)))
                               .text("title", line.lot.title)
                               .money_if_any("start", bad ? 0 : line.lot.start_price.minor)
                               .money_if_any("reserve", bad ? 0 : line.lot.reserve)
                               .text("what", line.words)
                               .row);
    if (!bad && line.lot.start_price.minor == 0) section.rows.back().update(SaleRow(currency).money("start", 0).row);
    if (with_mapping) section.rows.back()["columns"] = mapping_in(line, comparison);
  }
  // What is wrong stands last, where it is seen.
  std::stable_partition(section.rows.begin(), section.rows.end(),
                        [](const Row& one) { return one["finding"] != "bad"; });
  section.ink = [](const Row& one, const std::string& /*key*/) {
    return one["finding"] == "bad" ? Ink::bad : one["finding"] == "same" ? Ink::faint : Ink::plain;
  };
  return section;
}

office::PictureFinder pictures_in(const std::filesystem::path& folder) {
  return [folder](const std::string& name) -> Result<Bytes> {
    const auto path = folder / name;
    if (std::error_code unknown; !std::filesystem::is_regular_file(path, unknown))
      return fail(ErrorCode::not_found, "cannot find the picture " + path.string());
    auto file = sheet::read_file(path, sale::kMaxPicture);
    if (!file) return fail(file.error().message + "; you can use a URL instead");
    return file;
  };
}

office::CatalogueFile catalogue_file_of(const TypedWords& typed) {
  const std::string& name = typed["FILE"];
  office::CatalogueFile file{
      {}, pictures_in(std::filesystem::path(name).parent_path()), typed["--sheet"], typed["--encoding"]};
  if (typed.has("--pictures")) file.find_picture = pictures_in(typed["--pictures"]);
  if (typed.has("--decimal")) file.decimal_mark = typed["--decimal"] == "comma" ? ',' : '.';
  if (typed.has("--number-from")) file.number_from = static_cast<std::uint32_t>(typed.number("--number-from"));
  // Mappings come last, so that they can make exceptions to an ignored pattern.
  for (std::string& header : sheet::split_at(typed["--ignore"], "\n")) file.choices.push_back({std::move(header)});
  for (const std::string& mapping : sheet::split_at(typed["--map"], "\n"))
    file.choices.push_back(typed_right("--map", office::parse_column_choice(mapping)));
  auto bytes = sheet::read_file(name, kMostOfCatalogue);
  if (!bytes)
    fail_with(bytes.error().code == ErrorCode::too_large ? Exit::rejected : Exit::not_found, bytes.error().message);
  file.bytes = *std::move(bytes);
  return file;
}

/// Returns the option that the answer stands for, or nothing if the user left the question open.
std::string settle_question(Context& context, const office::OpenQuestion& question, const office::Comparison& plan,
                            Currency currency, office::CatalogueFile& file) {
  constexpr int kAttempts = 5;
  std::cerr << harmless(question.problem) << '\n';
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const std::string answer = read_answer(context, harmless(office::prompt_for(question, plan)));
    const auto option = office::apply_answer(question, sheet::tidied(answer, ' '), plan, currency, file);
    if (option) return *option;
    std::cerr << harmless(option.error().message) << '\n';
  }
  fail_with(Exit::rejected, "no valid answer; nothing was imported");
}

/// At a terminal, asks each open question once, and plans again after every answer.
office::Comparison plan_import(Context& context, const TypedWords& typed, OpenedSale& opened,
                               office::CatalogueFile file) {
  const auto present = need(opened.calls.catalogue());
  const auto compare = [&] {
    auto plan = office::compare_catalogue(file, opened.view.terms, present);
    if (!plan)
      fail_with(plan.error().code == ErrorCode::not_found ? Exit::usage : Exit::rejected,
                harmless("cannot import " + typed["FILE"] + ": " + plan.error().message));
    return *std::move(plan);
  };
  office::Comparison plan = compare();
  if (plan.questions.empty() || typed.has("--yes") || !somebody_is_there(context)) return plan;
  context.output().list(mapping_of(plan));
  std::set<std::pair<QuestionKind, std::size_t>> asked;
  const auto is_new = [&](const office::OpenQuestion& one) { return asked.emplace(one.kind, one.column).second; };
  std::vector<std::string> options;
  for (auto next = std::ranges::find_if(plan.questions, is_new); next != plan.questions.end();
       next = std::ranges::find_if(plan.questions, is_new)) {
    std::string option = settle_question(context, *next, plan, opened.currency(), file);
    if (option.empty() && next->kind != QuestionKind::guessed_column) break;
    if (option.empty()) continue;
    options.push_back(std::move(option));
    plan = compare();
  }
  std::erase_if(plan.questions, [&](const office::OpenQuestion& one) {
    return one.kind == QuestionKind::guessed_column && !is_new(one);
  });
  if (!options.empty())
    std::cerr << "To skip these questions next time, add: " << harmless(joined(options, " ")) << '\n';
  std::cerr << '\n';
  return plan;
}

void show_preview(Context& context, const office::Comparison& plan, Currency currency) {
  Output output = context.output();
  if (output.for_people()) output.list(mapping_of(plan));
  // Without lot numbers every line is bad for the same reason.
  if (!output.for_people() ||
      std::ranges::count(plan.questions, QuestionKind::no_lot_numbers, &office::OpenQuestion::kind) == 0) {
    if (output.for_people()) std::cerr << '\n';
    output.list(findings_of(plan, currency, !output.for_people()));
  }
  for (const auto& remark : plan.remarks) std::cerr << "gavel: " << harmless(remark) << '\n';
  for (const auto& question : plan.questions)
    std::cerr << "gavel: " << harmless(question.problem + "; " + question.remedy) << '\n';
}

std::string why_not_imported(const office::Comparison& plan, const std::string& name) {
  const std::size_t bad = plan.count(office::Finding::bad);
  std::vector<std::string> ignoring;
  for (const auto& question : plan.questions)
    if (question.kind == QuestionKind::money_column)
      ignoring.push_back(office::option_for_column(plan.columns, question.column));
  std::vector<std::string> causes;
  if (bad > 0) causes.push_back(plural(bad, "bad line"));
  if (!ignoring.empty()) causes.push_back(plural(ignoring.size(), "unmapped money column"));
  if (causes.empty()) causes.emplace_back("unclear columns");
  return name + " has " + joined(causes, " and ") + "; nothing was imported" +
         (ignoring.size() < 2 ? "" : ". To import without these columns, add: " + joined(ignoring, " "));
}

void import_catalogue(Context& context, const TypedWords& typed) {
  office::CatalogueFile file = catalogue_file_of(typed);
  auto opened = open_sale(context, typed["SALE"]);
  if (typed.has("--default-start"))
    file.default_start = typed_right(
        "--default-start", office::parse_default_start(typed["--default-start"], opened.currency(), file.decimal_mark));
  const office::Comparison plan = plan_import(context, typed, opened, std::move(file));
  show_preview(context, plan, opened.currency());
  if (!plan.can_be_imported()) fail_with(Exit::rejected, harmless(why_not_imported(plan, typed["FILE"])));

  const std::string sum = std::to_string(plan.count(office::Finding::added)) + " new, " +
                          std::to_string(plan.count(office::Finding::changed)) + " changed, " +
                          std::to_string(plan.count(office::Finding::same)) + " unchanged";
  sale::Import whole;
  whole.edition = opened.view.edition;
  whole.reason = typed.has("--reason") ? typed["--reason"] : "the catalogue was imported again";
  whole.lots = plan.lots_to_send();
  if (whole.lots.empty() || typed.has("--dry-run")) return context.output().text(sum + "; nothing was imported");
  if (!typed.has("--yes") && somebody_is_there(context) && !agrees(context, sum + "; import?"))
    fail_with(Exit::rejected, "nothing was imported");
  {
    ProgressLine progress("importing");
    need(opened.calls.import(whole, plan.pictures,
                             [&](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  context.output().text("imported: " + sum +
                        (plan.count(office::Finding::added) > 0
                             ? "\nTo schedule the new lots, run: gavel sale start " + opened.id()
                             : ""));
}

std::string option_for(const office::LotField& field) {
  std::string name = "--" + std::string(field.key);
  std::ranges::replace(name, '_', '-');
  return name;
}

std::string importable_fields() {
  std::vector<std::string> keys;
  for (const auto& field : office::lot_fields()) keys.emplace_back(field.key);
  return joined(keys);
}

void takes_fields(SaleCommand& command) {
  for (const auto& field : office::lot_fields()) {
    if (!field.help.empty()) command.takes(option_for(field), field.help);
    if (field.type == office::FieldType::kind) command.one_of({sale::kKindNames.begin(), sale::kKindNames.end()});
    if (field.type == office::FieldType::tax_basis) command.one_of({"premium", "both"});
  }
}

void put_lot(Context& context, const TypedWords& typed, bool adds) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  const auto known = opened.calls.ask<sale::Catalogue>(sale::AskCatalogue{address.lot, true});
  if (adds && known)
    fail_with(Exit::rejected, "lot " + typed["LOT"] + " already exists; to change it, use gavel lot correct");
  sale::LotTerms lot;
  lot.number = address.lot;
  lot.start_price.currency = opened.currency();
  if (!adds || known.error().kind != ErrorKind::not_found) lot = need(known).lots.at(0).terms;
  office::Reading reading{opened.currency(), 0, pictures_in({})};
  bool any = false;
  for (const auto& field : office::lot_fields()) {
    const std::string option = option_for(field);
    if (field.help.empty() || !typed.has(option)) continue;
    typed_right(option, office::read_field(field, {typed[option] == "none" ? "" : typed[option]}, lot, reading));
    any = true;
  }
  for (const auto& warning : reading.warnings) std::cerr << "gavel: " << harmless(warning) << '\n';
  if (adds) typed_right({}, office::complete_new(lot, typed.has("--start")));
  if (!any) fail_with(Exit::usage, "no change was given; for the options, see gavel lot correct --help");
  if (!adds && !typed.has("--reason") && (known->lots[0].has_bids || known->lots[0].view.state != sale::State::planned))
    fail_with(Exit::usage, "the lot has opened or has bids, so a change requires --reason; the reason is public");
  typed_right({}, sale::check_lot(lot, opened.view.terms));
  for (const auto& [hash, picture] : reading.pictures) need(opened.calls.put_picture(hash, picture));
  const auto now = need(opened.calls.tell(sale::PutLot{lot, adds ? "" : typed["--reason"],
                                                       adds ? std::nullopt : std::optional(opened.view.edition)}))
                       .lot.value();
  context.output().record(lot_row(opened.id(), now, lot.title).row,
                          (adds ? "added " : "corrected ") + describe_lot(opened.id(), now));
}

void save_picture(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale, typed["--file"]);
  const auto lot = need(opened.calls.ask<sale::Story>(sale::AskStory{address.lot})).lot.terms;
  if (lot.picture_hash.empty())
    fail_with(Exit::not_found, lot.picture.empty()
                                   ? "the lot has no picture"
                                   : "the sale does not store this picture; download it from " + harmless(lot.picture));
  const Bytes picture = need(opened.calls.ask<sale::Picture>(sale::AskPicture{lot.picture_hash})).bytes;
  save_file(typed["TO"], picture);
  context.output().record(SaleRow().text("file", typed["TO"]).count("bytes", picture.size()).row,
                          "written to " + typed["TO"]);
}

}  // namespace

void add_sale_catalogue(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, import_catalogue, "import",
              "Import lots from a spreadsheet if every row is valid (admin)",
              "sale import winter lots.xlsx\nsale import winter lots.csv --dry-run\n"
              "sale import winter lots.csv --map \"Name=seller\" --ignore \"Sales Tax\"\n"
              "sale import winter items.csv --number-from 1 --default-start 10")
      .of_sale()
      .needs("FILE", "An xlsx, CSV or TSV file with a header row")
      .flag("--dry-run", "Show the preview and change nothing")
      .flag("--yes", "Skip the questions and the confirmation")
      .takes("--map HEADER=FIELD", "Read a column as one of these fields (repeatable): " + importable_fields())
      .takes("--ignore HEADER", "Leave out a column, by header, position or a pattern with * (repeatable)")
      .takes("--number-from N", "Number the lots in the order of the file, starting at N")
      .takes("--default-start AMOUNT", "Set the start price of new lots that have no start price or estimate")
      .takes("--sheet NAME", "Read this sheet of the workbook")
      .takes("--decimal MARK", "Set the decimal mark if the amounts do not show it")
      .one_of({"comma", "point"})
      .takes("--encoding NAME", "Read the file in this encoding, such as MACINTOSH (default: Unicode or Windows-1252)")
      .takes("--pictures DIRECTORY", "Look for picture files here (default: the directory of FILE)")
      .takes("--reason TEXT", "Give a public reason for changing lots that are open or have bids");
  for (const char* repeatable : {"--map", "--ignore"})
    under.sale.find_subcommand("import")->find_option(repeatable)->join('\n');
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, true); }, "add",
                   "Add one lot to a sale (admin)",
                   "lot add winter/12A --title \"A lamp\" --start 100 --reserve 250\nlot add winter/13 --title Tulips "
                   "--kind dutch --start 90 --floor 40 --fall 5 --every 10s")
                   .of_lot());
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, false); },
                   "correct", "Change a lot; the value 'none' clears a field (admin)",
                   "lot correct winter/12A --reserve 200 --reason \"the seller agrees\"")
                   .of_lot()
                   .takes("--reason TEXT", "Give a public reason; required once the lot is open or has bids"));
  SaleCommand(under.lot, context, save_picture, "picture", "Save a lot's picture", "lot picture winter/12A lamp.jpg")
      .of_lot()
      .needs("TO", "The file to write")
      .or_of_file();
}

}  // namespace gavel::cli
