#include "client/sheet/markup.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <utility>

#include "client/sheet/text_file.hpp"

namespace gavel::sheet {
namespace {

/// Drops control characters other than white space, and values that are not characters.
void append_code_point(std::string& out, std::uint32_t point) {
  if ((point < 0x20 && (point < '\t' || point > '\r')) || (point >= 0xd800 && point < 0xe000) || point > 0x10ffff)
    return;
  constexpr std::array<std::uint32_t, 4> kFirstByte{0, 0xc0, 0xe0, 0xf0};
  unsigned more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  out += static_cast<char>(kFirstByte.at(more) | point >> (6 * more));
  while (more-- > 0) out += static_cast<char>(0x80U | (point >> (6 * more) & 0x3fU));
}

std::optional<std::uint32_t> code_in(std::string_view digits, int base) {
  std::uint32_t code = 0;
  const auto read = std::from_chars(digits.begin(), digits.end(), code, base);
  return read.ec == std::errc() && read.ptr == digits.end() ? std::optional(code) : std::nullopt;
}

constexpr std::size_t kEscapeSize = 7;

std::optional<std::uint32_t> leading_escape(std::string_view text) {
  if (text.size() < kEscapeSize || !text.starts_with("_x") || text[kEscapeSize - 1] != '_') return {};
  return code_in(text.substr(2, 4), 16);
}

std::optional<std::uint32_t> html_entity(std::string_view name) {
  constexpr auto kEntities = std::to_array<std::pair<std::string_view, char32_t>>(
      {{"amp", U'&'},    {"lt", U'<'},     {"gt", U'>'},     {"quot", U'"'},   {"apos", U'\''},  {"nbsp", U' '},
       {"pound", U'£'},  {"euro", U'€'},   {"ndash", U'–'},  {"mdash", U'—'},  {"lsquo", U'‘'},  {"rsquo", U'’'},
       {"ldquo", U'“'},  {"rdquo", U'”'},  {"hellip", U'…'}, {"deg", U'°'},    {"times", U'×'},  {"frac14", U'¼'},
       {"frac12", U'½'}, {"frac34", U'¾'}, {"eacute", U'é'}, {"egrave", U'è'}, {"agrave", U'à'}, {"ccedil", U'ç'},
       {"auml", U'ä'},   {"ouml", U'ö'},   {"uuml", U'ü'},   {"szlig", U'ß'},  {"copy", U'©'}});
  if (name.starts_with("#x") || name.starts_with("#X")) return code_in(name.substr(2), 16);
  if (name.starts_with('#')) return code_in(name.substr(1), 10);
  for (const auto& [known, point] : kEntities)
    if (known == name) return point;
  return {};
}

/// Appends what a tag stands for. Returns false if the text between the angle brackets is not a known tag.
bool append_html_tag(std::string& out, std::string_view tag) {
  if (tag.starts_with('/')) tag.remove_prefix(1);
  const std::string_view written = tag.substr(0, tag.find_first_of(" /"));
  const std::string name = bare_word(std::string(written));
  const bool has_plain_words =
      tag.find_first_not_of(" /", written.size()) != std::string_view::npos && tag.find('=') == std::string_view::npos;
  if (name.size() != written.size() || has_plain_words) return false;
  if (is_among(name, "p div li ul ol h1 h2 h3 h4")) {
    if (!out.empty() && out.back() != '\n') out += '\n';
    return true;
  }
  if (name == "br") out += '\n';
  return is_among(name, "br b i u em strong span font sup sub small");
}

}  // namespace

std::string html_to_text(std::string_view html) {
  constexpr std::size_t kLongestTag = 500;
  constexpr std::size_t kLongestEntity = 10;
  std::string out;
  while (!html.empty()) {
    std::size_t used = 0;
    if (html.front() == '<') {
      const auto end = html.substr(0, kLongestTag).find('>');
      if (end != std::string_view::npos && append_html_tag(out, html.substr(1, end - 1))) used = end + 1;
      if (used > 0 && out.ends_with('\n') && html.substr(used).starts_with('\n')) ++used;
    } else if (html.front() == '&') {
      const auto end = html.substr(0, kLongestEntity).find(';');
      if (const auto point = end == std::string_view::npos ? std::nullopt : html_entity(html.substr(1, end - 1))) {
        append_code_point(out, *point);
        used = end + 1;
      }
    }
    if (used == 0) out += html.front();
    html.remove_prefix(std::max<std::size_t>(used, 1));
  }
  return out;
}

std::string decode_xstring(std::string_view text) {
  if (text.find("_x") == std::string_view::npos) return std::string(text);
  std::string out;
  while (!text.empty()) {
    const auto escape = leading_escape(text);
    if (!escape) out += text.front();
    text.remove_prefix(escape ? kEscapeSize : 1);
    if (!escape) continue;
    std::uint32_t point = *escape;
    if (const std::uint32_t low = leading_escape(text).value_or(0);
        (point & 0xfc00U) == 0xd800 && (low & 0xfc00U) == 0xdc00) {
      point = 0x10000 + ((point & 0x3ffU) << 10U) + (low & 0x3ffU);
      text.remove_prefix(kEscapeSize);
    }
    append_code_point(out, point);
  }
  replace_all(out, "\r\n", "\n");
  replace_all(out, "\r", "\n");
  return out;
}

std::string encode_xstring(std::string_view text) {
  std::string out;
  for (; !text.empty(); text.remove_prefix(1)) {
    out += text.front();
    if (leading_escape(text)) out += "x005F_";
  }
  replace_all(out, "\xef\xbf\xbe", "_xFFFE_");
  replace_all(out, "\xef\xbf\xbf", "_xFFFF_");
  return out;
}

}  // namespace gavel::sheet
