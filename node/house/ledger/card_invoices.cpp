#include "node/house/ledger/card_invoices.hpp"

#include <algorithm>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/totals.hpp"
#include "node/house/ledger/numbering.hpp"

namespace gavel::ledger {
namespace {

/// The description of a card payment ends with an invoice's number.
std::string invoice_named_in(const std::string& text) { return text.substr(text.rfind(' ') + 1); }

}  // namespace

std::vector<cards::InvoiceFunds> linked_invoices(const DocumentTable& documents, const std::string& number) {
  std::vector<cards::InvoiceFunds> linked;
  std::vector<std::string> numbers{number};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const auto invoice = documents.find(numbers[i]);
    if (!invoice || invoice->document.kind != DocumentKind::invoice) continue;
    numbers[i] = invoice->document.number;
    linked.push_back({numbers[i], invoice->document.currency, paid_of(*invoice), balance_of(*invoice)});
    for (const Payment& payment : invoice->payments) {
      const PaymentFacts facts = classify(payment);
      const std::string& other = facts.counterpart;
      if (facts.kind != PaymentKind::offset || std::ranges::count(numbers, other) != 0) continue;
      // Only staff move money between sales, so an excess or a refund stays in the sale that the card paid.
      if (const auto row = documents.row(other); !row || row->sale == invoice->document.sale) numbers.push_back(other);
    }
  }
  return linked;
}

std::vector<Payment> offsets_after_card_change(const DocumentTable& documents, const std::string& number,
                                               WallTime now) {
  std::vector<cards::InvoiceFunds> linked = linked_invoices(documents, number);
  std::vector<Payment> offsets;
  const auto book = [&](cards::InvoiceFunds& invoice, Amount amount, std::string reference) {
    invoice.paid += amount;
    invoice.balance -= amount;
    offsets.push_back({.document = documents.row(invoice.document).value_or(DocumentRow{}).id,
                       .time = now,
                       .amount = amount,
                       .method = Method::offset,
                       .reference = std::move(reference)});
  };
  const auto transfer = [&](cards::InvoiceFunds& from, cards::InvoiceFunds& to, Amount amount) {
    if (amount <= 0) return;
    book(from, -amount, "to invoice " + to.document);
    book(to, amount, "from invoice " + from.document);
  };
  for (auto& from : linked)
    for (auto& to : linked) transfer(from, to, std::min(-from.balance, to.balance));
  // If no excess covers what was paid back, the invoices that received the money are open again.
  for (auto& from : linked)
    transfer(from, linked.front(), std::min({from.paid, -linked.front().paid, linked.front().balance}));
  return offsets;
}

std::optional<std::array<Payment, 2>> offset_back_from_other_sale(const DocumentTable& documents,
                                                                  const std::string& number, WallTime now) {
  const std::vector<cards::InvoiceFunds> linked = linked_invoices(documents, number);
  const Amount missing = linked.empty() ? 0 : std::min(-linked.front().paid, linked.front().balance);
  if (missing <= 0) return {};
  for (const cards::InvoiceFunds& funds : linked) {
    const Statement invoice = documents.find(funds.document).value_or(Statement());
    for (const TransferPart& moved : offsets_by_counterpart(invoice))
      if (const auto other = documents.find(moved.document);
          moved.amount < 0 && other && other->document.sale != invoice.document.sale)
        return offset_rows(invoice.document, other->document, std::min(missing, -moved.amount), now);
  }
  return {};
}

std::string invoice_of_lost_payment(const DocumentTable& documents, const Results& results,
                                    const payment::Status& payment) {
  const auto invoice = documents.find(invoice_named_in(payment.description));
  if (!invoice || invoice->document.kind != DocumentKind::invoice ||
      invoice->document.currency != payment.amount.currency)
    return {};
  const auto state = results.sale(invoice->document.sale);
  if (!state) return {};
  // The description only suggests the invoice. The key proves it: all attempts differ only in their last part.
  const std::string key = payment_key(state->identity, *invoice);
  const auto stem = [](const std::string& text) { return text.substr(0, text.rfind('-')); };
  return stem(key) == stem(payment.key) ? invoice->document.number : std::string();
}

}  // namespace gavel::ledger
