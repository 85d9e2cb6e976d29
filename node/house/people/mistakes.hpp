// Injected bugs that prove that the people service's property test can fail. Outside that test's build
// (GAVEL_MUTANTS), `broken` is a constant false.
#pragma once

#include "common/base/injected_bugs.hpp"

namespace gavel::people {

#define GAVEL_PEOPLE_MISTAKES(X)                                                      \
  X(ignores_open_bids, "a person is deleted while they have an open bid")             \
  X(forgets_merged_ids, "a deletion does not check the IDs that were merged")         \
  X(loses_merged_id, "an ID no longer resolves after its person is merged once more") \
  X(keeps_details, "a deleted person's details stay in the database")                 \
  X(drops_newer_update, "finishing an account's update also drops a newer one")       \
  X(deletes_after_cancel, "a check that began before a cancellation still deletes")

enum class Mistake {
#define X(name, text) name,
  GAVEL_PEOPLE_MISTAKES(X)
#undef X
      none,
  // The test of the office's reads finds these two.
  hides_merged_record,  ///< The log of changes omits the record that a merge removes.
  repeats_marks         ///< After a restore, other changes get the marks of the lost ones.
};

using gavel::broken;

}  // namespace gavel::people
