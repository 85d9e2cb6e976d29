#include "node/shop/text.hpp"

#include <algorithm>
#include <bit>
#include <set>

#include "common/base/utf8.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/shop/purchase.hpp"
#include "node/shop/legacy/released_words.hpp"

namespace gavel::shop {
namespace {

std::string range(std::uint64_t min, std::uint64_t max) { return std::to_string(min) + " to " + std::to_string(max); }

/// Counts the code points of valid UTF-8 by skipping continuation bytes.
std::size_t characters(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, is_continuation_byte));
}

/// Removes the first character from the text and returns its code point. Invalid UTF-8 gives some value.
char32_t take_character(std::string_view& text) {
  const auto first = static_cast<unsigned char>(text.front());
  const auto ones = static_cast<unsigned>(std::countl_one(first));
  const std::size_t length = std::min<std::size_t>(std::clamp(ones, 1U, 4U), text.size());
  char32_t code = first & (0x7fU >> ones);
  for (const char next : text.substr(1, length - 1)) code = code << 6U | (static_cast<unsigned char>(next) & 0x3fU);
  text.remove_prefix(length);
  return code;
}

bool separates_words(char32_t c) {
  if (c < 0x80) return !((c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'));
  const bool is_joiner = c == 0x200c || c == 0x200d;
  return c <= 0xbf || c == 0xd7 || c == 0x60c || c == 0x61f || (c >= 0x2000 && c <= 0x206f && !is_joiner) ||
         (c >= 0x3000 && c <= 0x303f) || (c >= 0xff01 && c <= 0xff0f);
}

bool is_word_by_itself(char32_t c) { return (c >= 0x3040 && c <= 0x30ff) || (c >= 0x3400 && c <= 0x9fff); }

Reason bad(std::string_view field, const std::string& what) {
  return {Refusal::bad_field, std::string(field) + ": " + what};
}

}  // namespace

Objection check_text(std::string_view field, std::string_view text, std::size_t min, std::size_t max) {
  if (!is_user_text(text, 0, text.size()))
    return bad(field, worded(released::kNotPlainText,
                             "{0} is not plain text; use UTF-8 without control characters or a space at either end",
                             {quoted(text)}));
  const std::size_t length = characters(text);
  if (length < min || length > max)
    return bad(field,
               quoted(text) + " has " + std::to_string(length) + " characters, " + range(min, max) + " are allowed");
  return {};
}

Objection check_account(std::string_view field, std::string_view name) {
  if (auto wrong = check_text(field, name, 1, kMaxAccount)) return wrong;
  return check_number("bytes of the " + std::string(field), name.size(), 1, kMaxAccountBytes);
}

Objection check_word(std::string_view field, std::string_view text, std::size_t max) {
  if (text.find(' ') != std::string_view::npos) return bad(field, quoted(text) + " is more than one word");
  return check_text(field, text, 1, max);
}

Objection check_number(std::string_view field, std::uint64_t value, std::uint64_t min, std::uint64_t max) {
  if (value >= min && value <= max) return {};
  return bad(field, std::to_string(value) + " is not within " + range(min, max));
}

Objection check_price(const Money& price) {
  if (price.minor >= 1 && price.minor <= kMaxAmount) return {};
  return bad("price", format(price) + " is not within " + format({1, price.currency}) + " to " +
                          format({kMaxAmount, price.currency}));
}

Objection check_key(std::string_view key) {
  const bool sound = std::all_of(key.begin(), key.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  });
  if (sound && key.size() >= kMinKey && key.size() <= kMaxKey) return {};
  return bad("key", quoted(key) + " has " + std::to_string(key.size()) + " bytes, " + range(kMinKey, kMaxKey) +
                        " letters, digits and dashes are allowed");
}

std::string seconds_until(WallTime then, WallTime now) {
  return std::to_string((then - now + std::chrono::seconds(1) - Duration(1)) / std::chrono::seconds(1)) + " s";
}

std::string folded(std::string_view text) {
  std::string out(text);
  for (std::size_t i = 0; i < out.size(); ++i) {
    const auto byte = static_cast<unsigned char>(out[i]);
    const bool ascii = byte >= 'A' && byte <= 'Z';
    // U+00C0 to U+00DE without the multiplication sign.
    const bool latin =
        i > 0 && static_cast<unsigned char>(out[i - 1]) == 0xc3 && byte >= 0x80 && byte <= 0x9e && byte != 0x97;
    if (ascii || latin) out[i] = static_cast<char>(byte + 0x20);
  }
  return out;
}

std::vector<std::string> words_in(std::string_view text, std::size_t most) {
  constexpr std::size_t kLongestWord = 64;
  std::set<std::string> words;
  std::string word;
  const auto end_word = [&] {
    if (!word.empty() && words.size() < most) words.insert(folded(word));
    word.clear();
  };
  while (!text.empty()) {
    const std::string_view from = text;
    const char32_t character = take_character(text);
    const bool alone = is_word_by_itself(character);
    if (alone || separates_words(character)) end_word();
    if (!separates_words(character) && word.size() < kLongestWord) word += from.substr(0, from.size() - text.size());
    if (alone) end_word();
  }
  end_word();
  return {words.begin(), words.end()};
}

std::string without_apostrophes(std::string text) {
  for (const std::string_view apostrophe : {"'", "`", "´", "‘", "’", "ʻ", "ʼ"})
    for (auto at = text.find(apostrophe); at != std::string::npos; at = text.find(apostrophe, at))
      text.erase(at, apostrophe.size());
  return text;
}

std::vector<std::string> folded_words(const std::vector<std::string>& words) {
  std::vector<std::string> out;
  out.reserve(words.size());
  for (const auto& word : words) out.push_back(folded(word));
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

}  // namespace gavel::shop
