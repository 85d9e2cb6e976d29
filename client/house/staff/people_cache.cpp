#include "client/house/staff/people_cache.hpp"

#include "client/remote/house/people_queries.hpp"
#include "common/requests/office_queries.hpp"

namespace gavel::staff {

/// The mark is older than the records that are read after it, so the next update misses no change.
cli::ClusterResult<void> PeopleCache::reload(cli::Cluster& cluster, const people::RecordsMark& mark) {
  auto records = cli::all_people(cluster);
  if (!records) return cli::fail(records.error());
  index_.replace_all(*std::move(records));
  mark_ = mark;
  return {};
}

cli::ClusterResult<void> PeopleCache::update(cli::Cluster& cluster) {
  for (bool more = true; more;) {
    auto page = cluster.call(people::AskChangedPeople{mark_});
    if (!page) return cli::fail(page.error());
    if (!page->knows_mark) return reload(cluster, page->through);
    for (people::Person& person : page->people) index_.put(std::move(person));
    for (const people::PersonId id : page->removed) index_.remove(id);
    mark_ = page->through;
    more = page->more;
  }
  return {};
}

cli::ClusterResult<people::People> PeopleCache::search(cli::Cluster& cluster, const office::PeopleQuery& query) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  return index_.search(query);
}

cli::ClusterResult<std::vector<people::Person>> PeopleCache::related_to(cli::Cluster& cluster,
                                                                        const office::SalePeople& sale) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  return index_.related_to(sale);
}

cli::ClusterResult<std::vector<people::Person>> PeopleCache::everyone(cli::Cluster& cluster) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  return index_.everyone();
}

}  // namespace gavel::staff
