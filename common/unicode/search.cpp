#include "common/unicode/search.hpp"

#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/unorm2.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/unicode/search_terms.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::unicode {
namespace {

constexpr std::array<std::string_view, 7> kApostrophes{"'", "`", "´", "‘", "’", "ʻ", "ʼ"};
/// Each umlaut, composed and decomposed, with its spelling on a keyboard that lacks it.
constexpr std::array<std::pair<std::string_view, std::string_view>, 12> kUmlauts{{{"ä", "ae"},
                                                                                  {"Ä", "ae"},
                                                                                  {"a\u0308", "ae"},
                                                                                  {"A\u0308", "ae"},
                                                                                  {"ö", "oe"},
                                                                                  {"Ö", "oe"},
                                                                                  {"o\u0308", "oe"},
                                                                                  {"O\u0308", "oe"},
                                                                                  {"ü", "ue"},
                                                                                  {"Ü", "ue"},
                                                                                  {"u\u0308", "ue"},
                                                                                  {"U\u0308", "ue"}}};

void respell(std::string& word, std::string_view from, std::string_view to) {
  for (auto at = word.find(from); at != std::string::npos; at = word.find(from, at + to.size()))
    word.replace(at, from.size(), to);
}

/// The distinct spellings of a word that differ from it.
std::set<std::string> keyboard_spellings(std::string_view word) {
  std::string joined(word);
  for (const std::string_view apostrophe : kApostrophes) respell(joined, apostrophe, "");
  std::set<std::string> all{joined};
  for (std::string spelled : {std::string(word), joined}) {
    for (const auto& [umlaut, letters] : kUmlauts) respell(spelled, umlaut, letters);
    all.insert(std::move(spelled));
  }
  all.erase(std::string(word));
  return all;
}

void end_word(std::string& words) {
  if (words.back() != ' ') words += ' ';
}

/// Appends a character that has no decomposition.
void append_folded(std::string& words, UChar32 given) {
  // Unicode does not treat these as a letter with an accent, but people type them that way.
  constexpr std::array<std::pair<UChar32, std::string_view>, 9> kSpellings{{{U'ß', "ss"},
                                                                            {U'æ', "ae"},
                                                                            {U'œ', "oe"},
                                                                            {U'ø', "o"},
                                                                            {U'ł', "l"},
                                                                            {U'đ', "d"},
                                                                            {U'ð', "d"},
                                                                            {U'þ', "th"},
                                                                            {U'ı', "i"}}};
  const UChar32 letter = u_foldCase(given, U_FOLD_CASE_DEFAULT);
  const auto category = U_GET_GC_MASK(letter);
  if ((category & (U_GC_MN_MASK | U_GC_CF_MASK)) != 0) return;
  // Unicode classifies these apostrophes as letters.
  const bool is_apostrophe = letter >= 0x2b9 && letter <= 0x2bf;
  if (is_apostrophe || (category & (U_GC_L_MASK | U_GC_N_MASK | U_GC_MC_MASK)) == 0) return end_word(words);
  for (const auto& [special, spelling] : kSpellings) {
    if (special != letter) continue;
    words += spelling;
    return;
  }
  // Chinese and Japanese have no spaces, so each ideograph counts as a word.
  const bool is_word = u_hasBinaryProperty(letter, UCHAR_IDEOGRAPHIC) != 0;
  if (is_word) end_word(words);
  std::array<std::uint8_t, U8_MAX_LENGTH> bytes{};
  std::size_t size = 0;
  U8_APPEND_UNSAFE(bytes, size, letter);
  words.append(reinterpret_cast<const char*>(bytes.data()), size);
  if (is_word) end_word(words);
}

void append_decomposed(std::string& words, UChar32 letter) {
  UErrorCode error = U_ZERO_ERROR;
  std::array<UChar, 32> parts{};
  const std::int32_t size =
      unorm2_getDecomposition(unorm2_getNFKDInstance(&error), letter, parts.data(), parts.size(), &error);
  if (U_FAILURE(error) || size < 0) return append_folded(words, letter);
  const UChar* const units = parts.data();
  for (std::int32_t at = 0; at < size;) {
    UChar32 part = 0;
    U16_NEXT(units, at, size, part);
    append_folded(words, part);
  }
}

/// The words without the spaces at both ends.
std::string search_phrase(std::string_view text) {
  const std::string words = search_words(text);
  return words.size() < 2 ? std::string() : words.substr(1, words.size() - 2);
}

std::string encoded_letter(UChar32 letter) {
  std::string text;
  return icu::UnicodeString(letter).toUTF8String(text);
}

using LettersByFolding = std::map<std::string, std::vector<std::string>>;

/// Covers the Latin, Greek and Cyrillic alphabets and the Latin ligatures. Accents and apostrophes fold to an empty
/// text.
LettersByFolding letters_by_folding() {
  constexpr std::array<std::pair<UChar32, UChar32>, 5> kBlocks{
      {{0xc0, 0x24f}, {0x300, 0x328}, {0x386, 0x52f}, {0x1e00, 0x1ffc}, {0xfb00, 0xfb06}}};
  LettersByFolding table;
  for (const auto& [first, last] : kBlocks)
    for (UChar32 letter = first; letter <= last; ++letter)
      if ((U_GET_GC_MASK(letter) & (U_GC_L_MASK | U_GC_MN_MASK)) != 0)
        table[search_phrase(encoded_letter(letter))].push_back(encoded_letter(letter));
  for (const std::string_view apostrophe : kApostrophes) table[""].emplace_back(apostrophe);
  for (const auto& [umlaut, letters] : kUmlauts) table[std::string(letters)].emplace_back(umlaut);
  return table;
}

}  // namespace

std::string search_words(std::string_view text) {
  std::string words = " ";
  const auto* const bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  const auto size = static_cast<std::int32_t>(text.size());
  for (std::int32_t at = 0; at < size;) {
    UChar32 letter = 0;
    U8_NEXT(bytes, at, size, letter);
    if (letter >= 0x80)
      append_decomposed(words, letter);
    else if (letter >= 'A' && letter <= 'Z')
      words += ascii_lower(static_cast<char>(letter));
    else if ((letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9'))
      words += static_cast<char>(letter);
    else
      end_word(words);
  }
  end_word(words);
  return words;
}

std::string findable_words(std::string_view text) {
  std::string words = search_words(text);
  for (std::size_t from = 0; from < text.size();) {
    const std::string_view word = text.substr(from, text.find(' ', from) - from);
    from += word.size() + 1;
    if (is_ascii(word) && word.find_first_of("'`") == std::string_view::npos) continue;
    for (const std::string& spelling : keyboard_spellings(word)) words.append(search_words(spelling), 1);
  }
  return words;
}

bool is_only_punctuation(std::string_view search) {
  return search.find_first_not_of(" \t\r\n") != std::string_view::npos && search_phrase(search).empty();
}

SearchTerms::SearchTerms(std::string_view search) : finds_nothing_(is_only_punctuation(search)) {
  for (std::size_t from = 0; from < search.size();) {
    const std::size_t end = std::min(search.find_first_of(" ,", from), search.size());
    phrases_.push_back(search_phrase(search.substr(from, end - from)));
    from = end + 1;
  }
}

bool SearchTerms::occur_in(std::string_view words) const {
  for (const std::string& phrase : phrases_)
    if (words.find(phrase) == std::string_view::npos) return false;
  return !finds_nothing_;
}

bool contains_words(std::string_view text, std::string_view search) {
  return search.empty() || SearchTerms(search).occur_in(findable_words(text));
}

std::vector<std::vector<std::string>> other_spellings(std::string_view search) {
  // This keeps the query small. All Latin letters together have about 900 spellings.
  constexpr std::size_t kMostSpellings = 4'000;
  static const LettersByFolding kLetters = letters_by_folding();
  std::vector<std::vector<std::string>> all = other_cases(search);
  std::set<std::string> seen;
  std::size_t spellings = 0;
  const auto add = [&](const std::string& typed, const std::string& folding) {
    const auto same = kLetters.find(folding);
    if (same == kLetters.end() || spellings > kMostSpellings || !seen.insert(typed).second) return;
    all.push_back({typed, folding});
    all.back().insert(all.back().end(), same->second.begin(), same->second.end());
    spellings += all.back().size();
  };
  add("", "");
  const auto letters = icu::UnicodeString::fromUTF8(search);
  std::string previous;
  for (std::int32_t at = 0; at < letters.length(); at = letters.moveIndex32(at, 1)) {
    const std::string letter = encoded_letter(letters.char32At(at));
    const std::string folding = search_phrase(letter);
    if (!folding.empty() || u_charType(letters.char32At(at)) == U_NON_SPACING_MARK) add(letter, folding);
    // Two letters can stand for one, as "ss" does for "ß".
    if (!folding.empty()) add(previous + letter, search_phrase(previous) + folding);
    previous = folding.empty() ? "" : letter;
  }
  return all;
}

}  // namespace gavel::unicode
