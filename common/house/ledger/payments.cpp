// Payments that staff enter, and transfers between the documents of one party.
#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/books.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/replacements.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {
namespace {

/// A document's balance while transfers are planned.
struct Balance {
  const Document* document = nullptr;
  Amount amount = 0;
  std::size_t payments = 0;
};

std::vector<Balance> balances_of(const std::vector<Statement>& statements) {
  std::vector<Balance> balances;
  for (const Statement& statement : statements)
    if (const Amount amount = balance_of(statement); amount != 0)
      balances.push_back({&statement.document, amount, statement.payments.size()});
  return balances;
}

/// One place stays free for the payment that settles the document.
bool can_transfer(const Balance& from, const Balance& to) {
  return from.document->currency == to.document->currency && std::max(from.payments, to.payments) + 1 < kMaxPayments;
}

Payment book(Balance& balance, Amount amount, Method method, std::string reference, WallTime now) {
  balance.amount -= amount;
  ++balance.payments;
  return {.document = balance.document->id,
          .time = now,
          .amount = amount,
          .method = method,
          .reference = std::move(reference)};
}

std::string name_of(const Balance& balance) {
  return std::string(words_for(balance.document->kind)) + " " + balance.document->number;
}

bool have_same_recipient(const Document& one, const Document& other) {
  if (one.kind != other.kind) return false;
  if (one.kind == DocumentKind::invoice && !one.sale.empty() && one.sale == other.sale)
    return is_billed_to(one, other.paddle, other.party);
  return is_same_party(one.party, other.party);
}

/// A draft has no ID. It uses up an excess, but gets no payment.
void move_excesses(std::vector<Balance>& balances, bool to_replacements, WallTime now, std::vector<Payment>& payments) {
  for (Balance& from : balances) {
    for (auto to = balances.begin(); to != balances.end() && from.amount < 0; ++to) {
      if (to->amount <= 0 || !can_transfer(from, *to)) continue;
      if (to_replacements ? !replaces(*to->document, *from.document)
                          : !have_same_recipient(*from.document, *to->document))
        continue;
      const Amount amount = std::min(to->amount, -from.amount);
      const std::array rows{book(from, -amount, Method::offset, "to " + name_of(*to), now),
                            book(*to, amount, Method::offset, "from " + name_of(from), now)};
      if (!to_replacements || to->document->id != 0) payments.insert(payments.end(), rows.begin(), rows.end());
    }
  }
}

}  // namespace

bool replaces(const Document& later, const Document& earlier) {
  if ((later.id != 0 && later.id < earlier.id) || !have_same_recipient(earlier, later)) return false;
  std::set<Item> items;
  for (const Line& line : earlier.lines)
    if (line.kind != LineKind::unsold && !is_reduction(line)) items.insert(item_of(line));
  return std::ranges::any_of(later.lines, [&items](const Line& line) { return items.contains(item_of(line)); });
}

std::vector<Payment> offsets_due(const std::vector<Statement>& statements, WallTime now) {
  std::vector<Balance> balances = balances_of(statements);
  std::vector<Payment> payments;
  move_excesses(balances, false, now, payments);
  return payments;
}

std::vector<Payment> offsets_following_lines(const std::vector<Statement>& statements,
                                             const std::vector<Document>& drafts, WallTime now) {
  std::vector<Balance> balances = balances_of(statements);
  const std::size_t issued = balances.size();
  for (const Document& draft : drafts)
    if (draft.corrects == 0 && total_of(draft) > 0) balances.push_back({&draft, total_of(draft)});
  std::vector<Payment> payments;
  move_excesses(balances, true, now, payments);
  balances.resize(issued);
  move_excesses(balances, false, now, payments);
  return payments;
}

std::vector<Payment> nettings_due(const std::vector<Statement>& statements, const std::optional<Party>& only,
                                  WallTime now) {
  std::vector<Balance> balances = balances_of(statements);
  std::vector<Payment> payments;
  for (Balance& from : balances) {
    const Party& consignor = from.document->party;
    if (from.document->kind != DocumentKind::settlement || (consignor.person == 0 && consignor.account.empty()) ||
        (only && !is_same_party(*only, consignor)))
      continue;
    for (auto to = balances.begin(); to != balances.end() && from.amount > 0; ++to) {
      if (to->document->kind != DocumentKind::invoice || to->amount <= 0 || !can_transfer(from, *to) ||
          !is_same_party(consignor, to->document->party))
        continue;
      const Amount amount = std::min(to->amount, from.amount);
      payments.push_back(book(from, amount, Method::netting, "to " + name_of(*to), now));
      payments.push_back(book(*to, amount, Method::netting, "from " + name_of(from), now));
    }
  }
  return payments;
}

std::vector<Payment> netting_reversals_due(const std::vector<Statement>& statements, WallTime now) {
  std::vector<Balance> balances = balances_of(statements);
  std::vector<Payment> payments;
  // An offset may have moved the netted amount to a reissued document, so all of the party's settlements count.
  const auto netted_for = [&](const Party& party) {
    Amount sum = 0;
    for (const Statement& one : statements) {
      if (one.document.kind != DocumentKind::settlement || !is_same_party(one.document.party, party)) continue;
      for (const Payment& payment : one.payments) sum += payment.method == Method::netting ? payment.amount : 0;
      for (const Payment& payment : payments) sum += payment.document == one.document.id ? payment.amount : 0;
    }
    return sum;
  };
  for (Balance& to : balances) {
    if (to.document->kind != DocumentKind::settlement) continue;
    for (auto from = balances.begin(); from != balances.end() && to.amount < 0; ++from) {
      if (from->document->kind != DocumentKind::invoice || from->amount >= 0 || !can_transfer(*from, to) ||
          !is_same_party(to.document->party, from->document->party))
        continue;
      const Amount amount = std::min({-to.amount, -from->amount, netted_for(to.document->party)});
      if (amount <= 0) break;
      payments.push_back(book(*from, -amount, Method::netting, "to " + name_of(to), now));
      payments.push_back(book(to, -amount, Method::netting, "from " + name_of(*from), now));
    }
  }
  return payments;
}

Result<Payment> payment_for(const Statement& statement, const PaymentEntry& entry, WallTime now) {
  const Document& document = statement.document;
  const std::string kind(words_for(document.kind));
  const auto money = [&](Amount amount) { return format({std::max<Amount>(amount, 0), document.currency}); };
  if (document.kind == DocumentKind::credit_note || document.kind == DocumentKind::settlement_correction)
    return fail("document_is_correction"_code, document.number + " is a " + kind + " and cannot be paid; use the " +
                                                   (is_for_consignor(document.kind) ? "settlement" : "invoice") +
                                                   " that it corrects, " + document.corrects_number);
  const bool settles = entry.amount == 0 || entry.amount == (entry.refund ? -1 : 1) * balance_of(statement);
  if (statement.payments.size() >= kMaxPayments && !(settles && entry.may_settle_when_full))
    return fail("too_many_payments"_code, "cannot add a payment: the " + kind + " has reached its limit of " +
                                              std::to_string(kMaxPayments) + " payments");
  if (entry.method == Method::service || entry.method == Method::offset || entry.method == Method::netting)
    return fail("payment_method_invalid"_code,
                "you can record only payments by bank transfer, cash, card terminal or cheque");
  if (!is_plain_text(entry.reference, 0, sale::kMaxName))
    return fail("payment_reference_invalid"_code,
                "the payment reference must be plain text of at most " + std::to_string(sale::kMaxName) + " bytes");
  if (!entry.reference.empty() && std::ranges::any_of(statement.payments, [&](const Payment& one) {
        return one.reference == entry.reference && (one.amount < 0) == entry.refund && !is_reversal(one) &&
               !is_reversed(statement, one);
      }))
    return fail("payment_reference_reused"_code, "payment '" + entry.reference + "' is already recorded on this " +
                                                     kind + "; use another reference for a new payment");
  if (entry.amount < 0 || (entry.allow_excess && entry.amount > sale::kMaxAmount))
    return fail("amount_invalid"_code, "the amount must be between 0 and " + money(sale::kMaxAmount));

  const Amount balance = balance_of(statement);
  const Amount amount = entry.amount != 0 ? entry.amount : entry.refund ? -balance : balance;
  if (entry.refund) {
    if (amount <= 0) return fail("not_overpaid"_code, "the " + kind + " is not overpaid; specify the amount to refund");
    // A document whose total is negative owes money although nothing was paid.
    if (const Amount most = std::max(paid_of(statement), -balance); amount > most)
      return fail("refund_too_large"_code, "the refund exceeds the " + money(most) + " paid on this " + kind);
  } else {
    if (amount <= 0) return fail("nothing_due"_code, "the " + kind + " has no balance due, so there is nothing to pay");
    if (amount > balance && !(entry.allow_excess && document.kind == DocumentKind::invoice))
      return fail("payment_exceeds_balance"_code, "the payment exceeds the balance due of " + money(balance));
  }
  return Payment{.document = document.id,
                 .time = now,
                 .amount = entry.refund ? -amount : amount,
                 .method = entry.method,
                 .reference = entry.reference};
}

}  // namespace gavel::ledger
