#include "client/staff/people_cache.hpp"

#include "client/office/people/person_search.hpp"
#include "client/remote/people_queries.hpp"
#include "common/requests/office_queries.hpp"

namespace gavel::staff {
namespace {

/// Without a log of changes, this is cheaper than renewing the copy, because it stops when the page is full.
cli::ClusterResult<people::People> search_page_by_page(cli::Cluster& cluster, const office::PeopleQuery& query) {
  people::People found;
  people::PersonId after = query.after;
  do {
    auto page = cluster.call(people::AskPeople{after});
    if (!page) return page;
    for (people::Person& person : page->people) {
      if ((query.excludes && query.excludes(person)) || !office::matches_search(person, query.words)) continue;
      if (found.people.size() == query.limit) {
        found.next = found.people.back().id;
        return found;
      }
      found.people.push_back(std::move(person));
    }
    after = page->next;
  } while (after != 0);
  return found;
}

}  // namespace

/// The mark is older than the records that are read after it, so the next update misses no change.
cli::ClusterResult<void> PeopleCache::reload(cli::Cluster& cluster, const people::RecordsMark& mark) {
  auto records = cli::all_people(cluster);
  if (!records) return cli::fail(records.error());
  index_.replace_all(*std::move(records));
  mark_ = mark;
  return {};
}

cli::ClusterResult<void> PeopleCache::update(cli::Cluster& cluster) {
  const auto level = cluster.level();
  if (!level) return cli::fail(level.error());
  if (!has(*level, Feature::office_queries)) return reload(cluster, {});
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
  const auto level = cluster.level();
  if (!level) return cli::fail(level.error());
  if (!has(*level, Feature::office_queries)) return search_page_by_page(cluster, query);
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
