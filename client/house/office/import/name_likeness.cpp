#include "client/house/office/import/name_likeness.hpp"

#include <algorithm>
#include <vector>

#include "client/house/sheet/markup.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/output.hpp"
#include "common/unicode/names.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

using unicode::folded_name, unicode::without_accents;

constexpr std::size_t kLongestCompared = 1'000;

/// Abbreviations and typing errors are judged by the spelling. Folded, "Joe" would be short for "Joan".
struct NameWord {
  std::string folding;
  std::string spelling;
};

std::vector<NameWord> significant_words(const std::string& name) {
  auto words = sheet::split_at(without_accents(sheet::html_to_text(name.substr(0, kLongestCompared)).value_or("")),
                               " \n.,;:-/()[]'\"&+!?");
  std::erase_if(words, [](const std::string& word) { return sheet::is_among(word, "the of and with und mit"); });
  // A leading "A" is an article. "A." is an initial.
  if (words.size() > 1 && (name.starts_with("A ") || name.starts_with("An "))) words.erase(words.begin());
  std::ranges::sort(words);
  std::vector<NameWord> all;
  all.reserve(words.size());
  for (std::string& word : words) all.push_back({folded_name(word), std::move(word)});
  return all;
}

/// Allows an abbreviation, or one letter that is added, changed or swapped. Numbers must be equal.
bool is_same_word(std::string_view shorter, std::string_view longer) {
  if (shorter.size() > longer.size()) std::swap(shorter, longer);
  if (longer.find_first_of("0123456789") != std::string_view::npos) return shorter == longer;
  if (longer.starts_with(shorter)) return true;
  if (longer.size() < 4) return false;
  const auto at = static_cast<std::size_t>(std::ranges::mismatch(shorter, longer).in1 - shorter.begin());
  if (shorter.size() != longer.size()) return shorter.substr(at) == longer.substr(at + 1);
  if (shorter.substr(at + 1) == longer.substr(at + 1)) return longer.size() > 4 && unicode::is_ascii(longer);
  return shorter[at] == longer[at + 1] && shorter[at + 1] == longer[at] &&
         shorter.substr(at + 2) == longer.substr(at + 2);
}

}  // namespace

NameLikeness compare_names(const std::string& first, const std::string& second) {
  if (first == second) return NameLikeness::same;
  auto fewer = significant_words(first);
  auto more = significant_words(second);
  if (std::ranges::is_permutation(fewer, more, {}, &NameWord::folding, &NameWord::folding)) return NameLikeness::same;
  if (fewer.size() > more.size()) fewer.swap(more);
  const std::size_t wanted = fewer.size();
  for (const bool exactly : {true, false})
    std::erase_if(fewer, [&](const NameWord& word) {
      const auto found = std::ranges::find_if(more, [&](const NameWord& other) {
        return exactly ? word.folding == other.folding : is_same_word(word.spelling, other.spelling);
      });
      if (found == more.end()) return false;
      more.erase(found);
      return true;
    });
  if (fewer.empty() && wanted > 0) return NameLikeness::corrected;
  return 2 * fewer.size() < wanted ? NameLikeness::overlapping : NameLikeness::different;
}

bool may_be_same_person(const std::string& first, const std::string& second) {
  const auto words_of = [](const std::string& name) {
    std::string plain = without_accents(name.substr(0, kLongestCompared));
    for (const char* apostrophe : {"'", "’"}) sheet::replace_all(plain, apostrophe, "");
    auto words = sheet::split_at(plain, " .,;:-/()&+");
    std::erase_if(words, [](const std::string& word) {
      return sheet::is_among(word, "mr mrs ms miss mx dr prof sir herr frau mme family familie the and und");
    });
    return words;
  };
  const auto one = words_of(first);
  const auto other = words_of(second);
  if (cli::joined(one, "") == cli::joined(other, "") ||
      folded_name(cli::joined(one, " ")) == folded_name(cli::joined(other, " ")))
    return true;
  // An abbreviation must not stand for the last name: Ann M. Lee is not Ann Moss.
  const auto has_last_name_of = [](const std::vector<std::string>& words, const std::vector<std::string>& named) {
    const auto last =
        std::find_if(named.rbegin(), named.rend(), [](const std::string& word) { return word.size() > 1; });
    return last != named.rend() && std::ranges::any_of(words, [&](const std::string& word) {
             return folded_name(word) == folded_name(*last) ||
                    (word.size() <= last->size() + 1 && last->size() <= word.size() + 1 && is_same_word(word, *last));
           });
  };
  return compare_names(cli::joined(one, " "), cli::joined(other, " ")) >= NameLikeness::corrected &&
         (has_last_name_of(one, other) || has_last_name_of(other, one));
}

bool is_provisional_name(const std::string& text) {
  std::string word = sheet::bare_word(text);
  std::erase_if(word, [](char c) { return c <= '9'; });
  return unicode::is_ascii(text) &&
         (word.empty() || sheet::is_among(word, "tbc tbd tba lot los nolot spare placeholder unknown"));
}

}  // namespace gavel::office
