#include "common/house/ledger/totals.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace gavel::ledger {
namespace {

void add_to(std::vector<TaxTotal>& rows, const Treatment& treatment, TaxRate rate, Amount net, Amount tax,
            bool is_input = false) {
  if (net == 0 && tax == 0) return;
  if (treatment.included) rate = {};
  auto row = std::ranges::find_if(rows, [&](const TaxTotal& one) {
    return one.rate == rate && one.included == treatment.included && one.wording == treatment.wording &&
           one.is_input == is_input;
  });
  if (row == rows.end()) row = rows.insert(rows.end(), {rate, treatment.included, treatment.wording, 0, 0, is_input});
  row->net += net;
  row->tax += tax;
}

}  // namespace

Line as_printed(Line line) {
  if (!line.treatment.included) return line;
  line.amount += std::exchange(line.amount_tax, 0);
  line.premium += std::exchange(line.premium_tax, 0);
  line.treatment.set_line_rates({}, {});
  return line;
}

Document for_recipient(Document document) {
  for (Line& line : document.lines) {
    line = as_printed(std::move(line));
    line.ownership = Ownership::consigned;
    if (!is_for_consignor(document.kind)) line.terms.reset();
  }
  return document;
}

Totals totals_of(const Document& document) {
  Totals totals;
  for (const Line& stored : document.lines) {
    const Line line = as_printed(stored);
    totals.subtotal += line.amount + line.premium;
    totals.tax += line.tax();
    const bool is_input =
        is_for_consignor(document.kind) && line.kind == LineKind::lot && line.treatment.hammer_tax() != TaxRate();
    add_to(totals.by_rate, line.treatment, line.treatment.hammer_tax(), line.amount, line.amount_tax, is_input);
    add_to(totals.by_rate, line.treatment, line.treatment.premium_tax(), line.premium, line.premium_tax);
  }
  totals.total = totals.subtotal + totals.tax;
  std::ranges::stable_sort(totals.by_rate, [](const TaxTotal& one, const TaxTotal& other) {
    return std::tie(one.included, other.rate) < std::tie(other.included, one.rate);
  });
  return totals;
}

Amount total_of(const Document& document) {
  Amount total = 0;
  for (const Line& line : document.lines) total += line.total();
  return total;
}

CharityReceipt& CharityReceipt::operator+=(const CharityReceipt& other) {
  paid += other.paid;
  fair_value += other.fair_value;
  deductible += other.deductible;
  has_unvalued_lots = has_unvalued_lots || other.has_unvalued_lots;
  return *this;
}

CharityReceipt charity_receipt_of(const Document& document) {
  CharityReceipt receipt;
  Amount reductions = 0;
  for (const Line& line : document.lines) {
    const Amount paid = line.amount + line.premium;
    if (line.kind == LineKind::discount || line.kind == LineKind::allowance) reductions -= paid;
    if (line.kind != LineKind::lot && line.kind != LineKind::donation) continue;
    const Amount above = paid - line.fair_value;
    receipt.paid += paid;
    receipt.fair_value += line.fair_value;
    if (line.kind == LineKind::lot && line.fair_value == 0)
      receipt.has_unvalued_lots = true;
    else
      receipt.deductible += paid < 0 ? std::min<Amount>(above, 0) : std::max<Amount>(above, 0);
  }
  receipt.paid -= reductions;
  if (document.kind == DocumentKind::invoice) receipt.paid = std::max<Amount>(receipt.paid, 0);
  receipt.deductible -= reductions;
  receipt.deductible = document.kind == DocumentKind::invoice ? std::max<Amount>(receipt.deductible, 0)
                                                              : std::min<Amount>(receipt.deductible, 0);
  return receipt;
}

Amount paid_of(const Statement& statement) {
  Amount paid = 0;
  for (const Payment& payment : statement.payments)
    if (payment.state == PaymentState::made && !payment.is_write_off()) paid += payment.amount;
  return paid;
}

Amount written_off_of(const Statement& statement) {
  Amount sum = 0;
  for (const Payment& payment : statement.payments)
    if (payment.is_write_off()) sum += payment.amount;
  return sum;
}

Amount balance_of(const Statement& statement) {
  const DocumentKind kind = statement.document.kind;
  if (kind == DocumentKind::credit_note || kind == DocumentKind::settlement_correction) return 0;
  return total_of(statement.document) - statement.credited - paid_of(statement) - written_off_of(statement);
}

bool is_being_paid(const Statement& statement) {
  return std::ranges::any_of(statement.payments, [](const Payment& one) { return sale::is_under_way(one.state); });
}

std::string_view state_of(const Statement& statement) {
  const Document& document = statement.document;
  if (document.kind == DocumentKind::credit_note) return "credit note";
  if (document.kind == DocumentKind::settlement_correction) return "correction";
  const Amount balance = balance_of(statement);
  const bool is_cancelled = statement.credited == total_of(document);
  if (document.kind == DocumentKind::settlement)
    return balance > 0 ? "to pay out" : balance < 0 ? "to reclaim" : is_cancelled ? "cancelled" : "paid out";
  if (is_being_paid(statement)) return "being paid";
  return balance > 0 ? "open" : balance < 0 ? "to refund" : is_cancelled ? "credited" : "settled";
}

const std::string& display_name(const Party& party) {
  return !party.company.empty() ? party.company : !party.name.empty() ? party.name : party.account;
}

}  // namespace gavel::ledger
