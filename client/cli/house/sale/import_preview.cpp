#include "client/cli/house/sale/import_preview.hpp"

#include <algorithm>
#include <array>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/import/questions.hpp"
#include "client/print/list_writer.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kMostOfCatalogue = std::size_t{64} << 20U;
constexpr std::array<const char*, 4> kFindingNames{"new", "changed", "same", "bad"};

std::string sample_of(const std::string& value) {
  constexpr std::size_t kSampleWidth = 24;
  const std::string text = harmless(value);
  return width_of(text) > kSampleWidth ? fitted(text, kSampleWidth) : text;
}

const char* status_of(const office::ImportColumn& column) {
  return column.field ? "mapped" : column.ignored ? "ignored" : column.samples.empty() ? "empty" : "unmapped";
}

/// JSON output is an array of lines, so each line carries the mapping, with its own values as the samples.
Row mapping_in(const office::PlannedLine& line, const office::ColumnPlan& plan) {
  Row all = Row::array();
  for (const auto& column : plan.columns)
    if (!column.header.empty() || !column.samples.empty())
      all.push_back(SaleRow()
                        .count("column", column.index + 1)
                        .text("header", column.header)
                        .text("field", column.field ? column.field->key : "")
                        .text("status", status_of(column))
                        .text("sample", sample_of(line.text(column.index)))
                        .row);
  return all;
}

SaleRow field_change_row(const office::FieldChange& change) {
  return SaleRow().text("field", change.field).text("old", change.before).text("new", change.after);
}

}  // namespace

void takes_spreadsheet_options(SaleCommand& command, const office::Vocabulary& vocabulary) {
  std::vector<std::string> fields;
  for (const office::LotField& field : vocabulary.fields) fields.emplace_back(field.key);
  command.flag("--dry-run", "Show the preview and change nothing")
      .takes("--map HEADER=FIELD", "Read a column as one of these fields (repeatable): " + joined(fields))
      .can_repeat()
      .takes("--ignore HEADER", "Leave out a column, by header, position or a pattern with * (repeatable)")
      .can_repeat()
      .flag("--no-header", "Read the first row as data. Name the columns by position, with --map 1=FIELD and so on")
      .flag("--skip-bad-rows", "Import the valid rows, and list the others")
      .takes("--sheet NAME", "Read this sheet of the workbook")
      .takes("--decimal MARK", "Set the decimal mark if the amounts do not show it")
      .one_of({"comma", "point"})
      .takes("--encoding NAME", "Name the code page of a file that is not Unicode, such as windows-1252");
}

office::CatalogueFile spreadsheet_options(const TypedWords& typed, const office::Vocabulary& vocabulary) {
  office::CatalogueFile file{{}, {}, typed["--sheet"], typed["--encoding"]};
  file.no_header = typed.has("--no-header");
  file.skip_bad = typed.has("--skip-bad-rows");
  file.replace = typed.has("--replace");
  if (typed.has("--decimal")) file.decimal_mark = typed["--decimal"] == "comma" ? ',' : '.';
  // Mappings come last, so that they can make exceptions to an ignored pattern.
  for (std::string& header : sheet::split_at(typed["--ignore"], "\n")) file.choices.push_back({std::move(header)});
  for (const std::string& mapping : sheet::split_at(typed["--map"], "\n"))
    file.choices.push_back(typed_right("--map", office::parse_column_choice(mapping, vocabulary)));
  return file;
}

office::CatalogueFile spreadsheet_of(const TypedWords& typed, const office::Vocabulary& vocabulary) {
  office::CatalogueFile file = spreadsheet_options(typed, vocabulary);
  auto bytes = sheet::read_file(typed["FILE"], kMostOfCatalogue);
  if (!bytes)
    fail_with(bytes.error().code == ErrorCode::too_large ? Exit::rejected : Exit::not_found, bytes.error().message);
  file.bytes = *std::move(bytes);
  return file;
}

Section mapping_of(const office::ColumnPlan& plan) {
  Section section = sale_section("columns", "column header field samples");
  for (const auto& column : plan.columns) {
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

const char* finding_name(office::Finding finding) { return kFindingNames.at(static_cast<std::size_t>(finding)); }

void list_lines(Context& context, Section section, const office::ColumnPlan& plan,
                const std::vector<const office::PlannedLine*>& lines,
                const std::function<Row(std::size_t index)>& row_of) {
  const Output output = context.output();
  section.ink = [](const Row& one, const std::string& /*key*/) {
    return one["finding"] == "bad" ? Ink::bad : one["finding"] == "same" ? Ink::faint : Ink::plain;
  };
  const Section changes = sale_section("changes", "line field old new");
  ListWriter line_writer(std::cout, section, output.format(), output.coloured());
  ListWriter change_writer(std::cout, changes, Format::table, output.coloured());
  bool shows_changes = false;
  for (const bool bad : {false, true}) {
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const office::PlannedLine& line = *lines[i];
      if ((line.finding == office::Finding::bad) != bad) continue;
      std::vector<Row> row(1);
      row[0] = row_of(i);
      std::vector<Row> changed;
      for (const office::FieldChange& change : line.changes)
        changed.push_back(field_change_row(change).count("line", line.number).row);
      if (output.for_people()) {
        change_writer.add(changed);
        shows_changes = shows_changes || !changed.empty();
      } else {
        row[0]["columns"] = mapping_in(line, plan);
        row[0]["changes"] = changed;
        row[0]["replaces"] = line.replaces;
      }
      line_writer.add(row);
    }
  }
  line_writer.finish();
  if (!shows_changes) return;
  std::cerr << '\n';
  change_writer.finish();
}

void print_remarks(const office::ColumnPlan& plan) {
  for (const Phrase& remark : plan.remarks) std::cerr << "gavel: " << harmless(remark.text()) << '\n';
  for (const office::OpenQuestion& question : plan.questions)
    std::cerr << "gavel: " << harmless(question.problem.text() + "; " + question.remedy) << '\n';
}

std::string why_not_imported(const std::string& file, const office::ColumnPlan& plan, std::size_t bad,
                             std::size_t lines) {
  using enum office::OpenQuestion::Kind;
  std::vector<std::string> ignoring;
  bool only_money = true;
  for (const auto& question : plan.questions) {
    if (question.kind < money_column || question.kind > contradicted_column) continue;
    ignoring.push_back(office::option_for_column(plan.columns, question.column));
    only_money = only_money && question.kind == money_column;
  }
  std::vector<std::string> causes;
  if (bad > 0) causes.push_back(plural(bad, "bad line"));
  if (!ignoring.empty())
    causes.push_back(plural(ignoring.size(), only_money ? "unmapped money column" : "unmapped column"));
  if (ignoring.empty() && plan.needs_answers()) causes.emplace_back("unclear columns");
  std::string message = file + " has " + joined(causes, " and ") + "; nothing was imported";
  if (ignoring.size() > 1) message += ". To import without these columns, add: " + joined(ignoring, " ");
  if (!plan.needs_answers() && bad < lines) message += ". To import the other lines, add: --skip-bad-rows";
  return harmless(message);
}

std::string import_summary(const std::vector<const office::PlannedLine*>& lines) {
  using office::Finding;
  constexpr std::size_t kMostListed = 20;
  const auto count = [&lines](Finding finding) {
    return std::to_string(std::ranges::count(lines, finding, &office::PlannedLine::finding));
  };
  std::vector<std::string> skipped;
  for (const office::PlannedLine* line : lines)
    if (line->finding == Finding::bad && skipped.size() <= kMostListed)
      skipped.push_back(skipped.size() == kMostListed ? "..." : std::to_string(line->number));
  return count(Finding::added) + " new, " + count(Finding::changed) + " changed, " + count(Finding::same) +
         " unchanged" +
         (skipped.empty() ? ""
                          : ", " + count(Finding::bad) +
                                (skipped.size() == 1 ? " skipped (line " : " skipped (lines ") + joined(skipped) + ")");
}

std::string settle_question(Context& context, const office::OpenQuestion& question, const std::string& prompt,
                            const std::function<Result<std::string>(const std::string& answer)>& apply) {
  constexpr int kAttempts = 5;
  std::cerr << harmless(question.problem.text()) << '\n';
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const auto option = apply(sheet::tidied(read_answer(context, harmless(prompt)), ' '));
    if (option) return *option;
    std::cerr << harmless(option.error().message) << '\n';
  }
  fail_with(Exit::rejected, "no valid answer; nothing was imported");
}

void settle_columns(Context& context, const office::ColumnPlan& plan, office::CatalogueFile& file,
                    const office::Vocabulary& vocabulary, const std::function<void()>& plan_again) {
  context.output().list(mapping_of(plan));
  std::vector<std::string> options;
  for (; !plan.questions.empty(); plan_again()) {
    const office::OpenQuestion& question = plan.questions.front();
    std::string option =
        settle_question(context, question, office::prompt_for_column(question, plan), [&](const std::string& answer) {
          return office::apply_column_answer(question, answer, plan, file, vocabulary);
        });
    if (option.empty()) break;
    options.push_back(std::move(option));
  }
  if (!options.empty())
    std::cerr << "To skip these questions next time, add: " << harmless(joined(options, " ")) << "\n\n";
}

}  // namespace gavel::cli
