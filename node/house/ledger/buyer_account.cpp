#include "node/house/ledger/buyer_account.hpp"

#include <algorithm>
#include <set>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {

Result<BuyerAccount> buyer_account(const Store& store, Books books, const std::vector<Delivery>& deliveries,
                                   const AskBuyerAccount& ask) {
  const sale::Roster roster = store.results().roster_of(ask.sale);
  const SaleParty* holder = ask.paddle == 0 ? nullptr : roster.holder(ask.paddle);
  if (holder == nullptr)
    return fail("unknown_paddle"_code, "paddle " + std::to_string(ask.paddle) + " is not registered; check the number",
                ErrorCode::not_found);
  const Party buyer{.account = holder->name, .key = store.parties().resolve(holder->key)};
  const auto is_buyers = [&](const Document& one) {
    return !is_for_consignor(one.kind) && is_billed_to(one, ask.paddle, buyer);
  };

  BuyerAccount account;
  std::set<Paddle> paddles;  // After a merge, a buyer can have several.
  for (const Statement& one : books.statements) {
    if (!is_buyers(one.document)) continue;
    paddles.insert(one.document.paddle);
    account.documents.push_back({for_recipient(one.document), one.credited, one.payments});
  }
  for (const Delivery& one : deliveries)
    if (paddles.contains(one.paddle)) account.deliveries.push_back(one);

  for (LotResult& lot : books.results)
    if (share_invoices(books, lot.paddle, ask.paddle)) lot.buyer.tax_exemption = ask.tax_exemption;
  for (Extra& extra : books.extras)
    if (share_invoices(books, extra.paddle, ask.paddle)) extra.party.tax_exemption = ask.tax_exemption;
  auto due = invoices_due(books, ask.paddle, {});
  if (!due) return fail(due.error().refusal, due.error().message);
  for (Document& draft : *due)
    if (is_buyers(draft)) account.drafts.push_back(for_recipient(std::move(draft)));
  return account;
}

std::vector<SaleParty> paddles_of_buyer(const Store& store, const std::vector<SaleParty>& parties,
                                        const PartyKey& buyer) {
  std::vector<SaleParty> paddles;
  for (const SaleParty& one : parties)
    if (one.paddle != 0 && store.parties().resolve(one.key) == buyer) paddles.push_back(one);
  return paddles;
}

std::vector<Agreement> agreements_for_other_paddles(const Store& store, Agreement agreement) {
  const sale::Roster roster = store.results().roster_of(agreement.sale);
  if (agreement.paddle == 0 || !identify(agreement.party, agreement.paddle, roster, store.parties().resolver()))
    return {};
  std::vector<Agreement> copies;
  for (const SaleParty& other : paddles_of_buyer(store, roster.all(), agreement.party.key)) {
    const Party party{.person = other.key.person, .account = other.name, .key = other.key};
    if (other.paddle != agreement.paddle) copies.push_back({agreement.sale, other.paddle, party, agreement.tax_status});
  }
  return copies;
}

bool may_cashier_remove(const Store& store, const Extra& extra) {
  if (!is_cashiers_line(extra)) return false;
  const SalePart part =
      SalePart{.side = extra.paddle == 0 ? SaleSide::consignors : SaleSide::buyers}.add_extra(extra.id);
  return std::ranges::none_of(store.statements_of(*store.index_of(extra.sale), part), [&extra](const Statement& one) {
    return std::ranges::count(one.document.lines, extra.id, &Line::extra) > 0;
  });
}

}  // namespace gavel::ledger
