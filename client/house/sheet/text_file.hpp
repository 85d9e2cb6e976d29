// Reads and cleans up the text files that editors and spreadsheets save.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::sheet {

/// Fails with ErrorCode::not_found, io, or too_large if the file has more than `most` bytes.
Result<Bytes> read_file(const std::string& file, std::size_t most);

/// Removes invisible characters, trims each line, and joins the lines with `line_break`.
std::string tidied(std::string text, char line_break);
void replace_all(std::string& text, std::string_view what, std::string_view with);
/// Splits at any of the separators, and leaves out empty pieces.
std::vector<std::string> split_at(std::string_view text, std::string_view separators);
/// `words` are separated by spaces.
bool is_among(const std::string& word, std::string_view words);
/// Keeps only ASCII letters and digits, in lower case. German letters are transliterated first, such as ä to ae.
std::string bare_word(std::string text);
/// Whether the word is a currency's code or sign.
bool names_currency(const std::string& word);

}  // namespace gavel::sheet
