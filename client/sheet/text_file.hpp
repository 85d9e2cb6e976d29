// Text as editors and spreadsheets save it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::sheet {

/// Fails with ErrorCode::not_found, io, or too_large if the file has more than `most` bytes.
Result<Bytes> read_file(const std::string& file, std::size_t most);

struct Text {
  std::string utf8;      ///< without a byte order mark; lines end with a line feed alone
  bool guessed = false;  ///< that it is Windows-1252, of which Latin-1 is a part
};
/// `encoding`: as iconv names it; empty: UTF-8, UTF-16, UTF-32 or Windows-1252, whichever it is.
Result<Text> decode_text(BytesView bytes, std::string encoding = {});

/// Without what nobody sees, and without spaces around its lines; those are joined with `line_break`.
std::string tidied(std::string text, char line_break);
void replace_all(std::string& text, std::string_view what, std::string_view with);
/// Splits at any of the separators, and leaves out empty pieces.
std::vector<std::string> split_at(std::string_view text, std::string_view separators);
/// `words` are separated by spaces.
bool is_among(const std::string& word, std::string_view words);
/// Letters and digits in lower case, with ae for ä.
std::string bare_word(std::string text);
/// Whether the word is a currency's code or sign.
bool names_currency(const std::string& word);

}  // namespace gavel::sheet
