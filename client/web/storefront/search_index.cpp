#include "client/web/storefront/search_index.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "client/web/http/exchange.hpp"
#include "common/base/utf8.hpp"

namespace gavel::web {
namespace {

/// English and German endings of a plural, each with that of its singular.
constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kPlurals{
    {{"s", ""}, {"es", ""}, {"ies", "y"}, {"ves", "fe"}, {"n", ""}, {"en", ""}}};
constexpr std::size_t kShortestStem = 3;

struct Wanted {
  std::string number;                 ///< The word as a lot's number.
  std::vector<std::string> patterns;  ///< A text must contain one of them.
};

Wanted wanted_for(std::string_view word) {
  Wanted wanted{' ' + std::string(word) + ' ', {(is_word_part(word) ? "" : " ") + std::string(word)}};
  for (const std::string& form : singulars_and_plurals(word)) wanted.patterns.push_back(form + ' ');
  return wanted;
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

bool is_word_part(std::string_view word) {
  const auto is_letter = [](char byte) { return !is_continuation_byte(byte) && (byte < '0' || byte > '9'); };
  return std::ranges::count_if(word, is_letter) >= 3;
}

std::vector<std::string> singulars_and_plurals(std::string_view word) {
  std::vector<std::string> forms;
  const auto replace = [&](std::string_view ending, std::string_view other) {
    if (word.ends_with(ending) && word.size() >= kShortestStem + ending.size())
      forms.emplace_back(word.substr(0, word.size() - ending.size())).append(other);
  };
  for (const auto& [plural, singular] : kPlurals) {
    replace(plural, singular);
    // A part of a word already finds a plural that only adds an ending.
    if (!singular.empty() || !is_word_part(word)) replace(singular, plural);
  }
  return forms;
}

void SearchIndex::add(const std::string& number, std::string_view heading, std::string_view description) {
  entries_.push_back(
      {number, search_words(number), unicode::findable_words(heading), unicode::findable_words(description)});
}

std::vector<std::string> SearchIndex::find(std::string_view query) const {
  if (unicode::is_only_punctuation(query)) return {};
  const std::string words = search_words(query);
  const std::string_view number = without_lot_label(words);
  std::vector<std::string> found;
  for (const Entry& entry : entries_)
    if (entry.number_words == number) found.push_back(entry.number);
  if (!found.empty() && number != words) return found;

  std::vector<Wanted> wanted;
  for (const auto word : split(words, ' ')) wanted.push_back(wanted_for(word));
  std::vector<std::string> by_description;
  for (const Entry& entry : entries_) {
    bool in_heading = true;
    const auto matches = [&](const Wanted& word) {
      if (contains_any(entry.heading, word.patterns) || entry.number_words == word.number) return true;
      in_heading = false;
      return contains_any(entry.description, word.patterns);
    };
    if (entry.number_words != number && std::ranges::all_of(wanted, matches))
      (in_heading ? found : by_description).push_back(entry.number);
  }
  found.insert(found.end(), by_description.begin(), by_description.end());
  return found;
}

}  // namespace gavel::web
