#include "client/house/office/books/consignor_receipts.hpp"

#include "client/house/office/books/printed_catalogue.hpp"
#include "client/house/office/invoice.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::office {

Book consignments_book(const std::vector<Consignment>& all, Currency currency, bool is_return) {
  Book book{is_return ? "returns" : "consignments",
            "seller lot title quantity estimate_low estimate_high reserve currency",
            is_return ? "no consigned lot is unsold or withdrawn" : "no lot has a consignor"};
  for (const Consignment& one : all)
    for (const sale::LotTerms& lot : one.lots)
      book.rows.push_back(SaleRow(currency)
                              .text("seller", ledger::display_name(one.consignor))
                              .text("lot", lot.number)
                              .text("title", lot.title)
                              .count("quantity", lot.quantity)
                              .money_if_any("estimate_low", lot.estimate_low)
                              .money_if_any("estimate_high", lot.estimate_high)
                              .money_if_any("reserve", lot.reserve)
                              .row);
  return book;
}

Document consignor_receipt(const Consignment& consignment, bool is_return, const SaleRecords& records,
                           const ledger::Issuer& issuer, WallTime now) {
  const Language words(consignment.consignor.language, issuer.party.language);
  const sale::Terms& terms = records.view.terms;
  Document receipt{
      .language = words.code(),
      .created = now,
      .heading = words.say(is_return ? "return_receipt" : "consignment_receipt"),
      .addresses = {address_block(words, "consignor", consignment.consignor, true)},
      .facts = {{words.say("issue_date"), words.date(now, terms.zone.empty() ? records.cluster_zone : terms.zone)},
                {words.say("sale"), terms.title},
                {words.say("lot_count"), std::to_string(consignment.lots.size()), true}},
      .above = words.say(is_return ? "return_text" : "consignment_text"),
      .signatures = {words.say("consignor_signature"), words.say("house_signature")},
      .footer = issuer.footer,
      .page_label = words.say("page")};
  if (!ledger::display_name(issuer.party).empty())
    receipt.addresses.push_back(address_block(words, "from", issuer.party, true));
  receipt.table.columns = {{words.say("lot"), ColumnStyle::key},
                           {words.say("description"), ColumnStyle::title},
                           {words.say("pieces"), ColumnStyle::detail},
                           {words.say("estimate"), ColumnStyle::number},
                           {words.say("reserve"), ColumnStyle::number}};
  for (const sale::LotTerms& lot : consignment.lots)
    receipt.table.rows.push_back(
        {{{lot.number},
          {lot.title, lot.condition.empty() ? "" : words.say("condition", {lot.condition}), picture_of(records, lot)},
          {std::to_string(lot.quantity)},
          {is_return ? "" : estimate_of(lot, records.currency(), words)},
          {is_return || lot.reserve == 0 ? "" : words.money({lot.reserve, records.currency()})}}});
  receipt.table.drop_empty_columns();
  return receipt;
}

}  // namespace gavel::office
