#include "client/remote/people_calls.hpp"

#include <algorithm>
#include <iterator>

#include "client/remote/expected_answer.hpp"
#include "common/text/text.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::cli {
namespace {

ClusterError upgrade_for_people() {
  return {ErrorKind::rejected, "people's records need feature level 3. Upgrade every node of the cluster"};
}

template <class Wanted, class Family>
ClusterResult<Wanted> expect_of_people(const client::Outcome& outcome) {
  const wire::Decoded<Family> response(outcome.body);
  const auto* refused = response ? response.template get_if<people::Refused>() : nullptr;
  if (refused == nullptr) return expect<Wanted, Family>(outcome);
  const ErrorKind kind = refused->refusal == people::Refusal::bad_field        ? ErrorKind::misused
                         : refused->refusal == people::Refusal::unknown_person ? ErrorKind::not_found
                                                                               : ErrorKind::rejected;
  return fail(kind, harmless(refused->message));
}

}  // namespace

ClusterResult<GroupId> PeopleCalls::group() {
  const auto open = cluster_.open_standing(std::string(people::kGroupName));
  if (open) return open->group;
  const ErrorKind kind = open.error().kind;
  const bool is_refusal = kind == ErrorKind::rejected || kind == ErrorKind::not_found || kind == ErrorKind::misused;
  return fail(is_refusal ? upgrade_for_people() : open.error());
}

ClusterResult<people::Saved> PeopleCalls::tell(wire::MessageRef<people::Command> command) {
  const auto id = group();
  if (!id) return fail(id.error());
  return expect_of_people<people::Saved, people::Reply>(cluster_.connection().command(*id, wire::encode_as(command)));
}

ClusterResult<people::People> PeopleCalls::ask(GroupId group, wire::MessageRef<people::Question> question) {
  return expect_of_people<people::People, people::Answer>(
      cluster_.connection().query(group, wire::encode_as(question)));
}

ClusterResult<std::vector<people::Person>> PeopleCalls::all() {
  const auto open = cluster_.standing(std::string(people::kGroupName));
  if (!open) return fail(open.error());
  std::vector<people::Person> everyone;
  if (!*open) return everyone;
  people::PersonId after = 0;
  do {
    auto page = ask((*open)->group, people::AskPeople{after});
    if (!page) return fail(page.error());
    std::ranges::move(page->people, std::back_inserter(everyone));
    after = page->next;
  } while (after != 0);
  return everyone;
}

ClusterResult<std::vector<people::Person>> PeopleCalls::listed(const std::vector<people::PersonRef>& refs) {
  const auto open = cluster_.standing(std::string(people::kGroupName));
  if (!open) return fail(open.error());
  if (!*open) return std::vector<people::Person>(refs.size());
  std::vector<people::Person> found;
  for (auto first = refs.begin(); first != refs.end();) {
    const auto last = first + std::min<std::ptrdiff_t>(people::kPage, refs.end() - first);
    auto page = ask((*open)->group, people::AskListedPeople{{first, last}});
    if (!page) return fail(page.error());
    std::ranges::move(page->people, std::back_inserter(found));
    first = last;
  }
  found.resize(refs.size());
  return found;
}

ClusterResult<people::Person> PeopleCalls::find(const people::PersonRef& ref) {
  auto found = listed({ref});
  if (!found) return fail(found.error());
  if (found->front().id != 0) return std::move(found->front());
  return fail(ErrorKind::not_found, (ref.id != 0 ? "there is no person " + std::to_string(ref.id)
                                                 : "no person has the account " + gavel::quoted(ref.name)) +
                                        ". To search, run: gavel person list TEXT");
}

ClusterResult<people::Person> PeopleCalls::own(bool with_notes) {
  const auto id = group();
  if (!id) return fail(id.error());
  auto found = ask(*id, people::AskOwnPerson{{}, with_notes});
  if (!found) return fail(found.error());
  found->people.resize(1);
  return std::move(found->people.front());
}

ClusterResult<customers::RegistrationRules> PeopleCalls::rules(const customers::SetRegistrationRules& change) {
  const bool changes = change.email_required || change.address_required;
  if (changes)
    if (const auto id = group(); !id) return fail(id.error());
  const auto people_group = cluster_.standing(std::string(people::kGroupName));
  if (!people_group) return fail(people_group.error());
  if (!*people_group && !changes) return customers::RegistrationRules{};
  const auto accounts = cluster_.open_standing("shop/customers");
  if (!accounts) return fail(accounts.error());
  Connection& connection = cluster_.connection();
  if (changes)
    return expect<customers::RegistrationRules, customers::Reply>(
        connection.command(accounts->group, wire::encode_as<customers::Command>(change)));
  return expect<customers::RegistrationRules, customers::Answer>(
      connection.query(accounts->group, wire::encode_as<customers::Question>(customers::AskRegistrationRules{})));
}

}  // namespace gavel::cli
