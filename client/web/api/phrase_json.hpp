// A Phrase in a reply. It nests, which a Shape cannot, so the reply carries it as finished JSON.
#pragma once

#include <string>

#include "client/web/api/json.hpp"
#include "common/base/phrase.hpp"
#include "common/wire/fields.hpp"

namespace gavel::web {

/// Has the schema Phrase of openapi.base.json.
Json phrase_tree(const Phrase& phrase);

/// Has Form::phrase.
struct PhraseJson {
  std::string bytes = {};
  GAVEL_FIELDS(bytes);
};
inline PhraseJson phrase_json(const Phrase& phrase) { return {text_of(phrase_tree(phrase))}; }

}  // namespace gavel::web
