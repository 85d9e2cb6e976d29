// Splits text into what a terminal shows. All tables and screens measure their text this way.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace gavel::cli {

struct Glyph {
  std::string_view bytes;
  wchar_t code;
  std::size_t width;  ///< In columns: 0 for a combining accent, and 2 for a Chinese character.
};

/// Whether each byte is a glyph of one column.
bool is_ascii_text(std::string_view text);
/// Works in every locale. Leaves out control characters and changes of writing direction. Tabs and line breaks become
/// spaces, and invalid bytes become '?'.
std::vector<Glyph> glyphs_of(std::string_view text);

}  // namespace gavel::cli
