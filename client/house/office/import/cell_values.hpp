// Reads the values of a lot's fields as people write them, in a catalogue's cells and in the options of `gavel lot`.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/house/office/lot_fields.hpp"
#include "client/house/sheet/sheet.hpp"
#include "client/house/sheet/text_file.hpp"

namespace gavel::office {

using sheet::bare_word, sheet::is_among, sheet::names_currency, sheet::replace_all, sheet::split_at, sheet::tidied;
using sheet::Cell, sheet::SheetRow, sheet::Sheet;

/// What it takes to understand a cell, and what comes along with it.
struct Reading {
  Currency currency;
  char decimal_mark = 0;            ///< 0: not known, and 1.200 is refused
  bool converts_html = false;       ///< Texts in files can contain HTML. Typed ones are taken literally.
  std::uint32_t pieces = 1;         ///< Multiplies amounts that are given per piece.
  bool needs_decimal_mark = false;  ///< Set when an amount is refused because `decimal_mark` is not known.
  std::vector<Phrase> warnings = {};
};

/// "-" stands for none.
Result<void> read_field(const LotField& field, Cell cell, sale::LotTerms& lot, Reading& reading);
/// What a new lot lacks comes from what it has: the title from the description, the start price from the estimate.
Result<void> complete_new(sale::LotTerms& lot, bool start_given);

/// Returns the decimal mark that these amounts agree on, or 0 if they do not show it.
char evident_decimal_mark(const std::vector<std::string>& amounts, Currency currency);
/// Reads a tick column. An empty cell means no.
Result<bool> parse_yes_no(const std::string& text);

/// "5", or "5 100:10 1000:50": from 100 on by 10.
Result<sale::Steps> parse_steps(const std::string& text, Currency currency);
/// "25", or "25 100000:20": 20 % of what is above 100,000.
Result<sale::Bands> parse_bands(const std::string& text, Currency currency);
Result<sale::Rate> parse_rate(std::string text);
/// Also accepts a fourth decimal.
Result<sale::TaxRate> parse_tax_rate(std::string text);

/// True for a word such as "Live", false for one such as "Silent", and nothing for any other.
std::optional<bool> live_or_timed(const std::string& text);

}  // namespace gavel::office
