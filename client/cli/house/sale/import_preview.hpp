// What the imports of lots, people and results share: reading the file, the mapping of its columns, and the questions.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/house/sale/command.hpp"
#include "client/house/office/import/catalogue.hpp"

namespace gavel::cli {

/// Declares the options that every import has.
void takes_spreadsheet_options(SaleCommand& command, const office::Vocabulary& vocabulary);
/// Reads those options and --replace.
office::CatalogueFile spreadsheet_options(const TypedWords& typed, const office::Vocabulary& vocabulary);
/// Also reads FILE.
office::CatalogueFile spreadsheet_of(const TypedWords& typed, const office::Vocabulary& vocabulary);

Section mapping_of(const office::ColumnPlan& plan);
const char* finding_name(office::Finding finding);
/// Prints each line as `row_of` describes it, with the old and new values of what changes. Bad lines come last, where
/// they are seen.
void list_lines(Context& context, Section section, const office::ColumnPlan& plan,
                const std::vector<const office::PlannedLine*>& lines,
                const std::function<Row(std::size_t index)>& row_of);
void print_remarks(const office::ColumnPlan& plan);
/// Says why the import stops, with the options that let it continue.
std::string why_not_imported(const std::string& file, const office::ColumnPlan& plan, std::size_t bad,
                             std::size_t lines);

template <class Plan>
std::vector<const office::PlannedLine*> planned_lines(const Plan& plan) {
  std::vector<const office::PlannedLine*> lines;
  lines.reserve(plan.lines.size());
  for (const auto& line : plan.lines) lines.push_back(&line);
  return lines;
}
/// Such as "2 new, 0 changed, 1 unchanged, 1 skipped (line 7)".
std::string import_summary(const std::vector<const office::PlannedLine*>& lines);

/// Prompts until `apply` accepts the answer. Returns the option that the answer stands for, or nothing if the user left
/// the question open.
std::string settle_question(Context& context, const office::OpenQuestion& question, const std::string& prompt,
                            const std::function<Result<std::string>(const std::string& answer)>& apply);

/// Asks the open questions about columns. After each answer, `plan_again` must update `plan` from `file`.
void settle_columns(Context& context, const office::ColumnPlan& plan, office::CatalogueFile& file,
                    const office::Vocabulary& vocabulary, const std::function<void()>& plan_again);

}  // namespace gavel::cli
