// Keyword search in the lots of one sale.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/unicode/search.hpp"

namespace gavel::web {

using unicode::search_words;

/// Whether this has the three letters that it needs to be found inside a longer word.
bool is_word_part(std::string_view word);
/// The words of which this one could be the English or German singular or plural.
std::vector<std::string> singulars_and_plurals(std::string_view word);

class SearchIndex {
 public:
  /// `heading` is the title and the maker. Lots are added in catalogue order.
  void add(const std::string& number, std::string_view heading, std::string_view description);
  /// Returns the numbers of the lots that match every word: first the lot with that number, then matches in the
  /// heading, then matches in the description. A word matches a part or the beginning of a word. Its singular and its
  /// plural match the end of one.
  std::vector<std::string> find(std::string_view query) const;

 private:
  struct Entry {
    std::string number;
    std::string number_words;
    std::string heading;
    std::string description;
  };
  std::vector<Entry> entries_;
};

}  // namespace gavel::web
