#include "client/screen/frame.hpp"

#include <algorithm>

#include "client/print/glyphs.hpp"
#include "client/print/output.hpp"

namespace gavel::screen {
namespace {

using cli::Glyph, cli::glyphs_of, cli::is_ascii_text;

char ascii_for(wchar_t code) {
  constexpr std::wstring_view kSymbols = L"═○─━—–│┃┆→▶►›←◀◄‹↑↓…·•●♥×✗✓µ‘’“”█\u00a0";
  constexpr std::string_view kStandIns = "=o----|||>>>><<<<^v~.***xx+u''\"\"# ";
  static_assert(kSymbols.size() == kStandIns.size());
  if (code < 0x7f) return static_cast<char>(code);
  if (const auto at = kSymbols.find(code); at != std::wstring_view::npos) return kStandIns[at];
  const bool draws_boxes = code >= 0x2500 && code <= 0x257f;
  return draws_boxes ? '+' : '?';
}

std::string shortened(std::string_view text, std::size_t columns) {
  return width_of(text) <= columns || columns == 0 ? head(text, columns) : head(text, columns - 1) + "…";
}

}  // namespace

Line& Line::add(std::string text, Ink ink) {
  spans.push_back({std::move(text), ink});
  return *this;
}

std::string Line::text() const {
  std::string all;
  for (const Span& span : spans) all += displayable(span.text);
  return all;
}

Line line(std::string text, Ink ink) { return Line().add(std::move(text), ink); }

std::string Frame::text() const {
  std::string all;
  for (const Line& each : lines) all += each.text() + '\n';
  return all;
}

std::string displayable(std::string_view text, bool utf8) {
  if (is_ascii_text(text)) return std::string(text);
  std::string shown;
  for (const Glyph& glyph : glyphs_of(text)) {
    if (utf8)
      shown += glyph.bytes;
    else
      shown.append(glyph.width, ascii_for(glyph.code));
  }
  return shown;
}

std::size_t width_of(std::string_view text) { return cli::width_of(std::string(text)); }

std::string fit(std::string_view text, std::size_t columns) {
  const std::string shown = shortened(text, columns);
  return shown + std::string(columns - std::min(columns, width_of(shown)), ' ');
}

std::string fit_right(std::string_view text, std::size_t columns) {
  const std::string shown = shortened(text, columns);
  return std::string(columns - std::min(columns, width_of(shown)), ' ') + shown;
}

std::string head(std::string_view text, std::size_t columns) {
  if (is_ascii_text(text)) return std::string(text.substr(0, columns));
  std::string shown;
  for (const Glyph& glyph : glyphs_of(text)) {
    if (glyph.width > columns) break;
    columns -= glyph.width;
    shown += glyph.bytes;
  }
  return shown;
}

std::string tail(std::string_view text, std::size_t columns) {
  const auto glyphs = glyphs_of(text);
  std::string shown;
  for (auto glyph = glyphs.rbegin(); glyph != glyphs.rend() && glyph->width <= columns; ++glyph) {
    columns -= glyph->width;
    shown.insert(0, glyph->bytes);
  }
  return shown;
}

std::vector<std::string> wrap(std::string_view text, std::size_t columns) {
  constexpr std::size_t kWidestGlyph = 2;
  std::vector<std::string> lines(1);
  std::size_t used = 0;
  for (const Glyph& glyph : glyphs_of(text)) {
    if (used + glyph.width > std::max(columns, kWidestGlyph)) {
      std::string carried;
      const auto space = lines.back().rfind(' ');
      if (glyph.code != L' ' && space != std::string::npos && space > lines.back().find_first_not_of(' ')) {
        carried = lines.back().substr(space + 1);
        lines.back().resize(space);
      }
      used = width_of(carried);
      lines.push_back(std::move(carried));
      if (glyph.code == L' ') continue;
    }
    lines.back() += glyph.bytes;
    used += glyph.width;
  }
  return lines;
}

}  // namespace gavel::screen
