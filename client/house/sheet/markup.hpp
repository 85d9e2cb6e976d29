// Converts the markup that exported cells contain to plain text, and back where a workbook needs it.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace gavel::sheet {

/// Turns <br>, paragraphs and list items into line breaks, drops tags and styles, and decodes entities. Anything else
/// in angle brackets, such as "<unsigned>", is text and stays.
Result<std::string> html_to_text(std::string text);

/// Decodes the _xHHHH_ escapes of ECMA-376 (ST_Xstring).
std::string decode_xstring(std::string_view text);
/// Escapes the characters that XML forbids, and text that would be mistaken for an escape.
std::string encode_xstring(std::string_view text);

}  // namespace gavel::sheet
