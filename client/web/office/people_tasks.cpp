// Tasks that find people and their lots, so that the back office loads only what it shows.
#include <algorithm>
#include <set>

#include "client/house/office/people/person_search.hpp"
#include "client/house/staff/parties.hpp"
#include "client/house/staff/person_lots.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kMostNamesToFind = 1'000;

struct PeopleSearch {
  std::string q = {};
  people::PersonId after = 0;
  std::uint32_t limit = 100;
  std::string not_in_sale = {};
  GAVEL_FIELDS(q, after, limit, not_in_sale);
  static constexpr FieldNote kNotes[]{{"not_in_sale", "Leave out the people who have a paddle in this sale"}};
};

struct PaddleHolders {
  std::set<people::PersonId> ids = {};
  std::set<std::string> accounts = {};

  bool contains(const people::Person& person) const {
    return ids.contains(person.id) || accounts.contains(person.account) ||
           std::ranges::any_of(person.merged_ids, [this](people::PersonId id) { return ids.contains(id); });
  }
};

PaddleHolders paddle_holders_in(cli::Cluster& cluster, const std::string& sale_id) {
  std::vector<sale::BidderEntry> bidders;
  must(must(cli::RemoteSale::open(cluster, sale_id)).more_bidders(bidders));
  PaddleHolders holders;
  for (const sale::BidderEntry& bidder : bidders) {
    const people::PersonRef holder = office::holder_of_paddle(bidder);
    if (holder.id != 0) holders.ids.insert(holder.id);
    if (!holder.name.empty()) holders.accounts.insert(holder.name);
  }
  return holders;
}

people::People search_people(TaskCall& call, const PeopleSearch& search) {
  if (search.limit == 0 || search.limit > people::kPage)
    throw TaskFailure(cli::ErrorKind::misused,
                      "invalid limit: expected a number from 1 to " + std::to_string(people::kPage));
  const auto excluded =
      search.not_in_sale.empty() ? PaddleHolders() : paddle_holders_in(call.cluster, search.not_in_sale);
  const auto has_paddle = [&excluded](const people::Person& person) { return excluded.contains(person); };
  return must(call.records.search(
      call.cluster, {.words = search.q, .after = search.after, .limit = search.limit, .excludes = has_paddle}));
}

struct NamesWithoutRole {
  std::vector<std::string> names = {};
  GAVEL_FIELDS(names);
};

NamesWithoutRole list_accounts_without_role(TaskCall& call, const NoFields& /*none*/) {
  return {must(staff::accounts_without_role(call.cluster))};
}

struct PeopleLookup {
  std::vector<std::string> names = {};
  GAVEL_FIELDS(names);
  static constexpr FieldNote kNotes[]{{"names", "Up to 1000 account names, or IDs in the form person:12"}};
};

people::People look_up_people(TaskCall& call, const PeopleLookup& lookup) {
  if (lookup.names.size() > kMostNamesToFind)
    throw TaskFailure(cli::ErrorKind::misused,
                      "too many names: send at most " + std::to_string(kMostNamesToFind) + " in one request");
  std::vector<people::PersonRef> refs;
  refs.reserve(lookup.names.size());
  for (const std::string& name : lookup.names) refs.push_back({.name = name});
  people::People found{must(cli::find_people(call.cluster, refs))};
  std::erase_if(found.people,
                [](const people::Person& one) { return one.id == 0 || one.state == people::State::deleted; });
  return found;
}

staff::PersonLots lots_of_person(TaskCall& call, const staff::PersonLotsQuery& query) {
  const people::PersonId id = number_in(call.named.at("person")).value_or(0);
  if (id == 0) throw TaskFailure(cli::ErrorKind::misused, "invalid person: expected a person's ID");
  return must(staff::person_lots(call.cluster, must(cli::find_person(call.cluster, {id})), query));
}

}  // namespace

void add_people_tasks(Routes& routes) {
  routes.push_back(task<search_people>("GET", "/api/people/search", Access::clerk,
                                       "List a page of the people whose records contain every word of `q`"));
  routes.push_back(
      task<list_accounts_without_role>("GET", "/api/people/accounts-without-role", Access::clerk,
                                       "List the accounts that have no role, and so may wait for approval"));
  routes.push_back(task<look_up_people>("POST", "/api/people/lookup", Access::clerk,
                                        "Get the records of several people; unknown names are left out"));
  routes.push_back(
      task<lots_of_person>("GET", "/api/people/{person}/lots", Access::admin,
                           "List the lots that a person has bid on or consigned; later pages have the archived sales"));
}

}  // namespace gavel::web
