// Compares two titles or names, to tell a correction from a different lot or person.
#pragma once

#include <cstdint>
#include <string>

namespace gavel::office {

/// Case, accents, punctuation, HTML and the order of the words do not count.
enum class NameLikeness : std::uint8_t {
  different,
  overlapping,  ///< Most words agree: "Oak chest of drawers" and "Elm chest of drawers".
  corrected,    ///< One has all words of the other, apart from typing errors and abbreviations.
  same
};
NameLikeness compare_names(const std::string& first, const std::string& second);

/// Allows a part of the name, an initial, a form of address and a typing error. Use it only to check a person who was
/// identified in another way.
bool may_be_same_person(const std::string& first, const std::string& second);

/// Whether the text identifies nothing, such as "TBC", "Lot 12" or "101".
bool is_provisional_name(const std::string& text);

}  // namespace gavel::office
