#include "client/web/storefront/search_index.hpp"

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "client/web/http/exchange.hpp"

namespace gavel::web {
namespace {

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
  if ((category & (U_GC_L_MASK | U_GC_N_MASK | U_GC_MC_MASK)) == 0) return end_word(words);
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

/// English and German endings of a plural, each with that of its singular.
constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kPlurals{
    {{"s", ""}, {"es", ""}, {"ies", "y"}, {"ves", "fe"}, {"n", ""}, {"en", ""}}};
constexpr std::size_t kShortestStem = 3;

/// The word as a prefix, and as a whole word each singular of which it could be the English or German plural.
std::vector<std::string> patterns_for(std::string_view word) {
  std::vector<std::string> patterns{' ' + std::string(word)};
  for (const auto& [plural, singular] : kPlurals)
    if (word.ends_with(plural) && word.size() >= kShortestStem + plural.size())
      patterns.push_back(patterns.front().substr(0, 1 + word.size() - plural.size()).append(singular) + ' ');
  return patterns;
}

bool contains_any(const std::string& words, const std::vector<std::string>& patterns) {
  return std::ranges::any_of(patterns,
                             [&](const std::string& pattern) { return words.find(pattern) != std::string::npos; });
}

/// Turns " lot 437 " into " 437 ".
std::string_view without_lot_label(std::string_view words) {
  for (const std::string_view label : {" lot ", " los ", " no ", " nr ", " number "})
    if (words.starts_with(label)) words.remove_prefix(label.size() - 1);
  return words;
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
      words += static_cast<char>(letter - 'A' + 'a');
    else if ((letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9'))
      words += static_cast<char>(letter);
    else
      end_word(words);
  }
  end_word(words);
  return words;
}

std::vector<std::string> singulars_and_plurals(std::string_view word) {
  std::vector<std::string> forms;
  const auto replace = [&](std::string_view ending, std::string_view other) {
    if (word.ends_with(ending) && word.size() >= kShortestStem + ending.size())
      forms.emplace_back(word.substr(0, word.size() - ending.size())).append(other);
  };
  for (const auto& [plural, singular] : kPlurals) {
    replace(plural, singular);
    replace(singular, plural);
  }
  return forms;
}

void SearchIndex::add(const std::string& number, std::string_view heading, std::string_view description) {
  entries_.push_back({number, search_words(number), search_words(heading), search_words(description)});
}

std::vector<std::string> SearchIndex::find(std::string_view query) const {
  const std::string words = search_words(query);
  const std::string_view number = without_lot_label(words);
  std::vector<std::string> found;
  for (const Entry& entry : entries_)
    if (entry.number_words == number) found.push_back(entry.number);
  if (!found.empty() && number != words) return found;

  std::vector<std::vector<std::string>> wanted;
  for (const auto word : split(words, ' ')) wanted.push_back(patterns_for(word));
  std::vector<std::string> by_description;
  for (const Entry& entry : entries_) {
    bool in_heading = true;
    const auto matches = [&](const std::vector<std::string>& patterns) {
      if (contains_any(entry.heading, patterns) || entry.number_words == patterns.front() + ' ') return true;
      in_heading = false;
      return contains_any(entry.description, patterns);
    };
    if (entry.number_words != number && std::ranges::all_of(wanted, matches))
      (in_heading ? found : by_description).push_back(entry.number);
  }
  found.insert(found.end(), by_description.begin(), by_description.end());
  return found;
}

}  // namespace gavel::web
