#include "client/web/storefront/list_query.hpp"

#include <algorithm>

#include "client/web/storefront/search_index.hpp"

namespace gavel::web {

std::optional<ListQuery> ListQuery::of(const Call& call, bool archived_by_default) {
  constexpr std::size_t kMaxSearchBytes = 400;
  ListQuery query{.archived = archived_by_default};
  for (const auto& parameter : call.visit->request.query) {
    const std::string& name = parameter.first;
    const std::string& value = parameter.second;
    const auto refuse = [&](const std::string& expected) {
      call.visit->answer(
          refusal(400, "malformed", std::string("invalid ").append(name).append(": expected ") + expected));
      return std::nullopt;
    };
    // Earlier releases ignored every parameter, so an unknown one is no error.
    if (std::ranges::count(call.route.parameters, name, &Parameter::name) == 0) continue;
    query.is_given = true;
    const auto number = number_in<std::uint32_t>(value);
    if (name == "from") {
      if (!number) return refuse("the field next of the previous page");
      query.from = *number;
    } else if (name == "limit") {
      if (!number || *number == 0) return refuse("a whole number of at least 1");
      query.limit = *number;
    } else if (name == "archived") {
      if (value != "include" && value != "exclude" && value != "only") return refuse("include, exclude or only");
      query.archived = value != "exclude";
      query.unarchived = value != "only";
    } else if (name == "q") {
      if (value.size() > kMaxSearchBytes) return refuse("at most " + std::to_string(kMaxSearchBytes) + " bytes");
      // No folded text contains punctuation, so this matches nothing.
      if (unicode::is_only_punctuation(value)) query.words.push_back(value);
      const std::string folded = search_words(value);
      for (const std::string_view word : split(folded, ' ')) query.words.push_back(std::string(" ").append(word));
    }
  }
  return query;
}

bool ListQuery::matches(std::string_view text) const {
  const std::string folded = unicode::findable_words(text);
  return std::ranges::all_of(words,
                             [&folded](const std::string& word) { return folded.find(word) != std::string::npos; });
}

}  // namespace gavel::web
