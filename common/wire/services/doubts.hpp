// A doubt is something that may be intended, but that loses money, goods or privacy if it is not. A request that can
// raise one has the field `despite`. It is refused with all its doubts until that field answers each of them.
// The manual lists the doubts (reference/doubts.md).
#pragma once

#include <string>
#include <vector>

#include "common/base/phrase.hpp"
#include "common/wire/fields.hpp"

namespace gavel::wire {

/// It has only facts that the request's sender may read.
struct Doubt {
  std::string code = {};
  std::string message = {};
  std::string wording = {};  ///< The message with the placeholders {0}, {1} and so on, for translations.
  std::vector<std::string> facts = {};
  std::string answer = {};  ///< The code, a colon and a digest of the facts. It passes only while they stay the same.
  /// If set, this second answer continues without the doubtful part. It has a code of its own.
  std::string otherwise = {};
  GAVEL_FIELDS(code, message, wording, facts, answer, otherwise);
  bool operator==(const Doubt&) const = default;
};
using Doubts = std::vector<Doubt>;
/// Each entry is an answer, or a code, which answers whatever the facts are.
using Despite = std::vector<std::string>;

/// `words` comes from phrase(), with values that need no translation.
Doubt make_doubt(RefusalCode code, const Phrase& words, RefusalCode otherwise = {});
/// The doubt's `answer` or `otherwise`, whichever `despite` gives. Empty if it gives neither, or both.
std::string answer_to(const Doubt& doubt, const Despite& despite);
/// Fails with the messages of all doubts that have no answer. The code is that of the first, and points into `doubts`.
Result<void> check_answered(const Doubts& doubts, const Despite& despite);
/// Lists names for a fact. The list is cut short after 20, and then ends with the number of the others.
std::string listed_facts(const std::vector<std::string>& names);

}  // namespace gavel::wire
