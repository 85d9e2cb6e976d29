// A search that is folded once, and then compared with many texts. search.hpp has the rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace gavel::unicode {

class SearchTerms {
 public:
  explicit SearchTerms(std::string_view search);
  /// As contains_words(), for the findable_words() of a text.
  bool occur_in(std::string_view words) const;

 private:
  bool finds_nothing_;
  std::vector<std::string> phrases_;
};

}  // namespace gavel::unicode
