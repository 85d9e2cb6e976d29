#include "client/house/office/books/ledger_rows.hpp"

#include "client/house/office/invoice.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::office {
namespace {

using ledger::LineKind;

/// The printed amounts of a document.
struct Sums {
  std::uint64_t lots = 0;
  sale::Amount hammer = 0;
  sale::Amount premium = 0;
  sale::Amount extras = 0;
  sale::Amount tax = 0;
};

Sums sums_of(const ledger::Document& document) {
  Sums sums;
  for (const ledger::Line& stored : document.lines) {
    const ledger::Line line = ledger::as_printed(stored);
    sums.lots += line.kind == LineKind::lot ? 1 : 0;
    (line.kind == LineKind::lot ? sums.hammer : sums.extras) += line.amount;
    (line.kind == LineKind::discount ? sums.extras : sums.premium) += line.premium;
    sums.tax += line.tax();
  }
  return sums;
}

SaleRow head_of(const ledger::Statement& statement, const char* number_key, const char* party_key) {
  const ledger::Document& document = statement.document;
  SaleRow row(document.currency);
  return row.text(number_key, document.number)
      .text("state", document.number.empty() ? "preview" : ledger::state_of(statement))
      .text("corrects", document.corrects_number)
      .time("time", document.issued)
      .number("paddle", document.paddle)
      .text(party_key, document.party.account)
      .text("name", ledger::display_name(document.party));
}

SaleRow& add_balance(SaleRow& row, const ledger::Statement& statement) {
  return row.money("total", ledger::total_of(statement.document))
      .money("credited", statement.credited)
      .money("paid", ledger::paid_of(statement))
      .money("open", ledger::balance_of(statement))
      .money("written_off", ledger::written_off_of(statement));
}

}  // namespace

cli::Row invoice_row(const ledger::Statement& statement) {
  const Sums sums = sums_of(statement.document);
  SaleRow row = head_of(statement, "invoice", "buyer");
  row.count("lots", sums.lots).money("hammer", sums.hammer).money("premium", sums.premium);
  row.money("extras", sums.extras).money("tax", sums.tax);
  std::string decline_reason;
  for (const ledger::Payment& one : statement.payments)
    if (!one.is_rebooking()) decline_reason = one.is_write_off() || ledger::is_reversal(one) ? "" : one.reason;
  return add_balance(row, statement).text("decline_reason", decline_reason).row;
}

cli::Row settlement_row(const ledger::Statement& statement) {
  const Sums sums = sums_of(statement.document);
  SaleRow row = head_of(statement, "settlement", "consignor");
  row.count("lots", sums.lots).money("hammer", sums.hammer).money("commission", sums.premium);
  row.money("fees", sums.extras).money("tax", sums.tax);
  return add_balance(row, statement).row;
}

cli::Row document_row(const ledger::Statement& statement) {
  const ledger::Document& document = statement.document;
  SaleRow row = head_of(statement, "document", "account");
  row.text("type", words_for(document.kind)).text("sale", document.sale).number("person", document.party.person);
  return add_balance(row, statement).time("due", document.due).text("reason", document.reason).row;
}

cli::Row line_row(const ledger::Line& stored, Currency currency) {
  const ledger::Line line = ledger::as_printed(stored);
  return SaleRow(currency)
      .text("type", words_for(line.kind))
      .text("lot", line.lot)
      .text("title", line.description)
      .count("quantity", line.quantity)
      .money("amount", line.amount)
      .money("premium", line.premium)
      .money("tax", line.tax())
      .money("total", line.total())
      .text("treatment", line.treatment.name)
      .text("wording", line.treatment.wording)
      .row;
}

cli::Row payment_row(const ledger::Payment& payment, Currency currency) {
  return SaleRow(currency)
      .time("time", payment.time)
      .money("amount", payment.amount)
      .text("method", payment.is_write_off() ? ledger::kWriteOff : words_for(payment.method))
      .text("state", words_for(payment.state))
      .text("reference", payment.is_write_off() ? payment.reason : payment.reference)
      .number("payment", payment.id)
      .flag("reversal", ledger::is_reversal(payment))
      .row;
}

cli::Row extra_row(const ledger::Extra& extra, Currency currency) {
  return SaleRow(currency)
      .count("id", extra.id)
      .text("type", words_for(extra.kind))
      .number("paddle", extra.paddle)
      .text("consignor", extra.paddle == 0 ? extra.party.account : "")
      .text("text", extra.description)
      .money("amount", extra.amount)
      .text("treatment", extra.treatment)
      .row;
}

cli::Row agreement_row(const ledger::Agreement& agreement, Currency currency) {
  return SaleRow(currency)
      .number("paddle", agreement.paddle)
      .text("name", agreement.party.account)
      .text("tax_status", agreement.tax_status)
      .text("commission", print_bands(agreement.commission.value_or(sale::Bands()), currency))
      .row;
}

FlatRow pickup_row(const ledger::PickupRow& row, Currency currency) {
  return SaleRow(currency)
      .number("paddle", row.paddle)
      .text("name", ledger::display_name(row.buyer))
      .text("lot", row.lot)
      .text("title", row.title)
      .count("quantity", row.quantity)
      .text("invoice", row.invoice)
      .money("open", row.balance)
      .text("state", words_for(row.delivery.state))
      .time("time", row.delivery.time)
      .text("note", row.delivery.note)
      .row;
}

cli::Row summary_row(const ledger::Summary& summary) {
  return SaleRow(summary.currency)
      .money("invoiced", summary.invoiced)
      .money("settled", summary.settled)
      .money("unsettled", summary.unsettled)
      .money("income", summary.income)
      .money("tax", summary.tax)
      .money("royalties", summary.royalties)
      .money("buyers_owe", summary.to_collect())
      .money("to_pay_out", summary.to_pay_out())
      .money("written_off", summary.written_off)
      .money("to_refund", summary.to_refund)
      .money("to_reclaim", summary.to_reclaim)
      .row;
}

cli::Row issuer_row(const ledger::Issuer& issuer) {
  return SaleRow()
      .text("name", issuer.party.company)
      .text("address", issuer.party.address)
      .text("email", issuer.party.email)
      .text("phone", issuer.party.phone)
      .text("vat_id", issuer.party.vat_id)
      .text("bank", issuer.bank)
      .text("note", issuer.note)
      .text("footer", issuer.footer)
      .text("language", issuer.party.language)
      .text("tax_name", issuer.tax_name)
      .text("paper", issuer.letter_paper ? "letter" : "a4")
      .count("due_days", issuer.due_days)
      .flag("charity", issuer.charity)
      .row;
}

cli::Row treatment_row(const ledger::Treatment& treatment) {
  cli::Row row = SaleRow()
                     .text("treatment", treatment.name)
                     .text("hammer", print_rate(treatment.hammer_tax()))
                     .text("premium", print_rate(treatment.premium_tax()))
                     .text("commission", print_rate(treatment.commission_tax()))
                     .text("payout", print_rate(treatment.payout_tax()))
                     .text("tax", treatment.included ? "included" : "shown")
                     .text("quoted", treatment.gross_premium ? "gross" : "net")
                     .text("wording", treatment.wording)
                     .row;
  row["translations"] = cli::Row::object();
  for (const ledger::Translation& one : treatment.translations) row["translations"][one.language] = one.text;
  return row;
}

cli::Row tax_table_row(const ledger::TaxTable& table) {
  const ledger::RoyaltyScale& scale = table.royalty;
  return SaleRow(scale.currency)
      .text("title", table.title)
      .flag("example", table.example)
      .text("services", table.services)
      .text("shop", table.shop)
      .text("royalty", print_bands(scale.bands, scale.currency))
      .money_if_any("royalty_from", scale.threshold)
      .money_if_any("royalty_cap", scale.cap)
      .row;
}

}  // namespace gavel::office
