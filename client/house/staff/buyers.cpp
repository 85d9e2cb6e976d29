#include "client/house/staff/buyers.hpp"

#include <set>

#include "client/remote/house/people_queries.hpp"
#include "common/wire/ledger/person_ref.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<Buyer>> with_records(cli::Cluster& cluster,
                                                    const std::vector<sale::BidderEntry>& entries) {
  std::vector<Buyer> buyers;
  std::vector<people::PersonRef> refs;
  for (const sale::BidderEntry& entry : entries) {
    if (entry.name.empty()) continue;
    buyers.push_back({entry});
    refs.push_back(ledger::person_ref({.person = entry.person, .account = entry.name, .key = entry.party}));
  }
  const auto open = cluster.standing(std::string(people::kGroupName));
  if (!open) return cli::fail(open.error());
  if (!*open || refs.empty()) return buyers;
  auto found = cli::find_people(cluster, refs);
  if (!found) return cli::fail(found.error());
  for (std::size_t i = 0; i < buyers.size(); ++i) buyers[i].person = std::move(found->at(i));
  return buyers;
}

const std::string& Buyer::name() const {
  static const std::string kDeleted = "(deleted person)";
  if (person.state == people::State::deleted) return kDeleted;
  const people::Details& details = person.details;
  if (!details.name.empty()) return details.name;
  if (!details.company.empty()) return details.company;
  return entry.name.starts_with("bidder-") && !details.email.empty() ? details.email : entry.name;
}

cli::ClusterResult<std::vector<Buyer>> list_buyers(cli::Cluster& cluster, cli::RemoteSale& sale) {
  std::vector<sale::BidderEntry> entries;
  if (const auto read = sale.more_bidders(entries); !read) return cli::fail(read.error());
  return with_records(cluster, entries);
}

cli::ClusterResult<std::vector<Buyer>> find_buyers(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                   const std::vector<sale::Paddle>& paddles) {
  std::vector<sale::BidderEntry> entries;
  if (const auto read = sale.more_bidders(entries); !read) return cli::fail(read.error());
  std::set<sale::Paddle> missing(paddles.begin(), paddles.end());
  std::erase_if(entries,
                [&](const sale::BidderEntry& one) { return one.name.empty() || missing.erase(one.paddle) == 0; });
  if (missing.empty()) return with_records(cluster, entries);
  std::string numbers;
  for (const sale::Paddle paddle : missing) numbers.append(numbers.empty() ? "" : ", ").append(std::to_string(paddle));
  return cli::fail("unknown_paddle"_code, cli::ErrorKind::not_found,
                   "these paddles are not registered: " + numbers + ". Check the numbers and try again");
}

cli::ClusterResult<Buyer> find_buyer(cli::Cluster& cluster, cli::RemoteSale& sale, sale::Paddle paddle) {
  const auto page = sale.call(sale::AskBidders{paddle});
  if (!page) return cli::fail(page.error());
  if (page->bidders.empty() || page->bidders.front().paddle != paddle || page->bidders.front().name.empty())
    return cli::fail("unknown_paddle"_code, cli::ErrorKind::not_found,
                     "paddle " + std::to_string(paddle) + " is not registered; check the number");
  return with_records(cluster, {page->bidders.front()}).map([](const std::vector<Buyer>& one) { return one.front(); });
}

}  // namespace gavel::staff
