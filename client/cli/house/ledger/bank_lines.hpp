// ledger bank lines, book and dismiss.
#pragma once

#include "client/cli/house/sale/command.hpp"
#include "client/house/office/bank/matcher.hpp"

namespace gavel::cli {

/// Offers to book an open debit, and to dismiss it. `booking` comes from bank::advice_on_booking().
std::string advice_on_debit(const std::map<std::uint64_t, std::string>& booking, std::uint64_t id);

void add_bank_lines(args::Command& noun, Context& context);

// The import's table has these cells too.
std::string_view bank_reason_note(bank::Reason reason);
std::string short_bank_text(const Row& value);
/// Names the debits that a dismissal in bulk has left open.
void report_skipped_debits(const std::vector<std::uint64_t>& ids);

}  // namespace gavel::cli
