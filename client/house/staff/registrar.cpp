#include "client/house/staff/registrar.hpp"

#include <algorithm>

#include "client/house/staff/batches.hpp"
#include "client/remote/house/people_queries.hpp"

namespace gavel::staff {

using cli::ErrorKind;
using cli::fail;

ClusterResult<Registrar> Registrar::open(cli::Cluster& cluster, cli::RemoteSale& sale) {
  Registrar registrar(cluster, sale);
  if (const auto read = sale.more_bidders(registrar.bidders_); !read) return fail(read.error());
  return registrar;
}

ClusterResult<void> Registrar::check_free(sale::Paddle paddle) const {
  if (paddle == 0 || paddle > bidders_.size() || bidders_[paddle - 1].name.empty()) return {};
  return fail(ErrorKind::rejected, "paddle " + std::to_string(paddle) + " is taken; choose another number");
}

ClusterResult<sale::Register> Registrar::registration_for(const people::Person& person, sale::Paddle paddle) const {
  if (person.state != people::State::active)
    return fail(ErrorKind::rejected, "cannot register person " + std::to_string(person.id) + ": the record is " +
                                         (person.state == people::State::deleted ? "deleted" : "being deleted"));
  sale::Register registration{person.account.empty() ? people::name_for(person.id) : person.account};
  // A paddle with the same typed name may be someone else's.
  if (const auto namesake = std::ranges::find(bidders_, registration.bidder, &sale::BidderEntry::name);
      namesake != bidders_.end() && namesake->party.kind == PartyKind::name)
    registration.bidder = people::name_for(person.id);
  registration.paddle = paddle;
  registration.person = person.id;
  return registration;
}

ClusterResult<sale::BidderEntry> Registrar::add(const people::Person& person, sale::Paddle paddle,
                                                std::optional<sale::Amount> limit,
                                                const std::optional<sale::SeenPaddle>& seen) {
  auto registration = registration_for(person, paddle);
  if (!registration) return fail(registration.error());
  // After a merge, a person has several paddles, and the sale would change the first one that it finds for them.
  const auto is_their_other = [&](const sale::BidderEntry& one) {
    return one.name != seen->name && (one.name == registration->bidder || one.person == person.id);
  };
  if (seen && seen->paddle != 0 && std::ranges::any_of(bidders_, is_their_other))
    *registration = {.bidder = seen->name, .paddle = paddle};
  registration->limit = limit;
  registration->seen = seen;
  const auto done = sale_->call(*registration);
  if (!done) return fail(done.error());
  return sale::BidderEntry{done->paddle, registration->bidder, 0, {}, person.id};
}

/// Chosen paddles come first, so that none of them is assigned to another line.
ClusterResult<void> Registrar::add_all(std::vector<office::PersonLine> lines, const Progress& progress) {
  std::erase_if(lines, [](const office::PersonLine& line) { return line.finding == office::Finding::same; });
  std::stable_partition(lines.begin(), lines.end(), [](const office::PersonLine& line) { return line.paddle != 0; });
  std::vector<people::PersonRef> refs;
  for (const office::PersonLine& line : lines) refs.push_back({line.put.id});
  const auto found = cli::find_people(*cluster_, refs);
  if (!found) return fail(found.error());
  sale::RegisterBidders all;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    auto registration = registration_for(found->at(i), lines[i].paddle);
    if (!registration) {
      const auto earlier = send_in_batches(*sale_, all, progress);
      return fail(earlier ? registration.error() : earlier.error());
    }
    all.rows.push_back(*std::move(registration));
  }
  return send_in_batches(*sale_, all, progress);
}

}  // namespace gavel::staff
