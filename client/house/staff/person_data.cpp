#include "client/house/staff/person_data.hpp"

#include <set>

#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/office/books/sale_row.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/house/staff/parties.hpp"
#include "client/remote/house/archive_cards.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/requests/payouts.hpp"
#include "common/requests/people.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::Row;
using office::SaleRow;

/// The names under which the sale knows the person. Only staff can list its bidders.
ClusterResult<std::vector<std::string>> names_in_sale(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                      const people::Person& person, bool own) {
  if (own) return std::vector{person.account};
  const auto bidders = registrations_of(cluster, remote, person);
  if (!bidders) return cli::fail(bidders.error());
  std::vector<std::string> names;
  for (const sale::BidderEntry& entry : *bidders) names.push_back(entry.name);
  return names;
}

ClusterResult<void> add_paddles_of(cli::Cluster& cluster, cli::RemoteSale& remote, const people::Person& person,
                                   bool own, Row& sales) {
  const auto view = remote.call(sale::AskSale{});
  if (!view) return cli::fail(view.error());
  const auto names = names_in_sale(cluster, remote, person, own);
  if (!names) return cli::fail(names.error());
  std::set<sale::Paddle> paddles{0};
  for (const std::string& name : *names) {
    const auto mine = remote.mine(name);
    if (!mine) return cli::fail(mine.error());
    if (!paddles.insert(mine->paddle).second) continue;
    Row entry = SaleRow(view->terms.limit.currency)
                    .text("sale", remote.id())
                    .number("paddle", mine->paddle)
                    .money_if_any("limit", mine->limit)
                    .row;
    entry["lots"] = Row::array();
    for (const sale::MyLot& lot : mine->lots)
      entry["lots"].push_back(SaleRow(view->terms.limit.currency)
                                  .text("lot", lot.view.number)
                                  .text("title", lot.title)
                                  .text("standing", words_for(lot.fate))
                                  .money_if_any("highest_bid", lot.highest)
                                  .row);
    sales.push_back(std::move(entry));
  }
  return {};
}

ClusterResult<std::vector<ledger::Statement>> documents_of(cli::Cluster& cluster, const people::Person& person) {
  std::vector<ledger::AskDocuments> filters{{.person = person.id}};
  for (const people::PersonId id : person.merged_ids) filters.push_back({.person = id});
  if (!person.account.empty()) filters.push_back({.account = person.account});
  std::vector<ledger::Statement> all;
  std::set<std::string> numbers;
  // The search by name also finds the documents of a typed namesake.
  const auto is_own = [&person](const ledger::Document& document) {
    const PartyKey& key = document.party.key;
    if (!key.is_set()) return document.party.person != 0 || !is_for_consignor(document.kind);
    return key == PartyKey::of_account(person.account);
  };
  for (const ledger::AskDocuments& filter : filters) {
    auto found = cli::read_statements(cluster, filter);
    if (!found) return cli::fail(found.error());
    for (ledger::Statement& statement : *found)
      if ((filter.account.empty() || is_own(statement.document)) && numbers.insert(statement.document.number).second)
        all.push_back(std::move(statement));
  }
  return all;
}

void add_documents(const std::vector<ledger::Statement>& statements, Row& data) {
  data["documents"] = Row::array();
  for (const ledger::Statement& statement : statements) {
    const ledger::Document& document = statement.document;
    Row entry = office::document_row(statement);
    entry["recipient"] = SaleRow()
                             .text("name", document.party.name)
                             .text("company", document.party.company)
                             .text("address", document.party.address)
                             .text("delivery_address", document.party.delivery_address)
                             .text("email", document.party.email)
                             .text("phone", document.party.phone)
                             .row;
    entry["lines"] = Row::array();
    entry["payments"] = Row::array();
    for (const auto& line : document.lines) entry["lines"].push_back(office::line_row(line, document.currency));
    for (const auto& payment : statement.payments)
      entry["payments"].push_back(office::payment_row(payment, document.currency));
    data["documents"].push_back(std::move(entry));
  }
}

/// Only admins can read a bank account, so any other user's export omits it.
ClusterResult<void> add_bank_account(cli::Cluster& cluster, people::PersonId person, Row& data) {
  const auto stored = cluster.call(people::AskBankAccount{person});
  if (!stored && stored.error().kind != cli::ErrorKind::not_allowed) return cli::fail(stored.error());
  if (!stored || stored->bank_account == people::BankAccount{}) return {};
  const auto& [holder, number, bank] = stored->bank_account;
  data["bank_account"] = SaleRow().text("holder", holder).text("number", number).text("bank", bank).row;
  return {};
}

/// Payout runs keep the accounts that they paid. As above, only admins can read them.
ClusterResult<void> add_payouts(cli::Cluster& cluster, people::PersonId person, Row& data) {
  const auto found = cluster.call(payouts::AskPayoutRuns{.person = person});
  if (!found && found.error().kind != cli::ErrorKind::not_allowed) return cli::fail(found.error());
  if (!found) return {};
  for (const payouts::PayoutRun& run : found->runs)
    for (const payouts::Payout& payout : run.transfers)
      data["payouts"].push_back(SaleRow(run.total.currency)
                                    .text("date", run.day)
                                    .text("state", payout.returned ? "returned" : words_for(run.state))
                                    .money("amount", payout.amount())
                                    .text("holder", payout.bank_account.holder)
                                    .text("account", payout.bank_account.number)
                                    .text("bank", payout.bank_account.bank)
                                    .row);
  return {};
}

/// The same applies to an invitation, which only a person without a login can have.
ClusterResult<void> add_open_invitation(cli::Cluster& cluster, people::PersonId person, Row& data) {
  const auto found = cluster.call(people::AskInvitees{{}, {person}});
  if (!found && found.error().kind != cli::ErrorKind::not_allowed) return cli::fail(found.error());
  if (!found) return {};
  for (const people::Invitee& one : found->people)
    if (!one.sale.empty()) data["invitation"] = SaleRow().text("sale", one.sale).time("until", one.until).row;
  return {};
}

}  // namespace

ClusterResult<Row> person_data(cli::Cluster& cluster, const people::Person& person, bool own) {
  Row data = Row::object();
  data["person"] = office::person_json(person);
  if (!own && person.id != 0)
    for (const auto add : {add_bank_account, add_payouts, add_open_invitation})
      if (auto added = add(cluster, person.id, data); !added) return cli::fail(added.error());
  data["sales"] = Row::array();
  const auto sales = cluster.sales();
  if (!sales) return cli::fail(sales.error());
  const auto archived = cli::archive_cards(cluster, own);
  if (!archived) return cli::fail(archived.error());
  const auto stored = own ? cli::archive_cards(cluster) : archived;
  if (!stored) return cli::fail(stored.error());
  for (const directory::Sale& listed : *sales) {
    if (listed.archived && !stored->contains(listed.id)) data["unavailable_sales"].push_back(listed.id);
    if (listed.archived && !archived->contains(listed.id)) continue;
    cli::RemoteSale remote(cluster, listed);
    if (auto added = add_paddles_of(cluster, remote, person, own, data["sales"]); !added)
      return cli::fail(added.error());
  }
  const auto statements = own ? cli::own_statements(cluster) : documents_of(cluster, person);
  if (!statements) return cli::fail(statements.error());
  add_documents(*statements, data);
  return data;
}

}  // namespace gavel::staff
