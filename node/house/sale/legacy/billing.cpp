#include "node/house/sale/legacy/billing.hpp"

#include <algorithm>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/house/sale/legacy/released_words.hpp"
#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {
namespace {

struct InvoicesRecord {
  std::vector<Invoice> invoices;
  LedgerLink link = {};
  GAVEL_FIELDS(invoices, link);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 1 : 2; }
};

InvoiceLine taken_back(InvoiceLine line) {
  line.charges = {-line.charges.hammer, -line.charges.premium, -line.charges.tax};
  return line;
}

void cancel_charge(Invoice& invoice) {
  for (Payment& one : invoice.payments)
    if (one.state == PaymentState::pending) one.state = PaymentState::cancelling;
}

/// Whether the invoice line still matches the lot's buyer and charges.
bool still_holds(const InvoiceLine& line, Paddle paddle, const LotRecord& lot, const Terms& terms) {
  return paddle == lot.buyer && line.charges == charges_for(lot.price, lot.terms.taxed, terms);
}

/// Whether the invoice's amounts can be added without overflow.
bool is_within_bounds(const Invoice& invoice) {
  constexpr Amount kMostOfInvoice = 4 * kMaxAmount * static_cast<Amount>(Billing::kMostLines);
  const auto is_within = [](Amount amount, Amount most) { return amount >= -most && amount <= most; };
  for (const auto& line : invoice.lines)
    for (const Amount amount : {line.charges.hammer, line.charges.premium, line.charges.tax})
      if (!is_within(amount, 2 * kMaxAmount)) return false;
  Amount paid = 0;
  for (const auto& payment : invoice.payments) {
    if (!is_within(payment.amount, kMostOfInvoice) || !is_within(paid, 2 * kMostOfInvoice)) return false;
    if (payment.state == PaymentState::made) paid += payment.amount;
  }
  return invoice.lines.size() <= Billing::kMostLines && invoice.payments.size() <= Billing::kMostPayments &&
         is_within(invoice.credited, kMostOfInvoice);
}

std::string nothing_due() {
  return worded(released::kNothingDue, "the invoice has no balance due, so there is nothing to pay");
}

}  // namespace

// ---- invoices ---------------------------------------------------------------------------------------------------

std::vector<Invoice> Billing::due(const SaleBook& book, Paddle only) const {
  std::map<std::uint32_t, std::vector<InvoiceLine>> to_credit;
  std::map<Paddle, std::vector<InvoiceLine>> to_bill;
  for (const auto& [number, index] : book.by_number()) {
    const LotRecord& lot = book.lot(index).record();
    const bool bills = lot.state == State::sold && (only == 0 || only == lot.buyer);
    if (const auto billed = billed_.find(number); billed != billed_.end()) {
      const Invoice& invoice = invoices_[billed->second.invoice - 1];
      const InvoiceLine& line = invoice.lines[billed->second.line];
      if (still_holds(line, invoice.paddle, lot, book.terms())) continue;
      if ((bills || only == 0 || only == invoice.paddle) && !broken(Mistake::never_credits))
        to_credit[invoice.number].push_back(taken_back(line));
    }
    if (!bills) continue;
    const Charges charges = charges_for(lot.price, lot.terms.taxed, book.terms());
    to_bill[lot.buyer].push_back({number, lot.terms.title, charges, lot.terms.taxed, book.terms().tax});
  }
  std::vector<Invoice> all;
  const auto write = [&](std::uint32_t corrects, Paddle paddle, const std::vector<InvoiceLine>& lines) {
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const auto number = static_cast<std::uint32_t>(invoices_.size() + all.size() + 1);
      if (i % kMostLines == 0) all.push_back({number, corrects, book.record().now, paddle, book.bidder(paddle).name});
      all.back().lines.push_back(lines[i]);
    }
  };
  for (const auto& [number, lines] : to_credit) write(number, invoices_[number - 1].paddle, lines);
  for (const auto& [paddle, lines] : to_bill) write(0, paddle, lines);
  return all;
}

Result<void> Billing::issue(const SaleBook& book, std::vector<Invoice> due) {
  if (!due.empty() && lines_ >= kMostLinesInAll)
    return fail(worded(released::kTooManyInvoices,
                       "cannot issue invoices: the sale has reached its limit of {0} invoice lines",
                       {kMostLinesInAll}));
  for (Invoice& invoice : due) {
    if (invoice.corrects != 0) {
      invoices_[invoice.corrects - 1].credited -= sum_of(invoice).total();
      cancel_charge(invoices_[invoice.corrects - 1]);
    }
    file(std::move(invoice));
  }
  offset(book);
  return {};
}

void Billing::freeze(const Terms& terms) {
  for (Invoice& invoice : invoices_)
    if (!invoice.head && !link_.moved) invoice.head = {terms.letterhead, terms.title, terms.zone};
}

void Billing::offset(const SaleBook& book) {
  const WallTime now = book.record().now;
  const auto name = [](const Invoice& invoice) { return std::to_string(invoice.number); };
  std::map<Paddle, std::vector<Invoice*>> overpaid;
  for (Invoice& invoice : invoices_)
    if (open_of(invoice) < 0) overpaid[invoice.paddle].push_back(&invoice);
  for (Invoice& to : invoices_) {
    for (Invoice* from : overpaid[to.paddle]) {
      const Amount amount = std::min(open_of(to), -open_of(*from));
      if (amount <= 0 || std::max(to.payments.size(), from->payments.size()) + 1 >= kMostPayments) continue;
      cancel_charge(to);
      from->payments.push_back({now, -amount, Method::offset, PaymentState::made, "to invoice " + name(to)});
      to.payments.push_back({now, amount, Method::offset, PaymentState::made, "from invoice " + name(*from)});
    }
  }
}

void Billing::file(Invoice invoice) {
  for (std::size_t i = 0; i < invoice.lines.size(); ++i) {
    if (invoice.corrects != 0)
      billed_.erase(invoice.lines[i].lot);
    else
      billed_[invoice.lines[i].lot] = {invoice.number, i};
  }
  for (std::size_t i = 0; i < invoice.payments.size(); ++i)
    if (is_under_way(invoice.payments[i].state)) pending_[invoice.payments[i].reference] = {invoice.number, i};
  lines_ += invoice.lines.size();
  invoices_.push_back(std::move(invoice));
}

// ---- payments ---------------------------------------------------------------------------------------------------

bool Billing::awaits_credit(const SaleBook& book, const Invoice& invoice) const {
  return std::ranges::any_of(invoice.lines, [&](const InvoiceLine& line) {
    const auto billed = billed_.find(line.lot);
    return billed != billed_.end() && billed->second.invoice == invoice.number &&
           !still_holds(line, invoice.paddle, book.lot(book.by_number().at(line.lot)).record(), book.terms());
  });
}

Result<Invoice*> Billing::payable(const SaleBook& book, std::uint32_t number) {
  if (number == 0 || number > invoices_.size())
    return fail("unknown_document"_code, "there is no invoice " + std::to_string(number));
  Invoice& invoice = invoices_[number - 1];
  if (invoice.corrects != 0)
    return fail(worded(released::kCreditNote,
                       "{0} is a credit note and cannot be paid; use the invoice that it corrects, {1}",
                       {book.invoice_name(number), book.invoice_name(invoice.corrects)}));
  if (invoice.payments.size() >= kMostPayments)
    return fail(worded(released::kTooManyPayments,
                       "cannot add a payment: the invoice has reached its limit of {0} payments", {kMostPayments}));
  return &invoice;
}

Result<void> Billing::enter(const SaleBook& book, const EnterPayment& payment) {
  const auto found = payable(book, payment.invoice);
  if (!found) return fail(found.error().refusal, found.error().message);
  Invoice& invoice = **found;
  if (payment.method >= Method::service)
    return fail(worded(released::kInvalidPaymentMethod, "you can record only payments by bank transfer or in cash"));
  if (!is_plain_text(payment.reference, 0, kMaxName))
    return fail(worded(released::kInvalidReference, "the payment reference must be plain text of at most {0} bytes",
                       {kMaxName}));
  const auto is_same = [&](const Payment& one) {
    return one.reference == payment.reference && (one.amount < 0) == payment.refund;
  };
  if (!payment.reference.empty() && std::any_of(invoice.payments.begin(), invoice.payments.end(), is_same))
    return fail(worded(released::kDuplicatePayment,
                       "payment {0} is already recorded on this invoice; use another reference for a new payment",
                       {gavel::quoted(payment.reference)}));
  const Amount open = open_of(invoice);
  const Amount amount = payment.amount != 0 ? payment.amount : payment.refund ? -open : open;
  if (amount <= 0 && !payment.refund) return fail(nothing_due());
  if (amount <= 0)
    return fail(worded(released::kNotOverpaid, "the invoice is not overpaid; specify the amount to refund"));
  if (const Amount most = payment.refund ? paid_of(invoice) : open; amount > most) {
    const std::string limit = format({std::max<Amount>(most, 0), book.terms().limit.currency});
    if (payment.refund)
      return fail(worded(released::kRefundTooLarge, "the refund exceeds the {0} paid on this invoice", {limit}));
    return fail(worded(released::kPaymentTooLarge, "the payment exceeds the balance due of {0}", {limit}));
  }
  cancel_charge(invoice);
  invoice.payments.push_back(
      {book.record().now, payment.refund ? -amount : amount, payment.method, PaymentState::made, payment.reference});
  return {};
}

Result<void> Billing::begin(const SaleBook& book, const Pay& pay) {
  const auto found = payable(book, pay.invoice);
  if (!found) return fail(found.error().refusal, found.error().message);
  Invoice& invoice = **found;
  if (invoice.bidder != pay.bidder)
    return fail(worded(released::kNotOwnInvoice, "the invoice does not belong to {0}; check the invoice number",
                       {gavel::quoted(pay.bidder)}));
  if (is_being_paid(invoice) && !broken(Mistake::charges_twice)) return {};
  if (open_of(invoice) <= 0) return fail(nothing_due());
  if (awaits_credit(book, invoice))
    return fail(worded(released::kInvoiceOutdated,
                       "the invoice is out of date because a result or the terms changed; pay after the auction house "
                       "has corrected it"));
  if (invoice.payments.size() >= kMostPayments / 2)
    return fail(worded(released::kTooManyAttempts,
                       "the invoice has too many payment attempts; pay by bank transfer or in cash"));
  const std::string key = "sale-" + print(digest_of(book.signer())) + "-" + std::to_string(invoice.number) + "-" +
                          std::to_string(invoice.payments.size() + 1);
  pending_[key] = {invoice.number, invoice.payments.size()};
  invoice.payments.push_back({book.record().now, open_of(invoice), Method::service, PaymentState::pending, key});
  return {};
}

void Billing::end(const Charged& charged) {
  const auto pending = pending_.find(charged.key);
  if (pending == pending_.end() || is_under_way(charged.outcome)) return;
  Payment& one = invoices_[pending->second.invoice - 1].payments[pending->second.line];
  // A cancelled charge may still get its response. Ignore that, and wait for the refund.
  if (one.state == PaymentState::cancelling && charged.outcome != PaymentState::cancelled) return;
  one.state = charged.outcome;
  if (one.state == PaymentState::declined && is_plain_text(charged.reason, 1, kMaxReason)) one.reason = charged.reason;
  pending_.erase(pending);
}

// ---- snapshots --------------------------------------------------------------------------------------------------

void Billing::append_to(RopeBuilder& snapshot) const {
  append_record(snapshot.text(), wire::encode(InvoicesRecord{invoices_, link_}));
}

Result<void> Billing::read_from(RecordReader& reader, const SaleBook& book) {
  auto record = reader.next_as<InvoicesRecord>();
  if (!record) return fail(record.error().message);
  for (Invoice& invoice : record->invoices) {
    if (invoice.number != invoices_.size() + 1 || invoice.corrects >= invoice.number || invoice.paddle == 0 ||
        invoice.paddle > book.bidders() || !is_within_bounds(invoice))
      return fail("the snapshot contains an invalid invoice");
    file(std::move(invoice));
  }
  link_ = std::move(record->link);
  const auto is_invalid = [&book](const LedgerRequest& request) { return request.paddle > book.bidders(); };
  if (link_.requests.size() > LedgerLink::kMostRequests || link_.outcomes.size() > LedgerLink::kMostOutcomes ||
      std::ranges::any_of(link_.requests, is_invalid))
    return fail("the snapshot contains invalid requests to the ledger");
  return {};
}

}  // namespace gavel::sale
