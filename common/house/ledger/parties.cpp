#include "common/house/ledger/parties.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/house/ledger/line_paddles.hpp"

namespace gavel::ledger {
namespace {

const SaleParty* entered_buyer(const Party& party, Paddle paddle, const sale::Roster& roster,
                               const ResolveKey& resolve) {
  const SaleParty* holder = roster.holder(paddle);
  if (party.person == 0 && !party.key.is_set()) {
    if (holder != nullptr && (party.account.empty() || party.account == holder->name)) return holder;
    return roster.bidder(paddle, {PartyKey::of_name(party.account), PartyKey::of_account(party.account)});
  }
  const PartyKey key = party.key.is_set() ? party.key : PartyKey::of_person(party.person);
  if (holder != nullptr && resolve(holder->key) == resolve(key)) return holder;
  return roster.bidder(paddle, {key, resolve(key)});
}

/// After a restore, the name may stand for another party than the one whose key was entered.
const SaleParty* entered_consignor(const Party& party, const sale::Roster& roster) {
  const SaleParty* seller = roster.seller(party.account);
  return seller != nullptr && (!party.key.is_set() || sale::has_had(*seller, party.key)) ? seller : nullptr;
}

/// Whether the paddle's lines on its latest invoice have none of the treatments that this tax status selects. If the
/// paddle has lots, only invoices with its lots count.
bool was_billed_without(const Books& books, Paddle paddle, const std::string& status, bool has_lots) {
  const auto follows_status = [&](const Line& line) {
    return std::ranges::any_of(books.settings.tax.rules, [&](const TaxRule& rule) {
      return rule.buyer == status && rule.treatment == line.treatment.name;
    });
  };
  bool without = false;
  for (const Statement& one : books.statements) {
    const Document& invoice = one.document;
    if (invoice.kind != DocumentKind::invoice || !share_invoices(books, invoice.paddle, paddle)) continue;
    bool counts = false;
    bool follows = false;
    for (const Line& line : invoice.lines) {
      if (paddle_of_line(books, invoice, line) != paddle) continue;
      counts = counts || !has_lots || line.kind == LineKind::lot;
      follows = follows || follows_status(line);
    }
    if (counts) without = !follows;
  }
  return without;
}

/// After a restore, the invoices of a paddle can be those of its former holder.
bool has_own_invoice(const Books& books, const Agreement& buyer, const ResolveKey& resolve) {
  return std::ranges::any_of(books.statements, [&](const Statement& one) {
    const Document& invoice = one.document;
    return invoice.kind == DocumentKind::invoice && share_invoices(books, invoice.paddle, buyer.paddle) &&
           resolve(recipient_of(invoice)) == buyer.party.key;
  });
}

/// After a merge, a person can have several paddles. Their tax status covers all, but reissues no earlier invoice.
void share_tax_statuses(Books& books) {
  std::set<Paddle> seen;
  std::map<std::uint64_t, std::string> by_person;
  for (const Agreement& one : books.agreements) {
    seen.insert(one.paddle);
    if (one.paddle != 0 && one.party.key.person != 0) by_person.emplace(one.party.key.person, one.tax_status);
  }
  const auto share_with = [&](Paddle paddle, const Party& buyer, bool has_lots) {
    const auto status = by_person.find(buyer.key.person);
    if (status != by_person.end() && seen.insert(paddle).second &&
        !was_billed_without(books, paddle, status->second, has_lots))
      books.agreements.push_back({books.terms.sale, paddle, buyer, status->second});
  };
  for (const LotResult& lot : books.results) share_with(lot.paddle, lot.buyer, true);
  if (!has(books.level, Feature::customer_balances)) return;
  for (const Extra& extra : books.extras)
    if (extra.paddle != 0) share_with(extra.paddle, extra.party, false);
}

void identify_extras(Books& books, const sale::Roster& roster, const ResolveKey& resolve) {
  std::set<std::uint64_t> unregistered;
  for (Extra& extra : books.extras) {
    // Results from before level 4 have no roster. A restore can also empty it, and a key must still follow merges.
    if (roster.empty() && !extra.party.key.is_set()) continue;
    const bool lacks_seller = extra.paddle == 0 && roster.seller(extra.party.account) == nullptr;
    if (identify(extra.party, extra.paddle, roster, resolve) && !lacks_seller) continue;
    unregistered.insert(extra.id);
    // A restored sale may have lost a buyer or a seller who already has a document for this line.
    for (const Statement& one : books.statements)
      if (std::ranges::count(one.document.lines, extra.id, &Line::extra) > 0) extra.party.key = one.document.party.key;
  }
  // A paddle is billed to the party of its first line, which must be its current holder.
  std::stable_partition(books.extras.begin(), books.extras.end(),
                        [&unregistered](const Extra& one) { return !unregistered.contains(one.id); });
}

}  // namespace

Paddle paddle_of_line(const Books& books, const Document& invoice, const Line& line) {
  Paddle paddle = 0;
  if (const auto lot = std::ranges::find(books.results, line.lot, &LotResult::lot); lot != books.results.end())
    paddle = lot->paddle;
  else if (const auto extra = std::ranges::find(books.extras, line.extra, &Extra::id); extra != books.extras.end())
    paddle = extra->paddle;
  return share_invoices(books, invoice.paddle, paddle) ? paddle : invoice.paddle;
}

bool identify(Party& party, Paddle& paddle, const sale::Roster& roster, const ResolveKey& resolve) {
  const SaleParty* known =
      paddle == 0 ? entered_consignor(party, roster) : entered_buyer(party, paddle, roster, resolve);
  if (known == nullptr) {
    party.key = resolve(party.key.is_set()  ? party.key
                        : party.person != 0 ? PartyKey::of_person(party.person)
                        : paddle == 0       ? sale::typed_seller(party.account)
                                            : PartyKey::of_name(party.account));
    return paddle == 0;
  }
  party.key = resolve(known->key);
  paddle = known->paddle;
  if (paddle != 0) party.account = known->name;
  return true;
}

void identify(LotResult& lot, const sale::Roster& roster, const ResolveKey& resolve) {
  Paddle no_paddle = 0;
  identify(lot.consignor, no_paddle, roster, resolve);
  if (const SaleParty* buyer = roster.holder(lot.paddle)) lot.buyer.key = resolve(buyer->key);
}

void identify(Books& books, const sale::Roster& roster, const ResolveKey& resolve) {
  identify(books, roster.all(), roster, resolve);
}

void identify(Books& books, const std::vector<SaleParty>& holders, const sale::Roster& roster,
              const ResolveKey& resolve) {
  identify_extras(books, roster, resolve);
  if (roster.empty()) return;
  if (has(books.level, Feature::forgiving_guests))
    for (const SaleParty& one : holders)
      if (const auto person = one.paddle == 0 ? 0 : resolve(one.key).person; person != 0)
        books.people[one.paddle] = person;
  for (LotResult& lot : books.results) identify(lot, roster, resolve);
  for (Agreement& one : std::exchange(books.agreements, {})) {
    const Paddle entered = one.paddle;
    if (!identify(one.party, one.paddle, roster, resolve)) continue;
    // A merge can free the paddle. Its status then moves to the person's other one, but reissues no invoice.
    if (has(books.level, Feature::merged_invoices) && one.paddle != entered && has_own_invoice(books, one, resolve) &&
        was_billed_without(books, one.paddle, one.tax_status, true))
      continue;
    books.agreements.push_back(std::move(one));
  }
  share_tax_statuses(books);
}

void follow_new_keys(std::vector<Statement>& statements, const sale::Roster& roster) {
  for (Statement& one : statements) {
    Party& party = one.document.party;
    // The ledger can be ahead of the sale for a person, because it follows merges itself.
    if (!party.key.is_set() || party.key.kind == PartyKind::person) continue;
    const SaleParty* now = is_for_consignor(one.document.kind) ? roster.seller(party.account)
                                                               : roster.bidder(one.document.paddle, {party.key});
    if (now != nullptr && sale::has_had(*now, party.key)) party.key = now->key;
  }
}

PartyKey recipient_of(const Document& document) {
  const Party& party = document.party;
  if (party.key.is_set()) return party.key;
  if (party.person != 0 || document.sale.empty()) return PartyKey::of_account(party.account, party.person);
  return PartyKey::of_name(party.account);
}

}  // namespace gavel::ledger
