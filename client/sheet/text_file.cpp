#include "client/sheet/text_file.hpp"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <memory>
#include <sstream>
#include <utility>

#include "common/base/money.hpp"

namespace gavel::sheet {
namespace {

Result<std::string> converted(BytesView bytes, const std::string& encoding) {
  iconv_t converter = ::iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    return fail("unknown encoding " + encoding + "; run iconv --list to see the valid names");
  std::string text;
  text.reserve(bytes.size());
  std::array<char, 65'536> piece{};
  char* from = const_cast<char*>(bytes.data());  // iconv does not write to its input.
  std::size_t left = bytes.size();
  for (bool has_more = left > 0; has_more;) {
    char* to = piece.data();
    std::size_t room = piece.size();
    ::iconv(converter, &from, &left, &to, &room);
    has_more = left > 0 && errno == E2BIG;
    text.append(piece.data(), to);
  }
  ::iconv_close(converter);
  if (left == 0) return text;
  return fail("line " + std::to_string(std::ranges::count(text, '\n') + 1) + " is not " + encoding +
              "; save the file as UTF-8");
}

/// Detects the encoding from a byte order mark, zero bytes or typical UTF-8 sequences. Empty if there is no evidence.
std::string evident_encoding(BytesView bytes) {
  if (bytes.starts_with(BytesView("\xff\xfe\0\0", 4)) || bytes.starts_with(BytesView("\0\0\xfe\xff", 4)))
    return "UTF-32";
  if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) return "UTF-16";
  if (bytes.starts_with("\xef\xbb\xbf")) return "UTF-8";
  if (static_cast<std::size_t>(std::ranges::count(bytes, '\0')) > bytes.size() / 4 && bytes.find('\0') < 4)
    return bytes.find('\0') % 2 == 0 ? "UTF-16BE" : "UTF-16LE";
  // The UTF-8 bytes of an umlaut, a dash or a euro sign are implausible as Windows-1252 text.
  for (std::size_t i = 1; i < bytes.size(); ++i) {
    const auto next = static_cast<unsigned char>(bytes[i]);
    if (next >= 0x80 && ((bytes[i - 1] == '\xc3' && next < 0xc0) || (bytes[i - 1] == '\xe2' && next < 0x83)))
      return "UTF-8";
  }
  return {};
}

/// Like replace_all, but without a second copy of a large file. `with` must not be longer than `what`.
void shorten_in_place(std::string& text, std::string_view what, std::string_view with) {
  std::size_t length = std::min(text.find(what), text.size());
  for (std::size_t at = length; at < text.size();) {
    const std::size_t from = at + what.size();
    at = std::min(text.find(what, from), text.size());
    length += with.copy(text.data() + length, with.size());
    std::memmove(text.data() + length, text.data() + from, at - from);
    length += at - from;
  }
  text.resize(length);
}

bool is_printable_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

Result<Bytes> read_file(const std::string& file, std::size_t most) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> in(std::fopen(file.c_str(), "rbe"), std::fclose);
  Bytes bytes;
  std::array<char, 65'536> piece{};
  while (in && bytes.size() <= most && std::feof(in.get()) == 0 && std::ferror(in.get()) == 0)
    bytes.append(piece.data(), std::fread(piece.data(), 1, piece.size(), in.get()));
  if (!in || std::ferror(in.get()) != 0) {
    const int error = errno;
    return fail(error == ENOENT ? ErrorCode::not_found : ErrorCode::io,
                "cannot read " + file + ": " + std::strerror(error));
  }
  if (bytes.size() > most)
    return fail(ErrorCode::too_large, file + " is too large; the limit is " + std::to_string(most >> 20U) + " MiB");
  return bytes;
}

Result<Text> decode_text(BytesView bytes, std::string encoding) {
  if (encoding.empty()) encoding = evident_encoding(bytes);
  auto text = converted(bytes, encoding.empty() ? "UTF-8" : encoding);
  const bool guessed = !text && encoding.empty();
  if (guessed) text = converted(bytes, "Windows-1252");
  if (!text) return fail(text.error().message);
  if (text->find('\0') != std::string::npos) return fail("the file is not a text file");
  if (text->ends_with('\x1a')) text->pop_back();  // The DOS end-of-file marker.
  shorten_in_place(*text, "\ufeff", "");
  for (const char* line_end : {"\r\r\n", "\r\n", "\r"}) shorten_in_place(*text, line_end, "\n");
  return Text{*std::move(text), guessed};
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
    if (c >= 'A' && c <= 'Z') word += static_cast<char>(c - 'A' + 'a');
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
