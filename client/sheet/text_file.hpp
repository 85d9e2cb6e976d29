// Text as editors and spreadsheets save it.
#pragma once

#include <string>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::sheet {

/// Error: it cannot be read, or has more than `most` bytes.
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

}  // namespace gavel::sheet
