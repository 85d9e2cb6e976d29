#include "common/house/ledger/journal.hpp"

#include <algorithm>
#include <map>

#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {
namespace {

Account account_of(const Line& line) {
  switch (line.kind) {
    case LineKind::lot:
    case LineKind::unsold:
      // Only the shop numbers its lot lines. Its invoice booked this lot as income before staff entered the seller.
      if (line.extra != 0 && line.ownership != Ownership::consigned) return Account::shop;
      return line.ownership == Ownership::consigned ? Account::unsettled
             : line.ownership == Ownership::own     ? Account::own_lots
                                                    : Account::donated_lots;
    case LineKind::shipping:
      return Account::shipping;
    case LineKind::fee:
      return Account::fees;
    case LineKind::discount:
    case LineKind::allowance:
      return Account::discounts;
    case LineKind::donation:
      return Account::donations;
    case LineKind::royalty:
      return Account::royalties;
    case LineKind::goods:
      break;
  }
  // The shop owes what it sells for a seller or a consignor.
  return line.extra != 0 && line.ownership == Ownership::consigned ? Account::unsettled : Account::shop;
}

Account account_of(Method method) {
  constexpr std::array kByMethod{Account::bank,          Account::cash,    Account::card_online, Account::transfers,
                                 Account::card_terminal, Account::cheques, Account::transfers};
  static_assert(kByMethod.size() == kMethodNames.size());
  return kByMethod[static_cast<std::size_t>(method)];
}

Account account_of(const Payment& payment) {
  const PaymentFacts facts = classify(payment);
  if (facts.kind == PaymentKind::write_off) return Account::write_offs;
  for (const Account account : {Account::unsettled, Account::shop, Account::own_lots, Account::donated_lots})
    if (facts.kind == PaymentKind::rebooking && facts.counterpart == words_for(account)) return account;
  return account_of(payment.method);
}

/// The code of the line's amount or premium, which is taxed at `rate`.
std::string supply_code_of(const Line& line, TaxRate rate, TaxSide side) {
  const Treatment& treatment = line.treatment;
  const bool is_taxed = rate != TaxRate{};
  if (!is_taxed && (side == TaxSide::input || line.kind == LineKind::donation || line.kind == LineKind::royalty))
    return {};
  if (treatment.included) return "margin";
  if (is_taxed) return "taxed";
  // A treatment with a legal notice is an exemption. A tax return lists each exemption separately.
  const bool is_exemption = !treatment.wording.empty() || treatment.name == "export" || treatment.name == "intra-eu" ||
                            treatment.name == "exempt";
  return is_exemption ? treatment.name : "untaxed";
}

void post(std::vector<JournalRow>& rows, JournalRow row, Account account, Amount amount, TaxRate rate = {},
          TaxSide side = TaxSide::output) {
  if (amount == 0) return;
  row.account = account;
  row.amount = amount;
  row.tax_rate = rate;
  row.tax_side = side;
  rows.push_back(std::move(row));
}

void post_statement(std::vector<JournalRow>& rows, const Statement& statement) {
  const Document& document = statement.document;
  const bool is_consignors = is_for_consignor(document.kind);
  const Account personal = is_consignors ? Account::consignors : Account::buyers;
  const Amount debit = is_consignors ? -1 : 1;  // The sign of the party's own account.
  const JournalRow head{.transaction = document.number,
                        .time = document.issued,
                        .zone = document.zone,
                        .document = document.number,
                        .entry = std::string(words_for(document.kind)),
                        .sale = document.sale,
                        .party = display_name(document.party),
                        .party_id = recipient_of(document).text(),
                        .vat_id = document.party.vat_id,
                        .description = document.reason,
                        .currency = document.currency,
                        .original = document.corrects_number.empty() ? document.number : document.corrects_number,
                        .is_consignors = is_consignors,
                        .supplied = document.supplied};
  post(rows, head, personal, debit * total_of(document));
  for (const Line& line : document.lines) {
    JournalRow row = head;
    row.lot = line.lot;
    row.extra = line.extra;
    row.description = line.description;
    row.treatment = line.treatment.name;
    const bool is_bought = is_consignors && (line.kind == LineKind::lot || line.kind == LineKind::goods);
    const TaxSide side = is_bought ? TaxSide::input : TaxSide::output;
    const Account premium = line.kind == LineKind::allowance || line.kind == LineKind::discount ? Account::discounts
                            : is_consignors                                                     ? Account::commission
                                                                                                : Account::premium;
    row.supply_code = supply_code_of(line, line.treatment.hammer_tax(), side);
    post(rows, row, account_of(line), -debit * line.amount, line.treatment.hammer_tax(), side);
    post(rows, row, Account::tax, -debit * line.amount_tax, line.treatment.hammer_tax(), side);
    row.supply_code = supply_code_of(line, line.treatment.premium_tax(), TaxSide::output);
    post(rows, row, premium, -debit * line.premium, line.treatment.premium_tax());
    post(rows, row, Account::tax, -debit * line.premium_tax, line.treatment.premium_tax());
  }
  std::size_t position = 0;
  for (const Payment& payment : statement.payments) {
    ++position;
    if (payment.state != PaymentState::made) continue;
    JournalRow row = head;
    row.time = payment.time;
    row.supplied = {};
    row.payment = payment.id;
    row.transaction += "/" + std::to_string(position);
    row.description = payment.is_write_off() ? payment.reason : payment.reference;
    const Account account = account_of(payment);
    if (account == Account::write_offs)
      row.entry = kWriteOff;
    else if (account == Account::transfers || payment.method == Method::offset)
      row.entry = words_for(payment.method);
    else if (is_reversal(payment))
      row.entry = "reversal";
    else if (is_consignors)
      row.entry = payment.amount < 0 ? "repayment" : "payout";
    else
      row.entry = payment.amount < 0 ? "refund" : "payment";
    post(rows, row, account, debit * payment.amount);
    post(rows, row, personal, -debit * payment.amount);
  }
}

}  // namespace

std::string_view words_for(Account account) {
  constexpr std::array<std::string_view, kAccounts> kNames{
      "buyers",     "consignors", "unsettled lots", "tax",  "resale royalties", "premium",
      "commission", "own lots",   "donated lots",   "shop", "shipping",         "fees",
      "discounts",  "donations",  "bank",           "cash", "card online",      "card terminal",
      "cheques",    "transfers",  "write-offs"};
  return kNames[static_cast<std::size_t>(account)];
}

std::vector<JournalRow> journal_of(const std::vector<Statement>& statements) {
  std::vector<JournalRow> rows;
  for (const Statement& statement : statements) post_statement(rows, statement);
  std::ranges::stable_sort(rows, {}, &JournalRow::time);
  return rows;
}

std::vector<Summary> summaries_of(const std::vector<Statement>& statements) {
  std::map<Currency, Summary> by_currency;
  for (const Statement& statement : statements) {
    Summary& summary = by_currency[statement.document.currency];
    summary.currency = statement.document.currency;
    (is_for_consignor(statement.document.kind) ? summary.settled : summary.invoiced) += total_of(statement.document);
    (is_for_consignor(statement.document.kind) ? summary.to_reclaim : summary.to_refund) -=
        std::min<Amount>(balance_of(statement), 0);
    std::vector<JournalRow> rows;
    post_statement(rows, statement);
    for (const JournalRow& row : rows) {
      if (is_income(row.account)) summary.income -= row.amount;
      if (row.account == Account::unsettled) summary.unsettled -= row.amount;
      if (row.account == Account::tax) summary.tax -= row.amount;
      if (row.account == Account::royalties) summary.royalties -= row.amount;
      if (row.account == Account::write_offs) summary.written_off += row.amount;
      if (row.account == Account::buyers) summary.buyers_owe += row.amount;
      if (row.account == Account::consignors) summary.owed_to_consignors -= row.amount;
    }
  }
  std::vector<Summary> summaries;
  for (const auto& [currency, summary] : by_currency) summaries.push_back(summary);
  return summaries;
}

}  // namespace gavel::ledger
