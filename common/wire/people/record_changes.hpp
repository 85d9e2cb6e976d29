// Lets a client keep a copy of the people's records, and read only those that have changed.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::people {

/// A point in the history of the records. A restore can repeat a number, but the digest then differs.
struct RecordsMark {
  std::uint64_t number = 0;
  std::uint64_t digest = 0;
  GAVEL_FIELDS(number, digest);
  bool operator==(const RecordsMark&) const = default;
};

/// For staff.
struct AskChangedPeople {
  static constexpr std::uint64_t kKind = 6815;
  static constexpr Level kSince = level_of(Feature::office_queries);
  RecordsMark since = {};
  GAVEL_FIELDS(since);
};
using RecordChangesQuestion = std::variant<AskChangedPeople>;

struct ChangedPeople {
  static constexpr std::uint64_t kKind = 6816;
  static constexpr Level kSince = level_of(Feature::office_queries);
  /// False if the mark is empty, too old or not in this history. Read all people then, and continue from `through`.
  bool knows_mark = false;
  std::vector<Person> people = {};     ///< As they are now.
  std::vector<PersonId> removed = {};  ///< Deleted, or merged into another record.
  RecordsMark through = {};
  bool more = false;
  GAVEL_FIELDS(knows_mark, people, removed, through, more);
};
using RecordChangesAnswer = std::variant<ChangedPeople>;

}  // namespace gavel::people
