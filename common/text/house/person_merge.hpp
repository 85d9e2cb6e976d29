// What a merge of two people discards, and how staff choose between their details.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::people {

/// A detail for which the two records have different values. A merge keeps only one of them.
struct MergeConflict {
  std::string field = {};  ///< A key of kDetailFields, or "billing", "delivery" or "reference".
  std::string of_into = {};
  std::string of_duplicate = {};
  bool takes_duplicate = false;  ///< The duplicate's value stays, even if staff do not choose it.
  bool is_fixed = false;         ///< One of the e-mail addresses is verified. It stays, because it logs in.
  GAVEL_FIELDS(field, of_into, of_duplicate, takes_duplicate, is_fixed);
};

std::vector<MergeConflict> merge_conflicts(const Person& into, const Person& duplicate);

/// As merged_person, but with the duplicate's values for the fields in `take`. Fails unless each is a conflict in which
/// staff may choose that value.
Result<Person> merged_by_choice(const Person& into, const Person& duplicate, const std::vector<std::string>& take);

}  // namespace gavel::people
