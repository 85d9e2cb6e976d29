#include "client/web/api/phrase_json.hpp"

namespace gavel::web {

Json phrase_tree(const Phrase& phrase) {
  const auto is_verbatim = [](const Phrase& one) { return one.code().empty() && one.values().empty(); };
  Json tree;
  tree["code"] = phrase.code();
  Json& values = tree["values"] = Json::array();
  if (is_verbatim(phrase) && !phrase.empty()) values.push_back(phrase.text());
  for (const Phrase& value : phrase.values())
    values.push_back(is_verbatim(value) ? Json(value.text()) : phrase_tree(value));
  return tree;
}

}  // namespace gavel::web
