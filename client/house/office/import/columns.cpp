#include "client/house/office/import/columns.hpp"

#include <fnmatch.h>
#include <strings.h>

#include <algorithm>
#include <set>

#include "client/house/sheet/cancellation.hpp"
#include "client/print/output.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

using Evidence = HeaderRow::Evidence;

/// Returns the positions that a choice names. A looser way of matching applies only if the stricter ones find nothing.
std::vector<std::size_t> headers_named(const std::string& typed, const std::vector<std::string>& headers) {
  const std::string name = tidied(typed, ' ');
  std::vector<std::size_t> found;
  const auto collect = [&](const auto& matches) {
    if (!found.empty()) return;
    for (std::size_t i = 0; i < headers.size(); ++i)
      if (matches(i)) found.push_back(i);
  };
  collect([&](std::size_t i) { return headers[i] == name; });
  collect([&](std::size_t i) { return ::strcasecmp(headers[i].c_str(), name.c_str()) == 0; });
  collect([&](std::size_t i) { return name == std::to_string(i + 1); });
  if (name.find('*') != std::string::npos)
    collect([&](std::size_t i) { return ::fnmatch(name.c_str(), headers[i].c_str(), FNM_CASEFOLD) == 0; });
  else if (const std::string bare = bare_word(name); !bare.empty())
    collect([&](std::size_t i) { return bare_word(headers[i]) == bare; });
  return found;
}

std::vector<std::string> texts_of_line(const SheetRow& line) {
  std::vector<std::string> texts;
  for (std::size_t i = 0; i < line.cells.size(); ++i) texts.push_back(tidied(line.cells.at(i).text, ' '));
  return texts;
}

bool is_listed(const ColumnName& name) { return name.match == Match::name || name.match == Match::vague_name; }

HeaderRow judge_as_header(const Sheet& table, std::size_t line, const std::vector<ColumnChoice>& choices,
                          const Vocabulary& vocabulary) {
  const auto texts = texts_of_line(table.lines[line]);
  const LotField* lot = &*std::ranges::find(vocabulary.fields, vocabulary.main_field, &LotField::key);
  std::set<const LotField*> fields;
  std::size_t listed = 0;
  bool lot_is_listed = false;
  bool has_number = false;
  bool has_contact = false;
  HeaderRow row{.line = line};
  for (const std::string& text : texts) {
    const ColumnName name = vocabulary.recognize(text);
    if (name.field) fields.insert(name.field);
    listed += is_listed(name) ? 1 : 0;
    lot_is_listed = lot_is_listed || (is_listed(name) && name.field == lot);
    has_number = has_number || (!text.empty() && text.find_first_not_of("0123456789.,") == std::string::npos);
    has_contact = has_contact || (kinds_of({text}) & (kEmails | kPhones)) != 0;
    row.cells += text.empty() ? 0 : 1;
  }
  // A position fits every row, so it is no evidence.
  for (const ColumnChoice& choice : choices)
    if (choice.field && choice.header.find_first_not_of("0123456789") != std::string::npos &&
        !headers_named(choice.header, texts).empty())
      fields.insert(choice.field);
  row.fields = fields.size();
  if (lot_is_listed && listed > 1)
    row.evidence = Evidence::listed_names;
  else if (row.fields > 1 && !has_contact)
    row.evidence = fields.contains(lot) ? Evidence::lot_column : Evidence::fields;
  else if (!has_number && !has_contact && (row.cells > 1 || row.fields == 1))
    row.evidence = Evidence::only_text;
  return row;
}

/// Whether the row consists mostly of the header's names, and gives a known column another meaning.
bool rearranges_header(const SheetRow& row, const std::vector<std::string>& header, const Vocabulary& vocabulary) {
  const std::vector<std::size_t> filled = row.cells.filled();
  std::set<std::string_view> repeated;
  for (const std::size_t i : filled)
    if (const std::string_view text = row.cells.text(i); !text.empty() && std::ranges::count(header, text) > 0)
      repeated.insert(text);
  if (repeated.size() < 2 || 2 * repeated.size() <= filled.size()) return false;
  return std::ranges::any_of(filled, [&](std::size_t i) {
    if (i >= header.size()) return false;
    const ColumnName before = vocabulary.recognize(header[i]);
    const ColumnName after = vocabulary.recognize(tidied(std::string(row.cells.text(i)), ' '));
    const bool is_name = after.field != nullptr || repeated.contains(row.cells.text(i));
    return is_name && before.field != nullptr && (before.field != after.field || before.unit != after.unit);
  });
}

/// If only the second header were refused, skipping bad rows would read the rows below it into the wrong fields.
void refuse_other_tables(Sheet& table, std::size_t header_line, const Vocabulary& vocabulary) {
  const std::vector<std::string> header = texts_of_line(table.lines[header_line]);
  std::shared_ptr<const Phrase> fault;
  for (SheetRow& row : std::span(table.lines).subspan(header_line + 1)) {
    if (rearranges_header(row, header, vocabulary)) {
      row.set_fault(phrase("this is a second header with different columns; import each part separately"));
      fault = std::make_shared<const Phrase>(
          phrase("the header in line {0} has different columns; import each part separately", row.number));
    } else if (fault && texts_of_line(row) == header) {
      fault.reset();
    } else if (!row.fault) {
      row.fault = fault;
    }
  }
}

/// Some programs end every row but the header with further separators.
std::size_t allowed_width(const ColumnPlan& plan) {
  const std::size_t wanted = plan.table->lines[plan.header_line].cells.size();
  std::size_t width = 0;
  for (const SheetRow& row : plan.body()) {
    if (row.cells.size() <= 1 || !row.cells.has_values()) continue;
    if ((width != 0 && row.cells.size() != width) || row.cells.size() <= wanted || row.cells.filled().back() >= wanted)
      return wanted;
    width = row.cells.size();
  }
  return std::max(width, wanted);
}

std::vector<ImportColumn> columns_below(const ColumnPlan& plan, const Vocabulary& vocabulary) {
  constexpr std::size_t kSamples = 3;
  std::vector<ImportColumn> columns;
  for (const std::string& text : texts_of_line(plan.table->lines[plan.header_line])) {
    columns.push_back({vocabulary.recognize(text), columns.size(), text});
    columns.back().named = columns.back().field;
  }
  for (const SheetRow& line : plan.body()) {
    sheet::stop_if_cancelled();
    if (!plan.fault_of(line).empty()) continue;
    for (const std::size_t i : line.cells.filled()) {
      if (i < columns.size() && columns[i].values.is_complete()) continue;
      const Cell cell = line.cells.at(i);
      const std::string text = tidied(cell.shown.empty() ? cell.text : cell.shown, ' ');
      if (text.empty()) continue;
      while (columns.size() <= i) columns.push_back({{}, columns.size()});
      if (text == columns[i].header) continue;
      columns[i].values.add(cell);
      auto& samples = columns[i].samples;
      if (samples.size() < kSamples && std::ranges::find(samples, text) == samples.end()) samples.push_back(text);
    }
  }
  return columns;
}

Result<void> apply_choices(ColumnPlan& plan, const std::vector<ColumnChoice>& choices) {
  auto& columns = plan.columns;
  Phrase all;
  for (const ImportColumn& column : columns) all.append(column.label(), ", ");
  for (const ColumnChoice& choice : choices) {
    const auto named = plan.columns_named(choice.header);
    if (named.empty())
      return fail(ErrorCode::not_found,
                  phrase("there is no column {0}; the columns are {1}", gavel::quoted(choice.header), all));
    for (const std::size_t i : named) {
      if (columns[i].field != choice.field) columns[i].group.clear();
      columns[i].field = choice.field;
      columns[i].match = choice.field ? Match::mapped : Match::none;
      columns[i].ignored = choice.field == nullptr;
    }
  }
  return {};
}

/// Headers such as "Image 2" and "Photos" name picture columns only where a lot can have several pictures.
void recognize_further_picture(ImportColumn& column) {
  if (column.field) return;
  std::string header = column.header;
  std::erase_if(header, [](char c) { return (c >= '0' && c <= '9') || c == '#'; });
  const LotField* picture = find_field("picture");
  if (recognize_column(tidied(header, ' ')).field != picture &&
      !is_among(
          bare_word(header),
          "pictures images photos photographs bilder fotos extraimages additionalimages extraphotos additionalphotos"))
    return;
  column.field = picture;
  column.match = Match::words;
}

/// Leaves at most one column for the field. A tie needs the user's decision, unless the field only describes the lot.
void settle_rivals(ColumnPlan& plan, const LotField& field) {
  const auto strength = [](const ImportColumn& column) {
    return std::pair(column.match == Match::mapped || !column.samples.empty(), column.match);
  };
  ImportColumn* best = nullptr;
  for (ImportColumn& column : plan.columns)
    if (column.field == &field && (!best || strength(column) > strength(*best))) best = &column;
  for (ImportColumn& column : plan.columns) {
    if (column.field != &field || &column == best) continue;
    const bool matters = field.is_money || column.match == Match::mapped ||
                         is_among(std::string(field.key), "lot title") || (is_listed(column) && field.key != "picture");
    if (strength(column) == strength(*best) && !column.samples.empty() && matters) {
      plan.questions.push_back(
          {OpenQuestion::Kind::rival_column,
           phrase("{0} and {1} both match the field {2}", best->label(), column.label(), Phrase::field(field.key)),
           "leave out the wrong one with " + option_for_column(plan.columns, best->index) + " or " +
               option_for_column(plan.columns, column.index),
           column.index});
    }
    column.unmap();
  }
}

/// An empty column of lot numbers, titles or names must not hide the column that has them under an unknown header.
void release_empty_columns(ColumnPlan& plan) {
  if (std::ranges::none_of(plan.columns, &ImportColumn::is_open)) return;
  for (ImportColumn& column : plan.columns)
    if (column.field != nullptr && column.samples.empty() && column.match != Match::mapped &&
        is_among(std::string(column.field->key), "lot title name"))
      column.unmap();
}

void reject_contradicted(ImportColumn& column, const Vocabulary& vocabulary) {
  if (column.field == nullptr || column.match == Match::mapped) return;
  const ValueKinds wrong = vocabulary.wrong_kinds(column);
  if (!column.values.are(wrong)) return;
  column.named = column.field;
  column.contradiction = column.values.first_among(wrong);
  column.unmap();
}

/// The import continues if another column has the field, or if the column only has ticks that do not concern money. A
/// missing lot number, title or name has a question of its own.
void report_contradiction(ColumnPlan& plan, const ImportColumn& column) {
  const std::string field(column.named->key);
  const Phrase problem = phrase("{0} is not read as {1}, because it contains {2}, for example {3}", column.label(),
                                Phrase::field(field), name_of_kinds(column.contradiction), column.example());
  const ImportColumn* other = plan.column_for(field);
  if ((other != nullptr && !other->samples.empty()) || is_among(field, "lot title name display_name") ||
      (column.contradiction == kAnswers && !column.is_money_term))
    plan.remarks.push_back(phrase("{0}; to read it anyway, {1}", problem, plan.how_to_choose(column, field)));
  else
    plan.ask_about(column, OpenQuestion::Kind::contradicted_column, problem);
}

void note_header_choice(ColumnPlan& plan, const HeaderRow& header) {
  const std::size_t line = plan.table->lines[header.line].number;
  if (header.line > 0)
    plan.remarks.push_back(phrase("line {0} is the header, and the lines above it are skipped", line));
  if (header.evidence == Evidence::only_text && header.fields == 0)
    plan.remarks.push_back(
        phrase("line {0} is read as the header; if it is data, {1}", line,
               advice_for(plan.audience, "use --no-header", phrase("say so in the import options"))));
}

}  // namespace

Result<ColumnChoice> parse_column_choice(const std::string& text, const Vocabulary& vocabulary) {
  const auto equals = text.rfind('=');
  if (equals == std::string::npos || equals == 0)
    return fail(phrase("invalid mapping {0}: expected HEADER=FIELD, such as \"Column A={1}\"", gavel::quoted(text),
                       vocabulary.main_field));
  const std::string name = tidied(text.substr(equals + 1), ' ');
  ColumnChoice choice{text.substr(0, equals)};
  if (is_among(bare_word(name), "none ignore")) return choice;
  std::string keys;
  for (const LotField& field : vocabulary.fields) {
    if (bare_word(std::string(field.key)) == bare_word(name)) choice.field = &field;
    keys.append(field.key).append(", ");
  }
  if (const ColumnName known = vocabulary.recognize(name); !choice.field && known.match >= Match::words)
    choice.field = known.field;
  if (!choice.field) return fail(phrase("unknown field {0}; use one of {1}", gavel::quoted(name), keys + "none"));
  return choice;
}

HeaderRow find_header(const Sheet& table, const std::vector<ColumnChoice>& choices, const Vocabulary& vocabulary) {
  HeaderRow best;
  for (std::size_t i = 0; i < std::min(table.lines.size(), sheet::kMostTitleLines); ++i) {
    const HeaderRow row = judge_as_header(table, i, choices, vocabulary);
    // A lot whose cells read "No" and "High" looks like a header too, but names fewer fields than the real one.
    if (row.evidence == Evidence::listed_names) return best.fields > row.fields ? best : row;
    const bool is_better = row.evidence == Evidence::only_text
                               ? best.evidence <= Evidence::only_text && row.cells > best.cells
                               : row.evidence != Evidence::none && row.fields > best.fields;
    if (is_better) best = row;
  }
  return best;
}

Phrase ImportColumn::label() const {
  return header.empty() ? phrase("column {0}", index + 1) : Phrase(gavel::quoted(header));
}

std::string ImportColumn::example() const { return gavel::quoted(samples.front()); }

void ImportColumn::unmap() {
  field = nullptr;
  match = Match::none;
}

Phrase ColumnPlan::fault_of(const SheetRow& row) const {
  const SheetRow& header = table->lines[header_line];
  const std::size_t cells = row.cells.size();
  if (row.fault) return *row.fault;
  if (!table->name.empty() || cells == header.cells.size() || (cells <= width && !row.has_stray_quote)) return {};
  return phrase("the line has {0} cells, but {1} {2}; put quotes around any cell that contains the separator", cells,
                header.number == 0 ? phrase("most lines have") : phrase("the header has"), header.cells.size());
}

void ColumnPlan::note_missing_cells(const SheetRow& row) {
  const std::size_t wanted = table->lines[header_line].cells.size();
  if (table->name.empty() && row.cells.size() < wanted && fault_of(row).empty())
    remarks.push_back(phrase("line {0} has {1} cells, but the header has {2}", row.number, row.cells.size(), wanted));
}

void ColumnPlan::note_unused_columns() {
  Phrase unused;
  for (const ImportColumn& column : columns)
    if (!column.field && !column.ignored && !column.samples.empty()) unused.append(column.label(), ", ");
  if (!unused.empty()) remarks.push_back(phrase("columns that are not imported: {0}", unused));
}

void ColumnPlan::note_struck_rows() {
  for (const SheetRow& row : body())
    if (row.is_struck)
      remarks.push_back(
          phrase("line {0} has struck-through text that is still imported; delete it to leave it out", row.number));
}

void ColumnPlan::ask_about(const ImportColumn& column, OpenQuestion::Kind kind, const Phrase& problem,
                           std::string_view fields) {
  // One question about a column is enough.
  if (std::ranges::count(questions, column.index, &OpenQuestion::column) > 0) return;
  std::string remedy = kind == OpenQuestion::Kind::guessed_column ? "if that is wrong, use " : "use ";
  for (const std::string& field : split_at(fields, " "))
    remedy += option_for_column(columns, column.index, field) + " or ";
  remedy += option_for_column(columns, column.index);
  if (fields == "FIELD") remedy += " (--help lists the fields)";
  questions.push_back({kind, problem, remedy, column.index});
}

void ColumnPlan::ask_for_column(OpenQuestion::Kind kind, const Phrase& problem, const std::string& field,
                                ValueKinds kinds) {
  constexpr std::size_t kMostOffered = 4;
  std::string remedy = "name it with --map \"HEADER=" + field + '"';
  std::vector<std::string> offered;
  for (const ImportColumn& column : columns)
    if (column.is_open() && !column.is_money_term && column.values.are(kinds, 50))
      offered.push_back(option_for_column(columns, column.index, field));
  if (!offered.empty() && offered.size() <= kMostOffered)
    remedy += " (the values would fit " + cli::joined(offered, " or ") + ")";
  questions.push_back({kind, problem, remedy, 0, field});
}

Phrase ColumnPlan::how_to_choose(const ImportColumn& column, std::string_view field) const {
  return advice_for(
      audience, "use " + option_for_column(columns, column.index, field),
      field.empty() ? phrase("leave out {0}", column.label()) : phrase("choose a field for {0}", column.label()));
}

bool ColumnPlan::needs_answers() const {
  return std::ranges::any_of(questions,
                             [](const OpenQuestion& one) { return one.kind != OpenQuestion::Kind::guessed_column; });
}

const ImportColumn* ColumnPlan::column_for(std::string_view field) const {
  const auto found =
      std::ranges::find_if(columns, [field](const ImportColumn& one) { return one.field && one.field->key == field; });
  return found == columns.end() ? nullptr : &*found;
}

bool ColumnPlan::supplies(std::string_view field) const {
  return std::ranges::any_of(columns, [field](const ImportColumn& column) {
    return column.field != nullptr && column.field->key == field && !column.samples.empty();
  });
}

std::vector<std::size_t> ColumnPlan::columns_named(const std::string& header) const {
  std::vector<std::string> headers;
  for (const ImportColumn& column : columns) headers.push_back(column.header);
  return headers_named(header, headers);
}

Result<ColumnPlan> plan_columns(Sheet table, const HeaderRow& header, const std::vector<ColumnChoice>& choices,
                                bool many_pictures, const Vocabulary& vocabulary, Audience audience) {
  ColumnPlan plan;
  plan.audience = audience;
  plan.remarks = std::move(table.remarks);
  refuse_other_tables(table, header.line, vocabulary);
  plan.table = std::make_shared<const Sheet>(std::move(table));
  plan.header_line = header.line;
  plan.width = allowed_width(plan);
  plan.columns = columns_below(plan, vocabulary);
  note_header_choice(plan, header);
  if (many_pictures) std::ranges::for_each(plan.columns, recognize_further_picture);
  if (auto applied = apply_choices(plan, choices); !applied) return tl::unexpected(applied.error());
  for (ImportColumn& column : plan.columns) reject_contradicted(column, vocabulary);
  release_empty_columns(plan);
  vocabulary.refine(plan);
  for (const LotField& field : vocabulary.fields)
    if (!(many_pictures && field.type == FieldType::picture) &&
        !is_among(std::string(field.key), vocabulary.repeatable))
      settle_rivals(plan, field);
  for (const ImportColumn& column : plan.columns) {
    if (column.ignored || column.samples.empty()) continue;
    vocabulary.question(plan, column);
    if (column.contradiction != 0 && column.field == nullptr) report_contradiction(plan, column);
  }
  return plan;
}

std::string option_for_column(const std::vector<ImportColumn>& columns, std::size_t index, std::string_view field) {
  std::string name = columns.at(index).header;
  if (name.empty() || name.starts_with('-') || name.find_first_of("\"`\\!") != std::string::npos ||
      std::ranges::count(columns, name, &ImportColumn::header) > 1)
    name = std::to_string(index + 1);
  replace_all(name, "$", "\\$");
  return field.empty() ? "--ignore \"" + name + "\"" : "--map \"" + name + "=" + std::string(field) + "\"";
}

}  // namespace gavel::office
