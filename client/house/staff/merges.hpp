// Compares a person's record with a duplicate, or with details that staff have typed.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/people_queries.hpp"
#include "common/text/house/person_merge.hpp"

namespace gavel::staff {

struct MergePreview {
  people::Person duplicate = {};
  people::Person into = {};
  std::vector<people::MergeConflict> conflicts = {};
  bool can_choose = false;  ///< The cluster accepts the fields `take` and `seen` of a merge.
  GAVEL_FIELDS(duplicate, into, conflicts, can_choose);
};

cli::ClusterResult<MergePreview> preview_merge(cli::Cluster& cluster, people::PersonId duplicate,
                                               people::PersonId into);

struct TypedDetails {
  people::Put person = {};
  std::vector<std::string> take = {};  ///< The fields in which the typed value replaces a different stored one.
  bool dry_run = false;
  GAVEL_FIELDS(person, take, dry_run);
};
struct DetailConflicts {
  std::vector<people::MergeConflict> conflicts = {};
  GAVEL_FIELDS(conflicts);
};

/// Merges typed details into a record, as if they were a duplicate's.
cli::ClusterResult<DetailConflicts> complete_person(cli::Cluster& cluster, const TypedDetails& typed);

}  // namespace gavel::staff
