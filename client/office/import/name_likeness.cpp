#include "client/office/import/name_likeness.hpp"

#include <algorithm>
#include <vector>

#include "client/print/output.hpp"
#include "client/sheet/markup.hpp"
#include "client/sheet/text_file.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

constexpr std::size_t kLongestCompared = 1'000;

std::vector<std::string> significant_words(const std::string& name) {
  auto words = sheet::split_at(without_accents(sheet::html_to_text(name.substr(0, kLongestCompared)).value_or("")),
                               " \n.,;:-/()[]'\"&+!?");
  std::erase_if(words, [](const std::string& word) { return sheet::is_among(word, "the of and with und mit"); });
  // A leading "A" is an article. "A." is an initial.
  if (words.size() > 1 && (name.starts_with("A ") || name.starts_with("An "))) words.erase(words.begin());
  std::ranges::sort(words);
  return words;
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

std::string without_accents(const std::string& text) {
  const std::string decomposed = unicode::normalized(unicode::folded(text), unicode::Form::nfd);
  std::string plain;
  for (std::size_t i = 0; i < decomposed.size(); ++i) {
    if (decomposed[i] == '\xcc')  // The first byte of U+0300 to U+033F.
      ++i;
    else
      plain += decomposed[i];
  }
  return plain;
}

NameLikeness compare_names(const std::string& first, const std::string& second) {
  if (first == second) return NameLikeness::same;
  auto fewer = significant_words(first);
  auto more = significant_words(second);
  if (fewer == more) return NameLikeness::same;
  if (fewer.size() > more.size()) fewer.swap(more);
  const std::size_t wanted = fewer.size();
  for (const bool exactly : {true, false})
    std::erase_if(fewer, [&](const std::string& word) {
      const auto found = std::ranges::find_if(
          more, [&](const std::string& other) { return exactly ? word == other : is_same_word(word, other); });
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
  if (cli::joined(one, "") == cli::joined(other, "")) return true;
  // An abbreviation must not stand for the last name: Ann M. Lee is not Ann Moss.
  const auto has_last_name_of = [](const std::vector<std::string>& words, const std::vector<std::string>& named) {
    const auto last =
        std::find_if(named.rbegin(), named.rend(), [](const std::string& word) { return word.size() > 1; });
    return last != named.rend() && std::ranges::any_of(words, [&](const std::string& word) {
             return word.size() <= last->size() + 1 && last->size() <= word.size() + 1 && is_same_word(word, *last);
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
