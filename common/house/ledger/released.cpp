#include "common/house/ledger/released.hpp"

#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

Line from_released(const sale::InvoiceLine& old) {
  const sale::Charges& charges = old.charges;
  const bool is_both = old.taxed == sale::Taxed::both;
  Line line{.lot = old.lot, .description = old.title, .amount = charges.hammer, .premium = charges.premium};
  if (old.lot.empty()) line.kind = LineKind::fee;
  const TaxRate rate = TaxRate::of(old.tax_rate, old.tax_tenths);
  line.treatment = {.commission_rate = old.tax_rate, .commission_tenths = old.tax_tenths};
  line.treatment.set_line_rates(is_both ? rate : TaxRate(), rate);
  line.premium_tax = is_both ? sale::tax_on(charges.premium, rate) : charges.tax;
  line.amount_tax = charges.tax - line.premium_tax;
  return line;
}

sale::Method released_method(Method method) {
  if (method <= Method::offset) return static_cast<sale::Method>(method);
  return method == Method::netting ? sale::Method::offset : sale::Method::bank;
}

}  // namespace

SaleTerms terms_of(const sale::Terms& terms) {
  return {terms.sale,       terms.title, terms.limit.currency, terms.zone,      terms.letterhead, terms.premium,
          terms.commission, terms.tax,   terms.tax_treatment,  terms.tax_tenths};
}

LotResult result_of(const sale::LotTerms& lot, sale::State state, Paddle paddle, Amount hammer, WallTime ended) {
  const bool is_sold = state == sale::State::sold;
  return {.lot = lot.number,
          .title = lot.title,
          .quantity = lot.quantity,
          .state = state,
          .ended = ended,
          .hammer = is_sold ? hammer : 0,
          .paddle = is_sold ? paddle : 0,
          .consignor = {.account = lot.seller},
          .taxed = lot.taxed,
          .fair_value = lot.fair_value,
          .billing = lot.billing};
}

Statement from_released(const sale::Invoice& invoice, const SaleTerms& terms) {
  const sale::InvoiceHead head = invoice.head.value_or(sale::InvoiceHead{terms.letterhead, terms.title, terms.zone});
  Statement statement{.credited = invoice.credited};
  statement.document = {.position = invoice.number,
                        .kind = invoice.corrects == 0 ? DocumentKind::invoice : DocumentKind::credit_note,
                        .sale = terms.sale,
                        .sale_title = head.title,
                        .letterhead = head.letterhead,
                        .zone = head.zone,
                        .currency = terms.currency,
                        .issued = invoice.time,
                        .party = {.account = invoice.bidder},
                        .paddle = invoice.paddle};
  for (const sale::InvoiceLine& line : invoice.lines) statement.document.lines.push_back(from_released(line));
  for (const sale::Payment& one : invoice.payments)
    statement.payments.push_back({.time = one.time,
                                  .amount = one.amount,
                                  .method = static_cast<Method>(one.method),
                                  .state = one.state,
                                  .reference = one.reference,
                                  .reason = one.reason});
  return statement;
}

std::vector<Statement> from_released(const std::vector<sale::Invoice>& invoices,
                                     const std::vector<sale::Restore>& restores, const SaleTerms& terms) {
  const auto name_of = [&](const std::string& name, std::uint32_t position) {
    return name.empty() ? sale::invoice_name(terms.sale, restores, position) : name;
  };
  std::vector<Statement> statements;
  for (const sale::Invoice& invoice : invoices) {
    Document& document = statements.emplace_back(from_released(invoice, terms)).document;
    document.id = invoice.number;
    document.number = name_of(invoice.name, invoice.number);
    document.corrects = invoice.corrects;
    document.corrects_number = name_of(invoice.corrects_name, invoice.corrects);
  }
  return statements;
}

sale::Invoice to_released(const Statement& statement) {
  const Document& document = statement.document;
  sale::Invoice invoice{document.position, 0, document.issued, document.paddle, document.party.account};
  invoice.credited = statement.credited;
  invoice.head = {document.letterhead, document.sale_title, document.zone};
  for (const Line& stored : document.lines) {
    const Line line = as_printed(stored);
    const bool is_lot = line.kind == LineKind::lot;
    invoice.lines.push_back({is_lot ? line.lot : "",
                             is_lot || !line.description.empty() ? line.description : std::string(words_for(line.kind)),
                             {line.amount, line.premium, line.tax()},
                             line.treatment.hammer_rate == 0 ? sale::Taxed::premium : sale::Taxed::both,
                             line.treatment.premium_rate,
                             line.treatment.premium_tenths});
  }
  for (const Payment& one : statement.payments)
    if (!one.is_rebooking())
      invoice.payments.push_back(
          {one.time, one.amount, released_method(one.method), one.state, one.reference, one.reason});
  return invoice;
}

}  // namespace gavel::ledger
