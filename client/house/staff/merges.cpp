#include "client/house/staff/merges.hpp"

#include <algorithm>

#include "client/house/staff/changed_addresses.hpp"
#include "common/requests/people.hpp"

namespace gavel::staff {

cli::ClusterResult<MergePreview> preview_merge(cli::Cluster& cluster, people::PersonId duplicate,
                                               people::PersonId into) {
  const auto removed = cli::find_person(cluster, {.id = duplicate});
  if (!removed) return cli::fail(removed.error());
  const auto kept = cli::find_person(cluster, {.id = into});
  if (!kept) return cli::fail(kept.error());
  const auto level = cluster.level();
  if (!level) return cli::fail(level.error());
  return MergePreview{.duplicate = *removed,
                      .into = *kept,
                      .conflicts = people::merge_conflicts(*kept, *removed),
                      .can_choose = has(*level, Feature::chosen_details)};
}

cli::ClusterResult<DetailConflicts> complete_person(cli::Cluster& cluster, const TypedDetails& typed) {
  const auto stored = cli::find_person(cluster, {.id = typed.person.id});
  if (!stored) return cli::fail(stored.error());
  if (typed.person.revision != 0 && typed.person.revision != stored->revision)
    return cli::fail("edit_conflict"_code, cli::ErrorKind::rejected,
                     "the person has changed since you read the record. Try again");
  people::Person given{.details = typed.person.details, .staff = typed.person.staff};
  if (stored->staff.notes.ends_with(given.staff.notes)) given.staff.notes.clear();  // An earlier attempt saved them.
  const auto merged = people::merged_by_choice(*stored, given, typed.take);
  if (!merged) return cli::fail(cli::ErrorKind::misused, merged.error().message);
  if (!typed.dry_run && *merged != *stored) {
    const people::Put put{
        .id = typed.person.id, .revision = stored->revision, .details = merged->details, .staff = merged->staff};
    if (std::ranges::contains(typed.take, "email")) accept_old_access(cluster);
    if (const auto saved = cluster.call(people::PutPeople{.people = {put}}); !saved) return cli::fail(saved.error());
  }
  return DetailConflicts{.conflicts = people::merge_conflicts(*stored, given)};
}

}  // namespace gavel::staff
