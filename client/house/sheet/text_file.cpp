#include "client/house/sheet/text_file.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "client/house/sheet/cancellation.hpp"
#include "common/base/ascii.hpp"
#include "common/base/bounded_file.hpp"
#include "common/base/money.hpp"

namespace gavel::sheet {
namespace {

bool is_printable_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

Result<Bytes> read_file(const std::string& file, std::size_t most) {
  auto bytes = read_bounded_file(file, most);
  stop_if_cancelled();  // A signal ends the wait for a pipe with an error.
  return bytes;
}

void replace_all(std::string& text, std::string_view what, std::string_view with) {
  std::string out;
  std::size_t done = 0;
  for (auto at = text.find(what); at != std::string::npos; at = text.find(what, done)) {
    out.append(text, done, at - done).append(with);
    done = at + what.size();
  }
  if (done > 0) text = out.append(text, done);
}

std::vector<std::string> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string> pieces;
  while (!text.empty()) {
    const std::string_view piece = text.substr(0, text.find_first_of(separators));
    if (!piece.empty()) pieces.emplace_back(piece);
    text.remove_prefix(std::min(piece.size() + 1, text.size()));
  }
  return pieces;
}

bool is_among(const std::string& word, std::string_view words) {
  if (word.empty()) return false;
  for (auto at = words.find(word); at != std::string_view::npos; at = words.find(word, at + 1))
    if ((at == 0 || words[at - 1] == ' ') && (at + word.size() == words.size() || words[at + word.size()] == ' '))
      return true;
  return false;
}

std::string bare_word(std::string text) {
  if (!is_printable_ascii(text))
    for (const auto& [letter, plain] : {std::pair("ä", "ae"),
                                        {"Ä", "ae"},
                                        {"ö", "oe"},
                                        {"Ö", "oe"},
                                        {"ü", "ue"},
                                        {"Ü", "ue"},
                                        {"ß", "ss"},
                                        {"\u0308", "e"}})
      replace_all(text, letter, plain);
  std::string word;
  for (const char c : text) {
    if (c >= 'A' && c <= 'Z') word += ascii_lower(c);
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) word += c;
  }
  return word;
}

bool names_currency(const std::string& word) {
  constexpr std::size_t kLongestSign = 4;
  if (word.empty() || word.size() > kLongestSign || word.find_first_of("0123456789, -") != std::string::npos)
    return false;
  return is_among(word, "$ C$ ¥ kr Rs Rs.") || parse_money("1 " + word).has_value();
}

std::string tidied(std::string text, char line_break) {
  if (is_printable_ascii(text) && !text.starts_with(' ') && !text.ends_with(' ')) return text;
  for (const char* unseen : {"\r", "\u00ad", "\u200b", "\u200e", "\u200f", "\u2060", "\ufeff"})
    replace_all(text, unseen, "");
  for (const char* space : {"\t", "\u00a0", "\u202f"}) replace_all(text, space, " ");
  for (const char* end : {"\v", "\u2028", "\u2029"}) replace_all(text, end, "\n");
  std::string out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    line.erase(line.find_last_not_of(' ') + 1);
    if (!out.empty()) out += line_break;
    if (!line.empty()) out.append(line, line.find_first_not_of(' '));
  }
  return out.erase(out.find_last_not_of(line_break) + 1);
}

}  // namespace gavel::sheet
