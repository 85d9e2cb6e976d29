// The one way in which searches compare text: without case, accents and punctuation. Never use it for a stored key or
// in a state machine (see unicode.hpp). The pages have the same rules in client/web/pages/all/search_words.js.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace gavel::unicode {

/// Splits text into words without case and accents. Each word is preceded by a space, and the result ends with one.
std::string search_words(std::string_view text);
/// The words by which a text is found: its search_words(), followed by their spellings without apostrophes and with
/// "ae", "oe" and "ue" for umlauts. So "O'Brien" is found by "obrien", and "Müller" by "muller" and "mueller".
std::string findable_words(std::string_view text);
/// Such a search finds nothing, whereas a blank one lists everything.
bool is_only_punctuation(std::string_view search);
/// Whether every term of the search occurs in the text. Spaces and commas separate the terms, so the parts of an e-mail
/// address must occur in their order.
bool contains_words(std::string_view text, std::string_view search);

/// Lets a state machine search as contains_words() does, without Unicode tables. Each list has one or two letters of
/// the search, followed by their other spellings. The list that begins with an empty text has the accents and
/// apostrophes to skip.
std::vector<std::vector<std::string>> other_spellings(std::string_view search);

}  // namespace gavel::unicode
