#include "client/house/staff/parties.hpp"

#include <algorithm>
#include <utility>

#include "client/house/office/people/person_import.hpp"
#include "client/house/staff/batches.hpp"
#include "client/house/staff/people_cache.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/line_paddles.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/parties.hpp"
#include "common/requests/office_queries.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<void> follow_reassignments(cli::Cluster& cluster, cli::RemoteSale& sale,
                                              const people::Person& person, std::vector<sale::BidderEntry>& bidders) {
  const auto has_ledger = cluster.standing(std::string(ledger::kGroupName));
  if (!has_ledger) return cli::fail(has_ledger.error());
  if (!*has_ledger) return {};
  const auto reassigned = cluster.call(ledger::AskReassignedPaddles{sale.id(), person.account, person.id});
  if (!reassigned) return cli::fail(reassigned.error());
  if (reassigned->holders.empty()) return {};
  const auto archived = sale.parties();
  if (!archived) return cli::fail(archived.error());
  for (const SaleParty& later : reassigned->holders) {
    const auto entry = std::ranges::find(bidders, later.paddle, &sale::BidderEntry::paddle);
    // A sale that was archived below feature level 4 lists no parties.
    const auto holder = std::ranges::find(*archived, later.paddle, &SaleParty::paddle);
    if (entry != bidders.end() && (holder != archived->end() ? later.succeeds(*holder) : later.name == entry->name))
      entry->party = later.key;
  }
  return {};
}

/// An invoice follows its paddle to a new holder, who must not get the money that was paid for another paddle.
cli::ClusterResult<void> check_no_shared_payment(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                 const sale::ConfirmParty& confirm) {
  if (confirm.paddle == 0) return {};
  auto paid = cli::read_statements(cluster, {.sale = sale.id(), .paddle = confirm.paddle});
  if (!paid) return cli::fail(paid.error());
  std::erase_if(*paid, [&confirm](const ledger::Statement& one) {
    const auto person = one.document.party.key.person;
    return person == 0 || person == confirm.person || ledger::paid_of(one) <= 0;
  });
  if (paid->empty()) return {};
  const auto books = cli::read_books(cluster, sale);
  if (!books) return cli::fail(books.error());
  for (const ledger::Statement& one : *paid)
    for (const ledger::Line& line : one.document.lines)
      if (const sale::Paddle other = ledger::paddle_of_line(*books, one.document, line); other != confirm.paddle)
        return cli::fail("party_already_identified"_code, cli::ErrorKind::rejected,
                         "cannot reassign paddle " + std::to_string(confirm.paddle) + ": the payment of invoice " +
                             one.document.number + " also covers paddle " + std::to_string(other) +
                             ". Reverse or refund it first, or change the buyer of each lot instead");
  return {};
}

cli::ClusterResult<office::SalePeople> with_all_accounts(cli::Cluster& cluster, office::SalePeople known) {
  const auto open = cluster.standing("shop/customers");
  if (!open) return cli::fail(open.error());
  if (!*open) return known;
  const auto accounts = cli::all_accounts(cluster);
  if (!accounts) return cli::fail(accounts.error());
  for (const customers::Account& account : *accounts) known.accounts.push_back(account.name);
  return known;
}

/// Only a name that was entered below feature level 4 is compared with the accounts.
bool has_names_without_keys(const office::SalePeople& known) {
  if (!known.parties.empty()) return std::ranges::any_of(known.parties, &SaleParty::unconfirmed);
  return std::ranges::any_of(known.lots, [](const sale::LotEntry& lot) { return !lot.terms.seller.empty(); });
}

}  // namespace

cli::ClusterResult<office::SalePeople> read_people(cli::Cluster& cluster) {
  auto everyone = cli::all_people(cluster);
  if (!everyone) return cli::fail(everyone.error());
  return with_all_accounts(cluster, {.people = *std::move(everyone)});
}

cli::ClusterResult<office::SalePeople> read_for_review(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                       PeopleCache& cache) {
  office::SalePeople known;
  if (const auto read = read_parties(cluster, sale, known); !read) return cli::fail(read.error());
  auto related = cache.related_to(cluster, known);
  if (!related) return cli::fail(related.error());
  known.people = *std::move(related);
  if (!has_names_without_keys(known)) return known;
  return with_all_accounts(cluster, std::move(known));
}

cli::ClusterResult<std::vector<std::string>> accounts_without_role(cli::Cluster& cluster) {
  return cli::read_pages(cluster, customers::AskAccountsWithoutRole{}, &customers::AskAccountsWithoutRole::after,
                         &customers::AccountsWithoutRole::names);
}

cli::ClusterResult<void> read_parties(cli::Cluster& cluster, cli::RemoteSale& sale, office::SalePeople& known) {
  const bool is_archived = sale.listed().archived.has_value();
  auto parties =
      is_archived
          ? cluster.call(ledger::AskRecipients{sale.id()}).map([](auto reply) { return std::move(reply.parties); })
          : sale.parties();
  if (!parties) return cli::fail(parties.error());
  known.parties = *std::move(parties);
  known.lots.clear();
  if (is_archived) return {};
  return sale.catalogue().map([&known](auto lots) { known.lots = std::move(lots); });
}

cli::ClusterResult<std::vector<sale::BidderEntry>> registrations_of(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                                    const people::Person& person) {
  std::vector<sale::BidderEntry> bidders;
  auto read = sale.more_bidders(bidders);
  if (read && sale.listed().archived) read = follow_reassignments(cluster, sale, person, bidders);
  if (!read) return cli::fail(read.error());
  std::erase_if(bidders, [&person](const sale::BidderEntry& one) {
    return one.name.empty() || !office::is_registration_of(person, one);
  });
  return bidders;
}

cli::ClusterResult<void> confirm_party(cli::Cluster& cluster, cli::RemoteSale& sale,
                                       const sale::ConfirmParty& confirm) {
  if (const auto checked = check_no_shared_payment(cluster, sale, confirm); !checked) return cli::fail(checked.error());
  if (sale.listed().archived)
    return cluster
        .call(ledger::ConfirmRecipient{sale.id(), confirm.paddle, confirm.seller, confirm.person, confirm.account})
        .map([](const ledger::Done& /*done*/) {});
  if (const auto done = sale.call(confirm); !done) return cli::fail(done.error());
  // Returns only once the documents have followed.
  return sale.call(sale::PassResults{}).map([](const sale::Done& /*done*/) {});
}

cli::ClusterResult<void> add_missing_sellers(cli::Cluster& cluster, std::vector<office::SellerMatch>& matches) {
  std::map<std::string, std::size_t> position_of;
  std::vector<people::Put> puts;
  std::vector<std::pair<office::SellerMatch*, std::size_t>> missing;
  for (office::SellerMatch& match : matches) {
    if (match.person != 0 || match.is_account || !match.candidates.empty()) continue;
    const auto [entry, is_new] = position_of.try_emplace(sale::folded_seller(match.seller), puts.size());
    if (is_new) puts.push_back({.details = {.name = match.seller}});
    missing.emplace_back(&match, entry->second);
  }
  const auto ids = put_people(cluster, puts);
  if (!ids) return cli::fail(ids.error());
  for (const auto& [match, position] : missing) match->person = ids->at(position);
  return {};
}

cli::ClusterResult<void> link_sellers(cli::Cluster& cluster, cli::RemoteSale& sale,
                                      const std::vector<office::SellerMatch>& matches,
                                      const cli::RemoteSale::Progress& progress) {
  std::vector<sale::ConfirmParty> links;
  for (const office::SellerMatch& match : matches)
    if (match.person != 0) links.push_back({.seller = match.seller, .person = match.person});
  const auto sent = send_each(cluster, sale.listed().group, links, [&](std::size_t i, const sale::Done& /*done*/) {
    if (progress) progress(i + 1, links.size());
  });
  if (!sent) return cli::fail(sent.error());
  return sale.call(sale::PassResults{}).map([](const sale::Done& /*done*/) {});
}

}  // namespace gavel::staff
