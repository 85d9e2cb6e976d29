#include "client/remote/house/ledger_queries.hpp"

#include <iterator>
#include <utility>

#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "client/remote/slices.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/sale/charges.hpp"
#include "common/requests/payouts.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"
#include "common/wire/ledger/person_ref.hpp"

namespace gavel::cli {
namespace {

template <class T>
void move_to_end(std::vector<T>& all, std::vector<T>& page) {
  all.insert(all.end(), std::make_move_iterator(page.begin()), std::make_move_iterator(page.end()));
}

std::vector<ledger::Statement> statements_in(std::vector<ledger::DocumentView> views) {
  std::vector<ledger::Statement> all;
  all.reserve(views.size());
  for (ledger::DocumentView& view : views) all.push_back(std::move(view.statement));
  return all;
}

ClusterResult<void> add_details(Cluster& cluster, const std::vector<ledger::Party*>& parties) {
  const auto open = cluster.standing(std::string(people::kGroupName));
  if (!open) return fail(open.error());
  if (!*open) return {};
  std::vector<people::PersonRef> refs;
  refs.reserve(parties.size());
  for (const ledger::Party* party : parties) refs.push_back(ledger::person_ref(*party));
  const auto found = find_people(cluster, refs);
  if (!found) return fail(found.error());
  for (std::size_t i = 0; i < parties.size(); ++i) {
    const people::Person& person = (*found)[i];
    ledger::Party& party = *parties[i];
    party.person = person.id;
    if (party.key.is_set() && person.id != 0) party.key = PartyKey::of_person(person.id);
    party.name = person.details.name;
    party.company = person.details.company;
    party.vat_id = people::effective_vat_number(person.details.vat_number);
    party.tax_exemption = people::effective_tax_exemption(person.details.tax_exemption);
    party.language = person.details.language;
  }
  return {};
}

/// A deleted person has no details and no account any more. As in the ledger, their latest document supplies both.
ClusterResult<void> recall_deleted_people(Cluster& cluster, const std::vector<ledger::Statement>& issued,
                                          const std::vector<ledger::Party*>& parties) {
  std::map<std::string, std::vector<ledger::Party*>> nameless;
  for (ledger::Party* party : parties)
    if (party->name.empty() && party->company.empty()) nameless[party->key.text()].push_back(party);
  std::vector<people::PersonRef> refs;
  std::vector<std::pair<std::string, const ledger::Party*>> recipients;
  for (const ledger::Statement& one : issued) {
    const ledger::Party& recipient = one.document.party;
    for (const std::string& key : {recipient.key.text(), PartyKey::of_account(recipient.account).text()}) {
      if (recipient.key.kind != PartyKind::person || !nameless.contains(key)) continue;
      refs.push_back({recipient.key.person});
      recipients.emplace_back(key, &recipient);
    }
  }
  const auto found = find_people(cluster, refs);
  if (!found) return fail(found.error());
  for (std::size_t i = 0; i < refs.size(); ++i) {
    if ((*found)[i].state != people::State::deleted) continue;
    for (ledger::Party* party : nameless.at(recipients[i].first))
      party->account = std::exchange(*party, *recipients[i].second).account;
  }
  return {};
}

/// An agreement or an extra line from before level 4 has no key. It may name a person who was merged into another
/// before the sale began to remember former keys.
ClusterResult<ledger::ResolveKey> earlier_merges(Cluster& cluster, const ledger::Books& books) {
  std::vector<people::PersonRef> refs;
  const auto add = [&refs](const ledger::Party& party) {
    if (!party.key.is_set() && party.person != 0) refs.push_back({party.person});
  };
  for (const ledger::Agreement& one : books.agreements) add(one.party);
  for (const ledger::Extra& one : books.extras) add(one.party);
  const auto found = find_people(cluster, refs);
  if (!found) return fail(found.error());
  std::map<people::PersonId, people::PersonId> kept;
  for (std::size_t i = 0; i < refs.size(); ++i)
    if (const people::PersonId id = (*found)[i].id; id != 0) kept[refs[i].id] = id;
  return ledger::ResolveKey([ids = std::move(kept)](const PartyKey& key) {
    const auto now = ids.find(key.person);
    return now == ids.end() ? key : PartyKey::of_person(now->second);
  });
}

}  // namespace

ClusterResult<std::map<std::string, sale::Amount>> totals_won(Cluster& cluster, RemoteSale& sale,
                                                              const sale::Terms& terms, const sale::Mine& mine,
                                                              const std::vector<sale::Invoice>& invoices) {
  std::map<std::string, sale::Amount> hammer;
  std::map<std::string, sale::Amount> invoiced;
  for (const sale::Invoice& invoice : invoices) {
    for (const sale::InvoiceLine& line : invoice.lines) {
      hammer[line.lot] += line.charges.hammer;
      invoiced[line.lot] += line.charges.total();
    }
  }
  std::map<std::string, sale::Amount> totals{{"", invoiced[""]}};
  sale::AskListedLots unbilled;
  for (const auto& [title, taxed, view, fate, highest] : mine.lots) {
    if (fate != sale::Fate::won) continue;
    const bool is_billed = hammer[view.number] == view.price.minor;
    totals[view.number] = is_billed ? invoiced[view.number] : sale::charges_for(view.price.minor, taxed, terms).total();
    if (!is_billed) unbilled.lots.push_back(view.number);
  }
  if (unbilled.lots.empty()) return totals;
  const auto listed = sale.call(unbilled);
  if (!listed) return fail(listed.error());
  std::optional<ledger::TaxTable> table;
  for (const sale::LotEntry& lot : listed->lots) {
    if (!table && ledger::needs_tax_table(lot.terms, terms)) {
      auto read = cluster.call(ledger::AskTaxTable{});
      if (!read) return fail(read.error());
      table = std::move(read->table);
    }
    if (const auto line = ledger::quote_for(lot.view.price.minor, lot.terms, terms, table.value_or(ledger::TaxTable())))
      totals[lot.terms.number] = line->total();
  }
  return totals;
}

ClusterResult<ledger::SaleEntries> read_entries(Cluster& cluster, const std::string& sale) {
  ledger::SaleEntries all;
  do {
    auto page = cluster.call(ledger::AskSaleEntries{sale, all.next});
    if (!page) return page;
    move_to_end(all.extras, page->extras);
    move_to_end(all.agreements, page->agreements);
    move_to_end(all.deliveries, page->deliveries);
    all.next = page->next;
  } while (all.next != 0);
  return all;
}

ClusterResult<std::vector<ledger::Statement>> own_statements(Cluster& cluster) {
  return read_pages(cluster, ledger::AskOwnDocuments{}, &ledger::AskOwnDocuments::after, &ledger::Documents::documents)
      .map(statements_in);
}

ClusterResult<std::vector<ledger::Statement>> read_statements(Cluster& cluster, const ledger::AskDocuments& filter) {
  return read_pages(cluster, filter, &ledger::AskDocuments::after, &ledger::Documents::documents).map(statements_in);
}

ClusterResult<ledger::Statement> find_statement(Cluster& cluster, const std::string& number) {
  auto found = read_statements(cluster, {.number = number});
  if (!found) return fail(found.error());
  if (found->empty() || number.empty())
    return fail(ErrorKind::not_found,
                "there is no document " + gavel::quoted(number) + ". List the documents with gavel ledger list");
  return std::move(found->front());
}

ClusterResult<std::map<std::string, ledger::Statement>> find_statements(Cluster& cluster,
                                                                        const std::set<std::string>& numbers) {
  // Fewer documents cost less than a page, and stay far below the rate limit.
  constexpr std::size_t kWorthAPage = 50;
  std::map<std::string, ledger::Statement> found;
  for (const std::string& number : numbers) {
    if (found.contains(number)) continue;
    auto one = find_statement(cluster, number);
    if (!one) return fail(one.error());
    const ledger::Document& document = found.emplace(number, *std::move(one)).first->second.document;
    if (numbers.size() - found.size() < kWorthAPage) continue;
    auto following = cluster.call(ledger::AskDocuments{.sale = document.sale, .after = document.id});
    if (!following) return fail(following.error());
    for (ledger::DocumentView& view : following->documents)
      if (const auto wanted = numbers.find(view.statement.document.number); wanted != numbers.end())
        found.emplace(*wanted, std::move(view.statement));
  }
  return found;
}

ClusterResult<std::vector<ledger::Statement>> read_consignor_statements(Cluster& cluster,
                                                                        const std::set<std::uint64_t>& people) {
  std::vector<ledger::Statement> all;
  for (const auto& some : slices_of(people, payouts::kMaxConsignors)) {
    const payouts::AskConsignorStatements ask{.people = some};
    auto read =
        read_pages(cluster, ask, &payouts::AskConsignorStatements::after, &payouts::ConsignorStatements::statements);
    if (!read) return read;
    move_to_end(all, *read);
  }
  return all;
}

ClusterResult<ledger::Disputes> read_disputes(Cluster& cluster, const std::string& sale) {
  ledger::Disputes disputes;
  const auto found = cluster.call(payouts::AskDisputedInvoices{sale});
  if (!found) return fail(found.error());
  for (const payouts::DisputedInvoice& one : found->invoices) disputes[one.id] = one.amount;
  return disputes;
}

ClusterResult<ledger::Books> read_books(Cluster& cluster, RemoteSale& sale) {
  const auto view = sale.view();
  if (!view) return fail(view.error());
  const auto lots = sale.catalogue();
  if (!lots) return fail(lots.error());
  std::vector<sale::BidderEntry> bidders;
  if (const auto read = sale.more_bidders(bidders); !read) return fail(read.error());
  auto now = cluster.call(ledger::AskSettings{});
  if (!now) return fail(now.error());
  auto entered = read_entries(cluster, sale.id());
  if (!entered) return fail(entered.error());
  auto issued = read_statements(cluster, {.sale = sale.id()});
  if (!issued) return fail(issued.error());

  ledger::Books books{std::move(now->settings),   ledger::terms_of(view->terms),  {},
                      std::move(entered->extras), std::move(entered->agreements), std::move(*issued)};
  const auto level = cluster.level();
  if (!level) return fail(level.error());
  books.level = *level;
  auto disputes = read_disputes(cluster, sale.id());
  if (!disputes) return fail(disputes.error());
  books.disputes = *std::move(disputes);
  if (books.statements.empty()) {
    // The sale may still hold invoices from before the upgrade.
    const auto earlier = sale.invoices({});
    if (!earlier) return fail(earlier.error());
    books.statements = ledger::from_released(*earlier, view->restores, books.terms);
  }
  std::map<sale::Paddle, ledger::Party> buyers;
  for (const sale::BidderEntry& one : bidders) buyers[one.paddle] = {.person = one.person, .account = one.name};
  for (const sale::LotEntry& lot : *lots) {
    books.results.push_back(
        ledger::result_of(lot.terms, lot.view.state, lot.view.leader, lot.view.price.minor, lot.view.end));
    books.results.back().buyer = buyers[books.results.back().paddle];
  }
  auto in_sale = sale.parties();
  if (!in_sale) return fail(in_sale.error());
  const sale::Roster roster(*std::move(in_sale));
  ledger::follow_new_keys(books.statements, roster);
  const auto merges = earlier_merges(cluster, books);
  if (!merges) return fail(merges.error());
  // The details that are added below resolve all other keys.
  ledger::identify(books, roster, *merges);
  std::vector<ledger::Party*> parties;
  for (ledger::Agreement& agreement : books.agreements)
    if (agreement.party.key.is_set()) parties.push_back(&agreement.party);
  for (ledger::LotResult& result : books.results)
    for (ledger::Party* party : {&result.buyer, &result.consignor})
      if (!party->account.empty()) parties.push_back(party);
  for (ledger::Extra& extra : books.extras) parties.push_back(&extra.party);
  if (const auto added = add_details(cluster, parties); !added) return fail(added.error());
  if (const auto recalled = recall_deleted_people(cluster, books.statements, parties); !recalled)
    return fail(recalled.error());

  const auto standing = cluster.call(ledger::AskStandingTerms{});
  if (!standing) return fail(standing.error());
  ledger::add_standing_terms(books, *standing);
  for (const std::uint32_t revision : ledger::earlier_tax_revisions(books)) {
    auto earlier = cluster.call(ledger::AskTaxTable{revision});
    if (!earlier) return fail(earlier.error());
    books.tax_tables[revision] = std::move(earlier->table);
  }
  return books;
}

ClusterResult<std::vector<ledger::Statement>> archived_statements(RemoteSale& sale) {
  std::vector<ledger::Statement> all;
  ledger::DocumentId after = 0;
  do {
    const auto copy = sale.call(sale::AskArchivedDocuments{after});
    if (!copy && copy.error().kind != ErrorKind::not_found) return fail(copy.error());
    if (!copy) break;  // The sale is not archived.
    const wire::Decoded<ledger::Answer> answer(copy->page);
    auto* page = answer.get_if<ledger::Documents>();
    if (page == nullptr) break;
    for (ledger::DocumentView& view : page->documents) all.push_back(std::move(view.statement));
    after = page->next;
  } while (after != 0);
  return all;
}

}  // namespace gavel::cli
