#include "node/house/ledger/obligations.hpp"

#include <algorithm>

#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {
namespace {

std::string open_document(const DocumentTable& documents, const std::string& account, std::uint64_t person) {
  for (auto rows = documents.of_recipient(account, person, 0); !rows.empty();
       rows = documents.of_recipient(account, person, rows.back().id)) {
    for (const DocumentRow& row : rows) {
      const Statement one = documents.statement(row);
      const Amount balance = balance_of(one);
      if (balance == 0 && !is_being_paid(one)) continue;
      if (is_for_consignor(one.document.kind))
        return (balance < 0 ? "the repayment of settlement " : "the payout of settlement ") + row.number;
      return (balance < 0 ? "the refund of invoice " : "the payment of invoice ") + row.number;
    }
  }
  return {};
}

bool is_checked_person(const PartyKey& key, const CheckUnpaid& check) {
  return std::ranges::count(check.people, key.person) > 0 || key == PartyKey::of_account(check.account);
}

/// In an archived sale, only the lots count for which the house has, or still expects, the buyer's money.
std::string document_to_issue(const Store& store, const std::string& id, const CheckUnpaid& check, bool is_archived) {
  const auto is_person = [&check](const Party& party, bool by_name) {
    if (party.key.is_set()) return is_checked_person(party.key, check);
    if (party.person != 0) return std::ranges::count(check.people, party.person) > 0;
    return by_name && !check.account.empty() && is_same_party(party, {0, check.account});
  };
  const auto buys = [&](const PassedLot& lot) { return is_person(lot.result.buyer, !lot.without_account); };
  const auto sells = [&](const PassedLot& lot) {
    return lot.result.billing.ownership == Ownership::consigned && is_person(lot.result.consignor, true);
  };
  std::vector<PassedLot> lots = store.results().lots_of(id);
  if (const sale::Roster roster = store.results().roster_of(id); !roster.empty()) {
    const ResolveKey resolve = store.parties().resolver();
    for (PassedLot& lot : lots) {
      identify(lot.result, roster, resolve);
      // A seller from before level 4 may be the account with that name, until staff confirm who it is.
      const SaleParty* seller = roster.seller(lot.result.consignor.account);
      if (seller != nullptr && seller->unconfirmed) lot.result.consignor.key = {};
    }
  }
  std::erase_if(
      lots, [&](const PassedLot& lot) { return lot.result.state != sale::State::sold || !(buys(lot) || sells(lot)); });
  if (lots.empty()) return {};

  const std::vector<Statement> statements = store.documents().of_sale(id);
  const StandingLines invoiced = standing_lines(statements, DocumentKind::invoice);
  const StandingLines settled = standing_lines(statements, DocumentKind::settlement);
  for (const PassedLot& lot : lots) {
    const auto lacks = [&lot](const StandingLines& lines, const Party& party) {
      const auto found = lines.find({LineKind::lot, lot.result.lot, 0});
      return found == lines.end() || found->second.line->amount != lot.result.hammer ||
             !is_same_party(found->second.statement->document.party, party);
    };
    const auto named = [&](std::string what) { return what.append(lot.result.lot).append(" in sale ").append(id); };
    if (is_archived) {
      const auto billed = invoiced.find({LineKind::lot, lot.result.lot, 0});
      if (billed == invoiced.end() || !sells(lot) || !lacks(settled, lot.result.consignor)) continue;
      if (const ReceivedMoney money = received_money(*billed->second.statement); money.amount > 0 || money.open > 0)
        return named("the settlement of lot ") + ", which is archived and must be reopened first";
      continue;
    }
    if (buys(lot) && lacks(invoiced, lot.result.buyer)) return named("the invoice for lot ");
    if (sells(lot) && lacks(settled, lot.result.consignor)) return named("the settlement of lot ");
  }
  return {};
}

}  // namespace

std::string first_obligation(const Store& store, const CheckUnpaid& check, Level level) {
  for (const std::uint64_t person : check.people.empty() ? std::vector<std::uint64_t>{0} : check.people)
    if (auto what = open_document(store.documents(), check.account, person); !what.empty()) return what;
  for (const SaleState& sale : store.results().open_sales())
    if (auto what = document_to_issue(store, sale.terms.sale, check, false); !what.empty()) return what;
  if (!has(level, Feature::received_money)) return {};
  const ResolveKey resolve = store.parties().resolver();
  const auto is_person = [&](const PartyKey& key) { return is_checked_person(resolve(key), check); };
  for (const std::string& id : store.results().closed_sales())
    if (std::ranges::any_of(store.results().sellers_of(id), is_person))
      if (auto what = document_to_issue(store, id, check, true); !what.empty()) return what;
  return {};
}

}  // namespace gavel::ledger
