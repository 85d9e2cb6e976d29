// A lot's terms, field by field, as people write them: in a catalogue's columns, and in the options of `gavel lot`.
#pragma once

#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/sheet/table.hpp"
#include "common/wire/sale/terms.hpp"

namespace gavel::sheet {

/// What it takes to understand a cell, and what comes along with it.
struct Reading {
  Currency currency;
  char decimal_mark = 0;                 ///< 0: not known, and 1.200 is refused
  std::filesystem::path folder = {};     ///< from which the files of pictures are found
  std::map<Bytes, Bytes> pictures = {};  ///< that were read, by hash
  bool converts_html = false;            ///< Descriptions in files can contain HTML. Typed ones are taken literally.
  std::uint32_t pieces = 1;              ///< Multiplies amounts that are given per piece.
  bool needs_decimal_mark = false;       ///< Set when an amount is refused because `decimal_mark` is not known.
  std::vector<std::string> warnings = {};
};

struct LotField {
  std::string_view key;
  std::string_view names;  ///< of its column, in lower case and without signs
  std::string_view about;  ///< empty: it is no option
  /// Its place if it is an amount, or a line of text. All others have a function.
  sale::Amount sale::LotTerms::*amount = nullptr;
  std::string sale::LotTerms::*text = nullptr;
  Result<void> (*read)(const Cell& cell, sale::LotTerms& lot, Reading& reading) = nullptr;
  bool is_money = amount != nullptr;
};
std::span<const LotField> lot_fields();
/// Returns null for an unknown key.
const LotField* find_field(std::string_view key);
/// "-" stands for none.
Result<void> read_field(const LotField& field, Cell cell, sale::LotTerms& lot, Reading& reading);
/// What a new lot lacks comes from what it has: the title from the description, the start price from the estimate.
Result<void> complete_new(sale::LotTerms& lot, bool start_given);

/// Returns the decimal mark that these amounts agree on, or 0 if they do not show it.
char evident_decimal_mark(const std::vector<std::string>& amounts, Currency currency);
/// Whether the word is a currency's code or sign.
bool names_currency(const std::string& word);
/// Reads a tick column. An empty cell means no.
Result<bool> parse_yes_no(const std::string& text);

/// Letters and digits in lower case, with ae for ä.
std::string bare_word(std::string text);

/// "5", or "5 100:10 1000:50": from 100 on by 10.
Result<sale::Steps> parse_steps(const std::string& text, Currency currency);
/// "25", or "25 100000:20": 20 % of what is above 100,000.
Result<sale::Bands> parse_bands(const std::string& text, Currency currency);
Result<sale::Rate> parse_rate(std::string text);

}  // namespace gavel::sheet
