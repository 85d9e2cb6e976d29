#include "client/house/staff/invitations.hpp"

#include <algorithm>
#include <set>

#include "client/house/staff/buyers.hpp"
#include "client/house/staff/drafts.hpp"
#include "client/house/staff/known_consignors.hpp"
#include "common/requests/people.hpp"
#include "common/text/house/person_details.hpp"

namespace gavel::staff {
namespace {

using people::InviteeStatus;

/// Sends the request for these guests in pages, and records each one's status.
template <class Request>
cli::ClusterResult<void> update_guests(cli::Cluster& cluster, Request request,
                                       const std::vector<ListedGuest*>& guests) {
  for (std::size_t first = 0; first < guests.size(); first += people::kPage) {
    const std::size_t end = std::min(guests.size(), first + people::kPage);
    request.people.clear();
    for (std::size_t i = first; i < end; ++i) request.people.push_back(guests[i]->person);
    const auto reply = cluster.call(request);
    if (!reply) return cli::fail(reply.error());
    for (std::size_t i = first; i < end; ++i) {
      guests[i]->status = reply->people.at(i - first).status;
      guests[i]->notice = reply->people.at(i - first).notice;
    }
  }
  return {};
}

/// The guests who were skipped for a shared address, unless an account with that verified address also has a paddle.
/// Each of them may be that account's owner under another name.
cli::ClusterResult<std::vector<ListedGuest*>> possible_account_owners(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                                      std::vector<ListedGuest*> guests) {
  std::erase_if(guests, [](const ListedGuest* guest) { return guest->status != InviteeStatus::shared_address; });
  if (guests.empty()) return guests;
  const auto buyers = list_buyers(cluster, remote);
  if (!buyers) return cli::fail(buyers.error());
  std::set<std::string> registered;
  for (const Buyer& buyer : *buyers)
    if (buyer.person.email_verified) registered.insert(people::email_key(buyer.person.details.email));
  std::erase_if(guests, [&](const ListedGuest* guest) { return registered.contains(people::email_key(guest->email)); });
  return guests;
}

cli::ClusterResult<void> check_open_to_guests(cli::Cluster& cluster, const cli::RemoteSale& remote) {
  if (remote.listed().archived)
    return cli::fail("sale_archived"_code, cli::ErrorKind::rejected, "cannot invite guests: the sale is archived");
  const auto hidden = is_draft_sale(cluster, remote.id());
  if (!hidden) return cli::fail(hidden.error());
  if (!*hidden) return {};
  return cli::fail("sale_not_published"_code, cli::ErrorKind::rejected,
                   "cannot invite guests to a draft, because they cannot see it. Publish the sale first");
}

}  // namespace

cli::ClusterResult<std::vector<ListedGuest>> invite_guests(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                           const GuestSelection& selection, const Progress& progress) {
  auto step = selection.dry_run ? cli::ClusterResult<void>() : check_open_to_guests(cluster, remote);
  if (!step) return cli::fail(step.error());
  const auto buyers =
      selection.paddles.empty() ? list_buyers(cluster, remote) : find_buyers(cluster, remote, selection.paddles);
  if (!buyers) return cli::fail(buyers.error());
  std::vector<const people::Person*> records;
  records.reserve(buyers->size());
  for (const Buyer& buyer : *buyers) records.push_back(&buyer.person);
  const auto consignors = consignors_among(cluster, records);
  if (!consignors) return cli::fail(consignors.error());

  std::vector<ListedGuest> guests;
  guests.reserve(buyers->size());
  std::vector<ListedGuest*> candidates;
  std::vector<ListedGuest*> with_login;
  for (const Buyer& buyer : *buyers) {
    const people::Person& person = buyer.person;
    ListedGuest& guest =
        guests.emplace_back(ListedGuest{buyer.entry.paddle, person.id, buyer.name(), person.details.email});
    if (!person.account.empty() || buyer.entry.party.kind == PartyKind::account) {
      guest.status = InviteeStatus::has_login;
      guest.notice = buyer.entry.blocked ? InviteeStatus::blocked : InviteeStatus::no_address;
      if (!buyer.entry.blocked && !person.account.empty() && person.state == people::State::active) {
        guest.unverified = !guest.email.empty() && !person.email_verified;
        with_login.push_back(&guest);
      }
    } else if (buyer.entry.blocked) {
      guest.status = InviteeStatus::blocked;
    } else if (!guest.email.empty()) {
      if (consignors->contains(person.id))
        guest.status = InviteeStatus::consignor;
      else
        candidates.push_back(&guest);
    }
    if (progress) progress(guests.size(), buyers->size());
  }
  const auto update = [&](const people::InviteGuests& invite, const std::vector<ListedGuest*>& chosen) {
    if (!selection.dry_run) return update_guests(cluster, invite, chosen);
    return update_guests(cluster, people::AskInvitees{.sale = invite.sale, .returning = invite.returning}, chosen);
  };
  step = update({.sale = remote.id(), .again = selection.again}, candidates);
  if (!step) return cli::fail(step.error());

  const auto owners = possible_account_owners(cluster, remote, candidates);
  if (!owners) return cli::fail(owners.error());
  step = update({.sale = remote.id(), .again = selection.again, .returning = true}, *owners);
  // A reminder to all guests is only for those who have not accepted yet.
  const bool repeats_notices = selection.again && !selection.paddles.empty();
  if (step) step = update({.sale = remote.id(), .again = repeats_notices, .returning = true}, with_login);
  if (!step) return cli::fail(step.error());
  return guests;
}

}  // namespace gavel::staff
