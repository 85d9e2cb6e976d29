#include "node/house/ledger/recipients.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/text/text.hpp"

namespace gavel::ledger {
namespace {

std::string search_key(const Party& party) { return party.key.is_set() ? party.key.text() : party.account; }

bool lacks_details(const Party& party) { return party.name.empty() && party.company.empty() && party.address.empty(); }

/// Whether a settlement of the shop has only lots that came from this sale.
bool is_from_sale(const Store& store, const DocumentRow& row, const std::string& sale_id) {
  const std::string prefix = sale_id + '/';
  return std::ranges::all_of(store.documents().statement(row).document.lines,
                             [&prefix](const Line& line) { return line.lot.starts_with(prefix); });
}

/// The sale's documents, followed by the shop's settlements of its lots.
std::vector<DocumentRow> documents_about(const Store& store, const std::string& sale_id) {
  std::vector<DocumentRow> rows = store.documents().rows_of(sale_id);
  for (DocumentRow& row : store.documents().shop_settlements())
    if (is_from_sale(store, row, sale_id)) rows.push_back(std::move(row));
  return rows;
}

void follow_into_shop(Store& store, const std::string& sale_id, const sale::Roster& roster) {
  for (const DocumentRow& row : store.documents().shop_settlements()) {
    const SaleParty* seller = roster.seller(row.account);
    if (seller == nullptr || seller->former.empty()) continue;
    const PartyKey owner = store.parties().recipient(row).key;
    const auto is_owner = [&](const PartyKey& key) { return key_in_shop(key, sale_id) == owner; };
    if (std::ranges::any_of(seller->former, is_owner) && is_from_sale(store, row, sale_id))
      store.parties().assign(row.id, key_in_shop(seller->key, sale_id));
  }
}

/// The sale may be reopened. Its next billing must not issue the documents again to their former recipient.
void remember_confirmation(Store& store, const std::string& sale_id, const DocumentRow& row, const PartyKey& key) {
  SaleParty party{row.paddle, row.account, key};
  const sale::Roster roster = store.results().roster_of(sale_id);
  if (const SaleParty* known = row.paddle == 0 ? roster.seller(row.account) : roster.holder(row.paddle)) {
    party.former = known->former;
    party.former.push_back(known->key);
  } else {
    party.former = {sale::typed_seller(row.account), PartyKey::of_account(row.account, row.person)};
    if (row.paddle != 0 && row.person != 0) party.former.push_back(PartyKey::of_account(row.account));
  }
  store.results().confirmed_names().remember_for_archive(sale_id, party);
}

/// The list must fit into a query, so it has only the latest sales.
std::vector<std::string> sales_with_gained_paddle(const Store& store, const AskReassignedPaddles& ask) {
  constexpr std::size_t kMostSales = 500;
  std::vector<std::string> sales;
  for (DocumentId after = 0;;) {
    const auto page = store.documents().of_recipient(ask.account, ask.person, after);
    for (const DocumentRow& row : page) {
      if (!store.results().confirmed_names().is_reassigned(row.sale, row.paddle)) continue;
      if (std::ranges::count(sales, row.sale) == 0) sales.push_back(row.sale);
      if (sales.size() > kMostSales) sales.erase(sales.begin());
    }
    if (page.size() < DocumentTable::kPage) return sales;
    after = page.back().id;
  }
}

}  // namespace

PartyKey key_in_shop(PartyKey key, const std::string& sale_id) {
  if (key.kind == PartyKind::name) key.name = sale_id + '/' + key.name;
  return key;
}

void follow_roster(Store& store, const std::string& sale_id, const sale::Roster& roster, DocumentId after) {
  if (roster.empty()) return;
  for (const DocumentRow& row : store.documents().rows_of(sale_id, 0, after)) store.parties().follow(row, roster);
  follow_into_shop(store, sale_id, roster);
}

ResolveKey resolver_for(const Store& store, const Books& books, const sale::Roster& roster) {
  ResolveKey resolve = store.parties().resolver();
  if (!store.results().sale(books.terms.sale).value_or(SaleState()).closed) return resolve;
  std::map<std::string, PartyKey> owners;
  for (const Statement& one : books.statements) {
    const Document& document = one.document;
    if (document.corrects != 0 || !document.party.key.is_set()) continue;
    const SaleParty* party =
        is_for_consignor(document.kind) ? roster.seller(document.party.account) : roster.holder(document.paddle);
    if (party != nullptr && party->key.kind == PartyKind::account) owners[party->key.text()] = document.party.key;
  }
  return [owners = std::move(owners), resolve = std::move(resolve)](const PartyKey& key) {
    const auto owner = owners.find(key.text());
    return owner == owners.end() ? resolve(key) : owner->second;
  };
}

Reply accept_results(Store& store, const OfferResults& offer) {
  const auto is_complete = [&] { return store.results().sale(offer.stamp.sale).value_or(SaleState()).complete; };
  const bool was_complete = is_complete();
  Reply reply = store.results().on(offer);
  if (!was_complete && is_complete())
    follow_roster(store, offer.stamp.sale, store.results().roster_of(offer.stamp.sale));
  return reply;
}

Recipients recipients_of(const Store& store, const std::string& sale_id) {
  Recipients all;
  if (sale_id.empty()) return all;
  std::set<std::pair<Paddle, std::string>> seen;
  for (const DocumentRow& row : documents_about(store, sale_id))
    if (seen.emplace(row.paddle, row.account).second) all.parties.push_back(store.parties().recipient(row));
  return all;
}

LinksFollowed follow_link_changes(Store& store, const LinkChanges& changes) {
  if (store.parties().may_end_link(changes)) store.results().confirmed_names().follow_links(store.parties().resolver());
  std::vector<PartyTable::Unlinked> unlinked;
  const std::uint64_t version = store.parties().follow(changes, unlinked);
  for (const auto& [document, account] : unlinked) {
    const auto row = store.documents().row(document);
    if (!row || row->paddle == 0 || !store.results().sale(row->sale).value_or(SaleState()).closed) continue;
    // A restored sale may have given the document's paddle to someone else.
    const sale::Roster roster = store.results().roster_of(row->sale);
    if (const SaleParty* holder = roster.holder(row->paddle); holder && holder->key == PartyKey::of_account(account))
      remember_confirmation(store, row->sale, *row, store.parties().recipient(*row).key);
  }
  return {version};
}

ReassignedPaddles reassigned_paddles(const Store& store, const AskReassignedPaddles& ask) {
  if (ask.sale.empty()) return {.sales = sales_with_gained_paddle(store, ask)};
  const PartyTable& parties = store.parties();
  const PartyKey wanted = parties.resolve(PartyKey::of_account(ask.account, ask.person));
  ReassignedPaddles found;
  for (SaleParty& holder : store.results().confirmed_names().reassigned_paddles(ask.sale)) {
    holder.key = parties.resolve(holder.key);
    // The former holder may have been merged or linked since.
    for (const PartyKey& key : std::vector(holder.former))
      if (PartyKey now = parties.resolve(key); !sale::has_had(holder, now)) holder.former.push_back(std::move(now));
    if ((ask.account.empty() && ask.person == 0) || sale::has_had(holder, wanted) ||
        sale::has_had(holder, PartyKey::of_account(ask.account)))
      found.holders.push_back(std::move(holder));
  }
  return found;
}

Reply confirm_recipient(Store& store, const ConfirmRecipient& confirm, bool by_staff) {
  if ((confirm.paddle == 0) == confirm.seller.empty())
    return with_code("party_required"_code, Refused{"specify either a paddle or a seller"});
  const auto state = store.results().sale(confirm.sale);
  if (state && !state->closed)
    return with_code("sale_not_archived"_code,
                     Refused{"the sale is not archived, so confirm the party in the sale itself"});
  bool found = false;
  for (const DocumentRow& row : state ? documents_about(store, confirm.sale) : std::vector<DocumentRow>()) {
    if (row.paddle != confirm.paddle || (!by_staff && !store.parties().recipient(row).unconfirmed)) continue;
    if (row.paddle == 0 && sale::folded_seller(row.account) != sale::folded_seller(confirm.seller)) continue;
    const bool is_typed = confirm.person == 0 && confirm.account.empty();
    const PartyKey key =
        is_typed ? PartyKey::of_name(row.account) : PartyKey::of_account(confirm.account, confirm.person);
    store.parties().assign(row.id, row.sale.empty() ? key_in_shop(key, confirm.sale) : key);
    if (!std::exchange(found, true)) remember_confirmation(store, confirm.sale, row, key);
  }
  if (found) return Done{};
  return with_code("unknown_document"_code,
                   Refused{"sale " + gavel::quoted(confirm.sale) +
                               " has no document for this paddle or seller. List its documents with gavel ledger list",
                           true});
}

KnownParties::KnownParties(PartyTable& table, const std::vector<Party>& parties) {
  for (const Party& party : parties) table.learn(party);
  for (const Party& party : parties)
    known_[party.key.kind == PartyKind::person ? table.resolve(party.key).text() : search_key(party)] = &party;
}

bool KnownParties::suffice_for(const Document& document) const {
  return document.corrects != 0 || known_.contains(search_key(document.party));
}

SalePart KnownParties::part_on(SaleSide side) const {
  SalePart part{.side = side};
  for (const auto& [key, party] : known_) part.add_party(key);
  return part;
}

void KnownParties::fill_in(Books& books) const {
  // A deleted person has no details any more, so a corrected document repeats those of the latest one.
  std::map<std::string, const Party*> issued;
  for (const Statement& one : books.statements)
    if (const Party& party = one.document.party;
        party.key.is_set() && party.key.kind != PartyKind::name && !lacks_details(party))
      issued[party.key.text()] = &party;

  const auto fill = [&](Party& party) {
    const auto known = known_.find(search_key(party));
    if (known == known_.end()) return;
    const auto earlier = lacks_details(*known->second) ? issued.find(party.key.text()) : issued.end();
    const Party in_sale = std::exchange(party, *(earlier != issued.end() ? earlier->second : known->second));
    party.account = in_sale.account;
    party.key = in_sale.key;
    // Without keys, the document matches the sale's results only if it keeps the sale's ID, even a merged one.
    if (!party.key.is_set() && in_sale.person != 0) party.person = in_sale.person;
  };
  for (LotResult& result : books.results) {
    fill(result.buyer);
    fill(result.consignor);
  }
  for (Extra& extra : books.extras) fill(extra.party);
}

}  // namespace gavel::ledger
