#include "client/staff/registrar.hpp"

#include <algorithm>

#include "client/remote/account_queries.hpp"
#include "client/remote/people_queries.hpp"

namespace gavel::staff {

using cli::ErrorKind;
using cli::fail;

ClusterResult<Registrar> Registrar::open(cli::Cluster& cluster, cli::RemoteSale& sale) {
  Registrar registrar(cluster, sale);
  const auto level = cluster.level();
  if (!level) return fail(level.error());
  if (!has(*level, Feature::cluster_rules)) {
    const auto rules = cluster.house_rules();
    if (!rules) return fail(rules.error());
    registrar.rules_ = *rules;
  }
  if (const auto read = sale.more_bidders(registrar.bidders_); !read) return fail(read.error());
  return registrar;
}

ClusterResult<void> Registrar::check_free(sale::Paddle paddle) const {
  if (paddle == 0 || paddle > bidders_.size() || bidders_[paddle - 1].name.empty()) return {};
  return fail(ErrorKind::rejected, "paddle " + std::to_string(paddle) + " is taken; choose another number");
}

/// Only a cluster without Feature::cluster_rules needs this. A clerk cannot list accounts, so there the account's own
/// limit applies from its first bid on.
Money Registrar::account_limit(const std::string& account) {
  if (!rules_ || !rules_->accounts_required) return {};
  const directory::HouseRules& rules = *rules_;
  if (account.empty()) return rules.limit;
  if (!accounts_) accounts_ = cli::all_accounts(*cluster_).value_or(std::vector<customers::Account>());
  const auto found = std::ranges::find(*accounts_, account, &customers::Account::name);
  return found == accounts_->end() ? rules.limit : shop::in_effect(found->profile, rules).limit;
}

ClusterResult<sale::BidderEntry> Registrar::add(const people::Person& person, sale::Paddle paddle,
                                                std::optional<sale::Amount> limit,
                                                const std::optional<sale::SeenPaddle>& seen) {
  if (person.state != people::State::active)
    return fail(ErrorKind::rejected, "cannot register person " + std::to_string(person.id) + ": the record is " +
                                         (person.state == people::State::deleted ? "deleted" : "being deleted"));
  sale::Register registration{person.account.empty() ? people::name_for(person.id) : person.account, limit};
  // A paddle with the same typed name may be someone else's.
  if (const auto namesake = std::ranges::find(bidders_, registration.bidder, &sale::BidderEntry::name);
      namesake != bidders_.end() && namesake->party.kind == PartyKind::name)
    registration.bidder = people::name_for(person.id);
  registration.cover = account_limit(person.account);
  registration.paddle = paddle;
  registration.person = person.id;
  registration.seen = seen;
  // Below level 4 a sale knows no merges. A paddle under a merged ID first passes to the person, under its old name.
  const sale::BidderEntry* entry = office::registration_of(person, bidders_);
  if (entry != nullptr && !entry->party.is_set() && entry->person != 0 && entry->person != person.id) {
    const auto passed =
        sale_->call(sale::Register{.bidder = entry->name, .cover = registration.cover, .person = person.id});
    if (!passed) return fail(passed.error());
  }
  const auto done = sale_->call(registration);
  if (!done) return fail(done.error());
  return sale::BidderEntry{done->paddle, registration.bidder, 0, {}, person.id};
}

/// Chosen paddles come first, so that none of them is assigned to another line.
ClusterResult<void> Registrar::add_all(std::vector<office::PersonLine> lines, const Progress& progress) {
  std::erase_if(lines, [](const office::PersonLine& line) { return line.finding == office::Finding::same; });
  std::stable_partition(lines.begin(), lines.end(), [](const office::PersonLine& line) { return line.paddle != 0; });
  std::vector<people::PersonRef> refs;
  for (const office::PersonLine& line : lines) refs.push_back({line.put.id});
  const auto found = cli::find_people(*cluster_, refs);
  if (!found) return fail(found.error());
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (const auto added = add(found->at(i), lines[i].paddle); !added) return fail(added.error());
    if (progress) progress(i + 1, lines.size());
  }
  return {};
}

}  // namespace gavel::staff
