#include "client/cli/sale/import_preview.hpp"

#include <algorithm>
#include <array>

#include "client/cli/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"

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

}  // namespace

office::CatalogueFile spreadsheet_of(const TypedWords& typed, const office::Vocabulary& vocabulary) {
  office::CatalogueFile file{{}, {}, typed["--sheet"], typed["--encoding"]};
  // Mappings come last, so that they can make exceptions to an ignored pattern.
  for (std::string& header : sheet::split_at(typed["--ignore"], "\n")) file.choices.push_back({std::move(header)});
  for (const std::string& mapping : sheet::split_at(typed["--map"], "\n"))
    file.choices.push_back(typed_right("--map", office::parse_column_choice(mapping, vocabulary)));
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

Row mapping_in(const std::vector<std::string>& cells, const office::ColumnPlan& plan) {
  Row all = Row::array();
  for (const auto& column : plan.columns)
    if (!column.header.empty() || !column.samples.empty())
      all.push_back(SaleRow()
                        .count("column", column.index + 1)
                        .text("header", column.header)
                        .text("field", column.field ? column.field->key : "")
                        .text("status", status_of(column))
                        .text("sample", sample_of(cells.at(column.index)))
                        .row);
  return all;
}

const char* finding_name(office::Finding finding) { return kFindingNames.at(static_cast<std::size_t>(finding)); }

void highlight_findings(Section& section) {
  std::stable_partition(section.rows.begin(), section.rows.end(),
                        [](const Row& one) { return one["finding"] != "bad"; });
  section.ink = [](const Row& one, const std::string& /*key*/) {
    return one["finding"] == "bad" ? Ink::bad : one["finding"] == "same" ? Ink::faint : Ink::plain;
  };
}

std::string settle_question(Context& context, const office::OpenQuestion& question, const std::string& prompt,
                            const std::function<Result<std::string>(const std::string& answer)>& apply) {
  constexpr int kAttempts = 5;
  std::cerr << harmless(question.problem) << '\n';
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const auto option = apply(sheet::tidied(read_answer(context, harmless(prompt)), ' '));
    if (option) return *option;
    std::cerr << harmless(option.error().message) << '\n';
  }
  fail_with(Exit::rejected, "no valid answer; nothing was imported");
}

}  // namespace gavel::cli
