#include "client/remote/house/people_queries.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "client/remote/pages.hpp"
#include "client/remote/slices.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {

ClusterResult<std::vector<people::Person>> all_people(Cluster& cluster) {
  return read_pages(cluster, people::AskPeople{}, &people::AskPeople::after, &people::People::people);
}

ClusterResult<std::vector<people::Person>> find_people(Cluster& cluster, const std::vector<people::PersonRef>& refs) {
  // A sale's books name a person once for each of their lots.
  std::map<std::pair<people::PersonId, std::string>, std::size_t> positions;
  std::vector<people::PersonRef> distinct;
  for (const people::PersonRef& ref : refs)
    if (positions.try_emplace({ref.id, ref.name}, distinct.size()).second) distinct.push_back(ref);
  std::vector<people::Person> records;
  for (const auto& some : slices_of(distinct, people::kPage)) {
    auto page = cluster.call(people::AskListedPeople{some});
    if (!page) return fail(page.error());
    page->people.resize(some.size());
    std::ranges::move(page->people, std::back_inserter(records));
  }
  std::vector<people::Person> found;
  found.reserve(refs.size());
  for (const people::PersonRef& ref : refs) found.push_back(records[positions.at({ref.id, ref.name})]);
  return found;
}

ClusterResult<people::Person> find_person(Cluster& cluster, const people::PersonRef& ref) {
  auto found = find_people(cluster, {ref});
  if (!found) return fail(found.error());
  if (found->front().id != 0) return std::move(found->front());
  return fail(ErrorKind::not_found, (ref.id != 0 ? "there is no person " + std::to_string(ref.id)
                                                 : "no person has the account " + gavel::quoted(ref.name)) +
                                        ". To search, run: gavel person list TEXT");
}

ClusterResult<people::Person> own_person(Cluster& cluster, bool with_notes) {
  if (const auto open = open_people(cluster); !open) return fail(open.error());
  auto found = cluster.call(people::AskOwnPerson{{}, with_notes});
  if (!found) return fail(found.error());
  found->people.resize(1);
  return std::move(found->people.front());
}

ClusterResult<void> open_people(Cluster& cluster) {
  const auto open = cluster.open_standing(std::string(people::kGroupName));
  if (!open) return fail(open.error());
  return {};
}

ClusterResult<std::optional<GroupId>> find_mail_queue(Cluster& cluster) {
  const auto standing = cluster.standing_near();
  if (!standing) return fail(standing.error());
  for (const directory::StandingGroup& one : *standing)
    if (one.service == ServiceKind::people) return one.group;
  return std::nullopt;
}

ClusterResult<mail::MailJobs> read_mail_jobs(Cluster& cluster, bool only_failed, std::size_t limit) {
  mail::MailJobs all{.more = true};
  while (all.more && all.jobs.size() < limit) {
    auto page = cluster.call(mail::AskMailJobs{all.jobs.empty() ? 0 : all.jobs.back().job.id, only_failed});
    if (!page) return page;
    for (mail::ListedJob& job : page->jobs) all.jobs.push_back(std::move(job));
    all.more = page->more;
  }
  all.more = all.more || all.jobs.size() > limit;
  if (all.jobs.size() > limit) all.jobs.resize(limit);
  return all;
}

}  // namespace gavel::cli
