// What a screen exchanges with the terminal: keys in, styled lines out. Nothing here needs a terminal, so a screen's
// state can be tested without one. To sort n2 before n10, use cli::counts_before.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/print/paint.hpp"

namespace gavel::screen {

using cli::Ink;

struct Span {
  std::string text = {};  ///< UTF-8. It may be untrusted, because the terminal draws only displayable(text).
  Ink ink = Ink::plain;
};

struct Line {
  std::vector<Span> spans = {};
  bool highlighted = false;  ///< Reverse video across the whole width, for a title bar or the selection.

  Line& add(std::string text, Ink ink = Ink::plain);
  std::string text() const;
};

Line line(std::string text, Ink ink = Ink::plain);

struct Size {
  std::size_t columns = 80;
  std::size_t rows = 24;
};

/// One picture. Whatever exceeds the terminal's size is cut off.
struct Frame {
  std::vector<Line> lines = {};
  std::optional<std::size_t> cursor_row = {};  ///< Shows the cursor in this line.
  std::size_t cursor_column = 0;

  /// The lines without their styles, each followed by a newline.
  std::string text() const;
};

struct Key {
  enum class Code {
    text,
    paste,  ///< Pasted text. It never acts as Enter, Tab or a shortcut.
    enter,
    escape,
    backspace,
    clear_line,    ///< Ctrl-U
    erase,         ///< Delete
    erase_to_end,  ///< Ctrl-K
    erase_word,    ///< Ctrl-W
    tab,
    back_tab,
    up,
    down,
    left,
    right,
    word_left,
    word_right,
    page_up,
    page_down,
    home,
    end,
    resize,
    quit,  ///< Ctrl-C, Ctrl-D, SIGTERM, or the terminal is gone
  };
  Code code = Code::text;
  std::string text = {};      ///< UTF-8: one character for Code::text, and one line for Code::paste.
  bool after_escape = false;  ///< It came together with Esc, which is how terminals send Alt and a key.
  bool may_be_alt = false;    ///< This Esc came together with the next key.

  bool is(char letter) const { return code == Code::text && text.size() == 1 && text[0] == letter; }
};

/// Removes control characters and changes of writing direction. Tabs and line breaks become spaces, and invalid bytes
/// become '?'. Without `utf8`, every other character becomes ASCII of the same width.
std::string displayable(std::string_view text, bool utf8 = true);
/// The number of columns that the text occupies.
std::size_t width_of(std::string_view text);
/// Pads or cuts the text to exactly `columns`. A cut text ends with an ellipsis.
std::string fit(std::string_view text, std::size_t columns);
/// Like fit(), but pads on the left.
std::string fit_right(std::string_view text, std::size_t columns);
/// The longest beginning, or end, of the text that fits.
std::string head(std::string_view text, std::size_t columns);
std::string tail(std::string_view text, std::size_t columns);
/// Breaks the text into lines, at spaces where possible. Returns at least one line.
std::vector<std::string> wrap(std::string_view text, std::size_t columns);

}  // namespace gavel::screen
