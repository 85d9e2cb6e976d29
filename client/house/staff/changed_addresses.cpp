#include "client/house/staff/changed_addresses.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "client/house/office/people/person_json.hpp"
#include "client/house/staff/bank_accounts.hpp"
#include "client/house/staff/batches.hpp"
#include "client/house/staff/drafts.hpp"
#include "client/house/staff/invitations.hpp"
#include "client/house/staff/known_consignors.hpp"
#include "client/house/staff/parties.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/text/generated_names.hpp"
#include "common/text/house/person_details.hpp"

namespace gavel::staff {
namespace {

/// The cluster refuses a change that is invalid or outdated, so such a change must unlink no account.
bool replaces_login_address(const people::Person& person, const people::Put& change) {
  return person.id == change.id && (change.revision == 0 || change.revision == person.revision) &&
         person.email_verified && is_generated_name(person.account) &&
         people::email_key(person.details.email) != people::email_key(change.details.email) &&
         !people::check(change.details) && !people::check(change.staff);
}

cli::ClusterResult<void> identify_account_holders(cli::Cluster& cluster, std::vector<ChangedAddress>& found) {
  const auto accounts = cli::all_accounts(cluster);
  if (!accounts) return cli::fail(accounts.error());
  std::map<std::string, shop::Profile> profiles;
  for (const customers::Account& account : *accounts) profiles[account.name] = account.profile;
  std::vector<const people::Person*> records;
  std::set<people::PersonId> ids;
  for (const ChangedAddress& one : found) {
    records.push_back(&one.person);
    ids.insert(one.person.id);
  }
  const auto consignors = consignors_among(cluster, records);
  if (!consignors) return cli::fail(consignors.error());
  const auto bank_accounts = read_bank_accounts(cluster, ids);
  if (!bank_accounts) return cli::fail(bank_accounts.error());
  for (ChangedAddress& one : found) {
    const shop::Profile& profile = profiles[one.person.account];
    if (profile.role == shop::AccountRole::house || profile.clerk)
      one.holder = AccountHolder::staff;
    else if (profile.role == shop::AccountRole::seller || consignors->contains(one.person.id) ||
             bank_accounts->at(one.person.id).bank_account != people::BankAccount{})
      one.holder = AccountHolder::consignor;
  }
  return {};
}

/// Returns 0 if the person cannot be invited to this sale.
cli::ClusterResult<sale::Paddle> paddle_to_invite(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                  const people::Person& person) {
  const auto registrations = registrations_of(cluster, remote, person);
  if (!registrations) return cli::fail(registrations.error());
  if (registrations->empty()) return sale::Paddle{0};
  const auto is_draft = is_draft_sale(cluster, remote.id());
  if (!is_draft) return cli::fail(is_draft.error());
  return *is_draft ? sale::Paddle{0} : registrations->front().paddle;
}

}  // namespace

std::string_view name_of_holder(AccountHolder holder) {
  if (holder == AccountHolder::guest) return "guest";
  return holder == AccountHolder::staff ? "staff" : "consignor";
}

cli::ClusterResult<std::vector<ChangedAddress>> find_changed_addresses(cli::Cluster& cluster,
                                                                       const std::vector<people::Put>& changes,
                                                                       bool will_unlink) {
  std::vector<ChangedAddress> found;
  if (changes.empty()) return found;
  std::vector<people::PersonRef> refs;
  refs.reserve(changes.size());
  for (const people::Put& change : changes) refs.push_back({.id = change.id});
  const auto stored = cli::find_people(cluster, refs);
  if (!stored) return cli::fail(stored.error());
  for (std::size_t i = 0; i < changes.size(); ++i)
    if (replaces_login_address(stored->at(i), changes[i]))
      found.push_back({.person = stored->at(i), .has_new_address = !changes[i].details.email.empty()});
  if (found.empty()) return found;
  const auto identified = identify_account_holders(cluster, found);
  if (!identified && (will_unlink || identified.error().code == "needs_upgrade"_code))
    return cli::fail(identified.error());
  return found;
}

cli::ClusterResult<std::vector<ChangedAddress>> plan_changed_addresses(cli::Cluster& cluster, office::PeoplePlan& plan,
                                                                       bool will_unlink) {
  std::vector<people::Put> changes;
  for (const office::PersonLine& line : plan.lines)
    if (line.finding == office::Finding::changed &&
        std::ranges::count(line.changes, "email", &office::FieldChange::field) > 0)
      changes.push_back(line.put);
  auto found = find_changed_addresses(cluster, changes, will_unlink);
  if (!found || !will_unlink) return found;
  std::map<people::PersonId, std::string> guests;
  for (const ChangedAddress& one : *found)
    if (one.holder == AccountHolder::guest) guests[one.person.id] = one.person.account;
  for (office::PersonLine& line : plan.lines)
    if (const auto guest = guests.find(line.put.id); guest != guests.end()) line.unlinks = guest->second;
  return found;
}

void accept_old_access(cli::Cluster& cluster) {
  cluster.answers().despite.emplace_back(("old_address_keeps_access"_code).name);
}

Phrase describe_old_access(const ChangedAddress& changed) {
  const people::Person& person = changed.person;
  Phrase words = phrase("the old address {0} keeps its access to person {1} ({2})", person.details.email, person.id,
                        office::display_name(person));
  if (changed.holder == AccountHolder::staff)
    words.append(phrase("because staff stay linked"), ", ");
  else if (changed.holder != AccountHolder::guest)
    words.append(phrase("because consignors stay linked"), ", ");
  return words;
}

Phrase describe_kept_login(const ChangedAddress& changed) {
  Phrase words = phrase(
      "while person {0} stays linked, {1} logs in or gets a login link. They must log in with the user name {2} and "
      "their password",
      changed.person.id, changed.has_new_address ? phrase("neither address") : phrase("no address"),
      changed.person.account);
  if (changed.has_new_address) words.append(phrase("and then verify the new address"), ", ");
  if (changed.holder == AccountHolder::guest)
    words.append(phrase("If they have no password, unlink the account"), ". ");
  return words;
}

cli::ClusterResult<void> unlink_and_save(cli::Cluster& cluster, const std::vector<UnlinkingChange>& changes) {
  people::LinkAccounts links;
  std::vector<people::Put> puts;
  for (const auto& [account, change] : changes) {
    links.rows.push_back({.id = change.id, .seen = account});
    puts.push_back(change);
    if (change.revision != 0) ++puts.back().revision;  // The unlinking changes the record once.
  }
  for (std::size_t done = 0; done < puts.size();) {
    const auto unlinked = send_batch(cluster, links, done);
    if (!unlinked) return cli::fail(unlinked.error());
    if (auto saved = put_people(cluster, std::span(puts).subspan(done, *unlinked)); !saved) {
      const std::string what =
          *unlinked == 1 ? "the account of person " + std::to_string(puts[done].id) +
                               ", but the record may still have the old address. Correct it"
                         : "the accounts of " + std::to_string(*unlinked) +
                               " people, but their records may still have the old addresses. Import the file again";
      saved.error().message = "unlinked " + what + " before you invite them: " + saved.error().message;
      return cli::fail(saved.error());
    }
    done += *unlinked;
  }
  return {};
}

cli::ClusterResult<std::string> invite_to_latest_sale(cli::Cluster& cluster, people::PersonId id) {
  const auto person = cli::find_person(cluster, {.id = id});
  if (!person) return cli::fail(person.error());
  auto sales = cluster.current_sales();
  if (!sales) return cli::fail(sales.error());
  std::ranges::sort(*sales, std::greater(), &directory::Sale::added);
  for (const directory::Sale& listed : *sales) {
    if (listed.archived) continue;
    cli::RemoteSale remote(cluster, listed);
    const auto paddle = paddle_to_invite(cluster, remote, *person);
    if (!paddle) return cli::fail(paddle.error());
    if (*paddle == 0) continue;
    // If this sale skips the guest, for example after a block, an older sale must not invite them instead.
    const auto guests = invite_guests(cluster, remote, {.paddles = {*paddle}});
    if (!guests) return cli::fail(guests.error());
    const people::InviteeStatus status = guests->at(0).status;
    const bool is_invited = status == people::InviteeStatus::invited || status == people::InviteeStatus::pending;
    return is_invited ? listed.id : std::string();
  }
  return std::string();
}

}  // namespace gavel::staff
