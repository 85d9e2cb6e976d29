// Recognizes what a column contains from the words of its header.
#pragma once

#include <cstdint>
#include <string>

#include "client/house/office/import/cell_values.hpp"

namespace gavel::office {

/// When two columns match one field, the stronger match wins. A listed name outranks a match by words of the same
/// clarity, so a new rule never takes a field away from a column that earlier releases read.
enum class Match : std::uint8_t {
  none,
  vague_words,  ///< "Item #", "Source"
  vague_name,   ///< "No.", "Name"
  words,        ///< "Minimum Raise"
  name,         ///< One of LotField::names.
  mapped        ///< The user chose the field.
};

struct ColumnName {
  const LotField* field = nullptr;
  Match match = Match::none;
  std::string unit = {};       ///< The currency in "Start (USD)".
  bool per_piece = false;      ///< "Est. Min (Each)"
  bool is_money_term = false;  ///< Dropping the column could change what a buyer pays or a seller gets.
  std::string group = {};      ///< Which of a person's addresses the column is part of, such as "home".
};

ColumnName recognize_column(const std::string& header);

/// The words of a header in lower case and without accents: "LotID (Année)" has "lot", "id" and "annee".
std::vector<std::string> plain_words(const std::string& header);
/// `words` are separated by spaces.
bool has_word(const std::string& header, std::string_view words);

}  // namespace gavel::office
