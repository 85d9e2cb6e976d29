#include "client/office/import/columns.hpp"

#include <fnmatch.h>
#include <strings.h>

#include <algorithm>
#include <set>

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

std::vector<std::string> texts_of_line(const Line& line) {
  std::vector<std::string> texts;
  for (const Cell& cell : line.cells) texts.push_back(tidied(cell.text, ' '));
  return texts;
}

bool is_listed(const ColumnName& name) { return name.match == Match::name || name.match == Match::vague_name; }

HeaderRow judge_as_header(const Table& table, std::size_t line, const std::vector<ColumnChoice>& choices,
                          const Vocabulary& vocabulary) {
  const auto texts = texts_of_line(table.lines[line]);
  const LotField* lot = &*std::ranges::find(vocabulary.fields, vocabulary.main_field, &LotField::key);
  std::set<const LotField*> fields;
  std::size_t listed = 0;
  bool lot_is_listed = false;
  bool has_number = false;
  HeaderRow row{.line = line};
  for (const std::string& text : texts) {
    const ColumnName name = vocabulary.recognize(text);
    if (name.field) fields.insert(name.field);
    listed += is_listed(name) ? 1 : 0;
    lot_is_listed = lot_is_listed || (is_listed(name) && name.field == lot);
    has_number = has_number || (!text.empty() && text.find_first_not_of("0123456789.,") == std::string::npos);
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
  else if (row.fields > 1)
    row.evidence = fields.contains(lot) ? Evidence::lot_column : Evidence::fields;
  else if (!has_number && (row.cells > 1 || row.fields == 1))
    row.evidence = Evidence::only_text;
  return row;
}

std::vector<ImportColumn> columns_below(const Table& table, const HeaderRow& header, const Vocabulary& vocabulary) {
  constexpr std::size_t kSamples = 3;
  std::vector<ImportColumn> columns;
  for (const std::string& text : texts_of_line(table.lines[header.line]))
    columns.push_back({vocabulary.recognize(text), columns.size(), text});
  for (const Line& line : std::span(table.lines).subspan(header.line + 1)) {
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
      if (i < columns.size() && columns[i].samples.size() == kSamples) continue;
      const Cell& cell = line.cells[i];
      const std::string text = tidied(cell.shown.empty() ? cell.text : cell.shown, ' ');
      if (text.empty()) continue;
      while (columns.size() <= i) columns.push_back({{}, columns.size()});
      auto& samples = columns[i].samples;
      if (text != columns[i].header && std::ranges::find(samples, text) == samples.end()) samples.push_back(text);
    }
  }
  return columns;
}

Result<void> apply_choices(ColumnPlan& plan, const std::vector<ColumnChoice>& choices) {
  auto& columns = plan.columns;
  std::string all;
  for (const ImportColumn& column : columns) all += (all.empty() ? "" : ", ") + column.label();
  for (const ColumnChoice& choice : choices) {
    const auto named = plan.columns_named(choice.header);
    if (named.empty())
      return fail(ErrorCode::not_found,
                  "there is no column " + gavel::quoted(choice.header) + "; the columns are " + all);
    for (const std::size_t i : named) {
      columns[i].field = choice.field;
      columns[i].match = choice.field ? Match::mapped : Match::none;
      columns[i].ignored = choice.field == nullptr;
    }
  }
  return {};
}

/// In a catalogue of silver or porcelain, "Marks" describes hallmarks. Gavel's own export spells the header "marks".
bool describes_hallmarks(const ImportColumn& column) {
  constexpr std::size_t kLongestSymbol = 3;
  return column.match == Match::words && column.field->key == "marks" && column.header != "marks" &&
         std::ranges::any_of(column.samples,
                             [](const std::string& text) { return bare_word(text).size() > kLongestSymbol; });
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
           best->label() + " and " + column.label() + " both match the field " + std::string(field.key),
           "leave one out, for example with " + option_for_column(plan.columns, column.index), column.index});
      column.is_money_term = false;  // One question about the column is enough.
    }
    column.field = nullptr;
    column.match = Match::none;
  }
}

/// A vague header can put a consignor's name or a private valuation on the public page.
void question_guess(ColumnPlan& plan, const ImportColumn& column) {
  if (column.samples.empty() || (column.match != Match::vague_name && column.match != Match::vague_words)) return;
  const bool only_digits = std::ranges::all_of(column.samples, [](const std::string& text) {
    return text.find_first_not_of("0123456789") == std::string::npos;
  });
  const bool doubtful_title =
      column.field->key == "title" &&
      (only_digits || (is_among(bare_word(column.header), "name item") && plan.column_for("description")));
  if (!doubtful_title && column.field->key != "fair_value") return;
  plan.questions.push_back({OpenQuestion::Kind::guessed_column,
                            column.label() + " is read as the public " + std::string(column.field->key) +
                                ", for example " + gavel::quoted(column.samples.front()),
                            "if that is wrong, use " + option_for_column(plan.columns, column.index, "FIELD") + " or " +
                                option_for_column(plan.columns, column.index),
                            column.index});
}

}  // namespace

const Vocabulary& lot_vocabulary() {
  static const Vocabulary kVocabulary{lot_fields(), recognize_column, "lot"};
  return kVocabulary;
}

Result<ColumnChoice> parse_column_choice(const std::string& text, const Vocabulary& vocabulary) {
  const auto equals = text.rfind('=');
  if (equals == std::string::npos || equals == 0)
    return fail("invalid mapping " + gavel::quoted(text) + ": expected HEADER=FIELD, such as " +
                (vocabulary.main_field == "lot" ? "\"Lo Est=estimate_low\"" : "\"Mobile=phone\""));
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
  if (!choice.field) return fail("unknown field " + gavel::quoted(name) + "; use one of " + keys + "none");
  return choice;
}

HeaderRow find_header(const Table& table, const std::vector<ColumnChoice>& choices, const Vocabulary& vocabulary) {
  constexpr std::size_t kMostTitleLines = 50;
  HeaderRow best;
  for (std::size_t i = 0; i < std::min(table.lines.size(), kMostTitleLines); ++i) {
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

std::string ImportColumn::label() const {
  return header.empty() ? "column " + std::to_string(index + 1) : gavel::quoted(header);
}

const ImportColumn* ColumnPlan::column_for(std::string_view field) const {
  const auto found =
      std::ranges::find_if(columns, [field](const ImportColumn& one) { return one.field && one.field->key == field; });
  return found == columns.end() ? nullptr : &*found;
}

std::vector<std::size_t> ColumnPlan::columns_named(const std::string& header) const {
  std::vector<std::string> headers;
  for (const ImportColumn& column : columns) headers.push_back(column.header);
  return headers_named(header, headers);
}

Result<ColumnPlan> plan_columns(const Table& table, const HeaderRow& header, const std::vector<ColumnChoice>& choices,
                                bool many_pictures, const Vocabulary& vocabulary) {
  ColumnPlan plan{columns_below(table, header, vocabulary), {}};
  if (many_pictures) std::ranges::for_each(plan.columns, recognize_further_picture);
  if (auto applied = apply_choices(plan, choices); !applied) return tl::unexpected(applied.error());
  for (ImportColumn& column : plan.columns)
    if (describes_hallmarks(column)) static_cast<ColumnName&>(column) = {};
  for (const LotField& field : vocabulary.fields)
    if (!many_pictures || field.type != FieldType::picture) settle_rivals(plan, field);
  for (const ImportColumn& column : plan.columns) {
    question_guess(plan, column);
    if (column.field || column.ignored || !column.is_money_term || column.samples.empty()) continue;
    plan.questions.push_back({OpenQuestion::Kind::money_column,
                              column.label() + " looks like a money term but is not mapped to a field",
                              "use " + option_for_column(plan.columns, column.index, "FIELD") + " or " +
                                  option_for_column(plan.columns, column.index),
                              column.index});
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
