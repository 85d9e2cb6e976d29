// What other commands use of the documents' commands.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::cli {

/// Renders and stores the PDF of each of these documents that has none yet, with progress. Call it after issuing them.
/// They are issued whether or not this succeeds, so a failure is only a warning.
void store_issued_files(Context& context, const std::vector<ledger::Statement>& issued);
/// The same for all documents of a sale.
void store_issued_files(Context& context, const std::string& sale);

/// Adds pdf, send, remind and journal to `gavel ledger`.
void add_document_commands(args::Command& ledger, Context& context);

}  // namespace gavel::cli
