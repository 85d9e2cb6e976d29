// What the imports of lots and of people share: reading the file, the mapping of its columns, and the questions.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/sale/command.hpp"
#include "client/office/import/catalogue.hpp"

namespace gavel::cli {

/// Reads FILE, --sheet, --encoding, --map and --ignore.
office::CatalogueFile spreadsheet_of(const TypedWords& typed, const office::Vocabulary& vocabulary);

Section mapping_of(const office::ColumnPlan& plan);
/// JSON output is an array of lines, so each line carries the mapping, with its own values as the samples.
Row mapping_in(const std::vector<std::string>& cells, const office::ColumnPlan& plan);
const char* finding_name(office::Finding finding);
/// Moves the bad lines to the end, where they are seen, and colours the lines by their finding.
void highlight_findings(Section& section);

/// Prompts until `apply` accepts the answer. Returns the option that the answer stands for, or nothing if the user left
/// the question open.
std::string settle_question(Context& context, const office::OpenQuestion& question, const std::string& prompt,
                            const std::function<Result<std::string>(const std::string& answer)>& apply);

}  // namespace gavel::cli
