// Words an import's open questions for a terminal, and turns the answers into the options that they stand for.
#pragma once

#include <string>

#include "client/house/office/import/catalogue.hpp"

namespace gavel::office {

std::string prompt_for(const OpenQuestion& question, const Comparison& plan);

/// Records the answer in `file` and returns the equivalent command-line option. An empty answer changes nothing.
Result<std::string> apply_answer(const OpenQuestion& question, const std::string& answer, const Comparison& plan,
                                 Currency currency, CatalogueFile& file);

/// The same two for the questions that any spreadsheet can raise: those about a column, or a missing one.
std::string prompt_for_column(const OpenQuestion& question, const ColumnPlan& plan);
Result<std::string> apply_column_answer(const OpenQuestion& question, const std::string& answer, const ColumnPlan& plan,
                                        CatalogueFile& file, const Vocabulary& vocabulary);

/// Reads the value of --default-start.
Result<sale::Amount> parse_default_start(const std::string& text, Currency currency, char decimal_mark);

}  // namespace gavel::office
