#include "client/remote/ledger_calls.hpp"

#include <iterator>
#include <map>
#include <utility>

#include "client/remote/party_calls.hpp"
#include "common/ledger/lines.hpp"
#include "common/ledger/parties.hpp"
#include "common/ledger/released.hpp"
#include "common/sale/charges.hpp"
#include "common/text/tax_ids.hpp"
#include "common/text/text.hpp"
#include "common/wire/ledger/person_ref.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kPeoplePerQuery = 200;

template <class T>
void move_to_end(std::vector<T>& all, std::vector<T>& page) {
  all.insert(all.end(), std::make_move_iterator(page.begin()), std::make_move_iterator(page.end()));
}

template <class Wanted, class Answer>
ClusterResult<Wanted> expect_from_ledger(const client::Outcome& outcome, const Help& shows_in = {}) {
  const wire::Decoded<Answer> answer(outcome.body);
  const auto* refused = error_in(outcome) ? nullptr : answer.template get_if<std::variant_alternative_t<0, Answer>>();
  if (refused) return fail(refused->not_found ? ErrorKind::not_found : ErrorKind::rejected, harmless(refused->message));
  return expect<Wanted, Answer>(outcome, shows_in);
}

}  // namespace

template <class Wanted, class Answer>
ClusterResult<Wanted> LedgerCalls::ask(const Bytes& question) {
  const auto open = cluster_.standing(std::string(ledger::kGroupName));
  if (!open) return fail(open.error());
  if (!*open) return Wanted();
  return expect_from_ledger<Wanted, Answer>(cluster_.connection().query((*open)->group, question));
}

ClusterResult<client::Outcome> LedgerCalls::command(const Bytes& command) {
  auto open = cluster_.open_standing(std::string(ledger::kGroupName));
  if (open) return cluster_.connection().command(open->group, command);
  if (open.error().kind == ErrorKind::not_found || open.error().kind == ErrorKind::rejected)
    open.error().message = "cannot open the ledger: " + open.error().message +
                           ". The ledger requires feature level 3, so finish any upgrade first";
  return fail(open.error());
}

ClusterResult<std::vector<ledger::AccountNumber>> LedgerCalls::account_numbers() {
  // The gateway's level is known only after a first request.
  if (const auto open = cluster_.standing(std::string(ledger::kGroupName)); !open) return fail(open.error());
  if (!has(cluster_.connection().client().level(), Feature::journal_accounts)) return {};
  auto now = ask<ledger::AccountNumbers, ledger::OfficeAnswer>(
      wire::encode_as<ledger::OfficeQuestion>(ledger::AskAccountNumbers{}));
  if (now) return std::move(now->numbers);
  // During an upgrade, the gateway may pass the query to an older replica, which cannot decode it.
  if (now.error().kind == ErrorKind::rejected || now.error().kind == ErrorKind::internal) return {};
  return fail(now.error());
}

ClusterResult<ledger::TaxTable> LedgerCalls::tax_table() {
  return ask<ledger::TaxTableNow, ledger::OfficeAnswer>(wire::encode_as<ledger::OfficeQuestion>(ledger::AskTaxTable{}))
      .map([](auto now) { return std::move(now.table); });
}

ClusterResult<std::map<std::string, sale::Amount>> LedgerCalls::totals_won(SaleCalls& sale, const sale::Terms& terms,
                                                                           const sale::Mine& mine,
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
  // A node of release 1.0.0 refuses this query, and its lots have only the sale's rates.
  std::optional<ledger::TaxTable> table;
  for (const sale::LotEntry& lot : sale.ask<sale::Lots>(unbilled).value_or(sale::Lots()).lots) {
    if (!table && ledger::needs_tax_table(lot.terms, terms)) {
      auto read = tax_table();
      if (!read) return fail(read.error());
      table = std::move(*read);
    }
    if (const auto line = ledger::quote_for(lot.view.price.minor, lot.terms, terms, table.value_or(ledger::TaxTable())))
      totals[lot.terms.number] = line->total();
  }
  return totals;
}

ClusterResult<ledger::Settings> LedgerCalls::settings() {
  return ask<ledger::SettingsNow, ledger::OfficeAnswer>(wire::encode_as<ledger::OfficeQuestion>(ledger::AskSettings{}))
      .map([](auto now) { return std::move(now.settings); });
}

ClusterResult<ledger::SaleEntries> LedgerCalls::entries(const std::string& sale) {
  ledger::SaleEntries all;
  do {
    auto page = ask<ledger::SaleEntries, ledger::OfficeAnswer>(
        wire::encode_as<ledger::OfficeQuestion>(ledger::AskSaleEntries{sale, all.next}));
    if (!page) return page;
    move_to_end(all.extras, page->extras);
    move_to_end(all.agreements, page->agreements);
    move_to_end(all.deliveries, page->deliveries);
    all.next = page->next;
  } while (all.next != 0);
  return all;
}

ClusterResult<std::vector<ledger::Statement>> LedgerCalls::statements(ledger::AskDocuments filter) {
  std::vector<ledger::Statement> all;
  do {
    auto page = ask<ledger::Documents, ledger::Answer>(wire::encode_as<ledger::Question>(filter));
    if (!page) return fail(page.error());
    for (ledger::DocumentView& view : page->documents) all.push_back(std::move(view.statement));
    filter.after = page->next;
  } while (filter.after != 0);
  return all;
}

ClusterResult<std::vector<ledger::Statement>> LedgerCalls::own_statements() {
  ledger::AskOwnDocuments filter;
  std::vector<ledger::Statement> all;
  do {
    auto page = ask<ledger::Documents, ledger::Answer>(wire::encode_as<ledger::Question>(filter));
    if (!page) return fail(page.error());
    for (ledger::DocumentView& view : page->documents) all.push_back(std::move(view.statement));
    filter.after = page->next;
  } while (filter.after != 0);
  return all;
}

ClusterResult<ledger::Statement> LedgerCalls::statement(const std::string& number) {
  auto found = statements({.number = number});
  if (!found) return fail(found.error());
  if (found->empty() || number.empty())
    return fail(ErrorKind::not_found,
                "there is no document " + gavel::quoted(number) + ". List the documents with gavel ledger list");
  return std::move(found->front());
}

ClusterResult<std::vector<SaleParty>> LedgerCalls::recipients(const std::string& sale) {
  return ask<ledger::Recipients, ledger::Answer>(wire::encode_as<ledger::Question>(ledger::AskRecipients{sale}))
      .map([](auto all) { return std::move(all.parties); });
}

ClusterResult<void> LedgerCalls::record(const ledger::ConfirmRecipient& confirm) {
  const auto outcome = command(wire::encode_as<ledger::Command>(confirm));
  if (!outcome) return fail(outcome.error());
  return expect_from_ledger<ledger::Done, ledger::Reply>(*outcome).map([](const ledger::Done& /*done*/) {});
}

ClusterResult<void> LedgerCalls::add_details(std::vector<ledger::Party*> parties) {
  const auto open = cluster_.standing("house/people");
  if (!open) return fail(open.error());
  for (std::size_t first = 0; *open && first < parties.size(); first += kPeoplePerQuery) {
    people::AskListedPeople ask;
    for (std::size_t i = first; i < std::min(first + kPeoplePerQuery, parties.size()); ++i)
      ask.people.push_back(ledger::person_ref(*parties[i]));
    const auto found = expect<people::People, people::Answer>(
        cluster_.connection().query((*open)->group, wire::encode_as<people::Question>(ask)));
    if (!found) return fail(found.error());
    for (std::size_t i = 0; i < std::min(found->people.size(), ask.people.size()); ++i) {
      const people::Person& person = found->people[i];
      ledger::Party& party = *parties[first + i];
      party.person = person.id;
      if (party.key.is_set() && person.id != 0) party.key = PartyKey::of_person(person.id);
      party.name = person.details.name;
      party.company = person.details.company;
      party.vat_id = people::effective_vat_number(person.details.vat_number);
      party.tax_exemption = people::effective_tax_exemption(person.details.tax_exemption);
      party.language = person.details.language;
    }
  }
  return {};
}

ClusterResult<ledger::Books> LedgerCalls::books_of(SaleCalls& sale) {
  const auto view = sale.view();
  if (!view) return fail(view.error());
  const auto lots = sale.catalogue();
  if (!lots) return fail(lots.error());
  std::vector<sale::BidderEntry> bidders;
  if (const auto read = sale.more_bidders(bidders); !read) return fail(read.error());
  auto now = settings();
  if (!now) return fail(now.error());
  auto entered = entries(sale.id());
  if (!entered) return fail(entered.error());
  auto issued = statements({.sale = sale.id()});
  if (!issued) return fail(issued.error());

  ledger::Books books{
      std::move(*now),   ledger::terms_of(view->terms), {}, std::move(entered->extras), std::move(entered->agreements),
      std::move(*issued)};
  books.level = cluster_.connection().client().level();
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
  auto in_sale = parties_in(cluster_, sale);
  if (!in_sale) return fail(in_sale.error());
  const sale::Roster roster(*std::move(in_sale));
  ledger::follow_new_keys(books.statements, roster);
  // The details that are added below resolve the keys.
  ledger::identify(books, roster, std::identity());
  std::vector<ledger::Party*> parties;
  for (ledger::Agreement& agreement : books.agreements)
    if (agreement.party.key.is_set()) parties.push_back(&agreement.party);
  for (ledger::LotResult& result : books.results)
    for (ledger::Party* party : {&result.buyer, &result.consignor})
      if (!party->account.empty()) parties.push_back(party);
  for (ledger::Extra& extra : books.extras) parties.push_back(&extra.party);
  if (const auto added = add_details(std::move(parties)); !added) return fail(added.error());
  return books;
}

ClusterResult<ledger::OfficeDone> LedgerCalls::tell(wire::MessageRef<ledger::OfficeCommand> office_command) {
  const auto outcome = command(wire::encode_as(office_command));
  if (!outcome) return fail(outcome.error());
  auto done = expect_from_ledger<ledger::OfficeDone, ledger::OfficeReply>(*outcome);
  if (!done && done.error().kind == ErrorKind::unknown)
    done.error().message +=
        ". Before you repeat a credit or an extra line, check gavel ledger list or gavel ledger extra list";
  return done;
}

ClusterResult<WallTime> LedgerCalls::last_booked(const Bytes& encoded) {
  if (!has(cluster_.connection().client().level(), Feature::ledger_corrections)) return WallTime{};
  auto last =
      ask<ledger::LastBooked, ledger::Answer>(wire::encode_as<ledger::Question>(ledger::AskLastBooked{encoded}));
  // During an upgrade, the gateway may pass the query to a node that does not know it.
  if (!last && (last.error().kind == ErrorKind::rejected || last.error().kind == ErrorKind::not_allowed))
    return WallTime{};
  return std::move(last).map([](const ledger::LastBooked& one) { return one.time; });
}

ClusterResult<void> LedgerCalls::record(const ledger::RecordPayment& payment) {
  return record_on(payment.document, wire::encode_as<ledger::Command>(payment));
}

ClusterResult<void> LedgerCalls::record(const ledger::WriteOff& write_off) {
  return record_on(write_off.document, wire::encode_as<ledger::Command>(write_off));
}

ClusterResult<void> LedgerCalls::record_on(const std::string& document, const Bytes& encoded) {
  const auto outcome = command(encoded);
  if (!outcome) return fail(outcome.error());
  auto done = expect_from_ledger<ledger::Done, ledger::Reply>(*outcome);
  if (done) return {};
  if (done.error().kind == ErrorKind::unknown)
    done.error().message += ". Before you enter it again, run gavel ledger show " + harmless(document);
  if (done.error().message.starts_with("invalid ledger command"))
    done.error().message += ". If an upgrade is in progress, finish it first";
  return fail(done.error());
}

ClusterResult<std::vector<ledger::Statement>> archived_statements(SaleCalls& sale) {
  std::vector<ledger::Statement> all;
  ledger::DocumentId after = 0;
  do {
    const auto copy = sale.ask<sale::ArchivedDocuments>(sale::AskArchivedDocuments{after});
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
