// Starting tax tables, and edits of a table. The tables are examples that an accountant must check.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/wire/ledger/records.hpp"

namespace gavel::office {

/// For "de", "uk" and "us".
std::optional<ledger::TaxTable> example_tax_table(std::string_view country);

/// The row with this name, which is appended if the table lacks it.
ledger::Treatment& treatment_named(ledger::TaxTable& table, const std::string& name);
/// An empty language sets the default wording. An empty text removes the wording.
void set_wording(ledger::Treatment& treatment, const std::string& language, const std::string& text);
/// Replaces the rule for the same status and lot. An empty treatment removes it. Rules for one kind of lot come before
/// rules for any lot, so the order in which staff enter them does not matter.
void put_rule(ledger::TaxTable& table, const ledger::TaxRule& rule);

}  // namespace gavel::office
