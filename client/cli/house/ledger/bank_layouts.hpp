// ledger bank layouts and ledger bank forget.
#pragma once

#include "client/cli/house/ledger/commands.hpp"
#include "common/wire/ledger/bank.hpp"

namespace gavel::cli {

/// The layout's answers on one line. Empty if it has none.
std::string describe_bank_layout(const ledger::BankLayout& layout);
/// Prints the layout's answers to stderr, if it has any. `verb` starts the line.
void report_bank_layout(std::string_view verb, const ledger::BankLayout& layout);

void add_bank_layouts(args::Command& noun, Context& context);

}  // namespace gavel::cli
