#include "client/house/office/books/sale_row.hpp"

#include <algorithm>

#include "client/house/office/invoice.hpp"
#include "client/print/times.hpp"

namespace gavel::office {
namespace {

std::string from_price(sale::Amount from, Currency currency) {
  return from == 0 ? "" : format_amount({from, currency}) + ":";
}

/// "25% 1000.00:20%", which parse_bands() reads.
std::string bands_as_typed(const std::optional<sale::Bands>& bands, Currency currency) {
  if (!bands) return {};
  std::vector<std::string> words;
  for (const auto& band : *bands) words.push_back(from_price(band.from, currency) + print_rate(band.rate));
  return words.empty() ? print_rate(0) : cli::joined(words, " ");
}

SaleRow& add_field(SaleRow& row, const LotField& field, const sale::LotTerms& lot) {
  const std::string name(field.key);
  const char* key = name.c_str();
  switch (field.type) {
    case FieldType::line:
    case FieldType::paragraphs:
      return row.text(key, lot.*field.member.text);
    case FieldType::amount:
      return row.money_if_any(key, lot.*field.member.amount);
    case FieldType::start:
      return row.money(key, lot.start_price.minor);
    case FieldType::steps:
      return row.text(key, print_steps(lot.steps, lot.start_price.currency));
    case FieldType::quantity:
      return row.count(key, lot.quantity);
    case FieldType::picture:
      return row.text(key, lot.picture);
    case FieldType::kind:
      return row.text(key, words_for(lot.kind));
    case FieldType::tax_basis:
      return row.text(key, words_for(lot.taxed));
    case FieldType::interval:
      return row.span(key, lot.every);
    case FieldType::premium:
      return row.text(key, bands_as_typed(lot.billing.premium, lot.start_price.currency));
    case FieldType::commission:
      return row.text(key, bands_as_typed(lot.billing.commission, lot.start_price.currency));
    case FieldType::tax_treatment:
      return row.text(key, lot.billing.tax_treatment);
    case FieldType::ownership:
      return row.text(key, lot.billing.ownership == sale::Ownership::consigned ? "" : words_for(lot.billing.ownership));
    case FieldType::resale_right:
      return row.text(key,
                      lot.billing.resale_right == sale::ResaleRight::none ? "" : words_for(lot.billing.resale_right));
    case FieldType::live:
      return row.text(key, lot.is_live() ? "yes" : "");
    case FieldType::currency:  // Each amount adds it.
    case FieldType::estimate:  // These three exist only in imports.
    case FieldType::lot_suffix:
    case FieldType::no_buy_now:
      break;
  }
  return row;
}

}  // namespace

SaleRow& SaleRow::text(const char* key, std::string_view value) {
  if (value.empty())
    row.field(key) = nullptr;
  else
    row.field(key).emplace<std::string>(value);
  return *this;
}
SaleRow& SaleRow::count(const char* key, std::uint64_t value) {
  row.field(key) = value;
  return *this;
}
SaleRow& SaleRow::flag(const char* key, bool value) {
  row.field(key) = value;
  return *this;
}
SaleRow& SaleRow::number(const char* key, std::uint64_t value) {
  return value == 0 ? text(key, {}) : count(key, value);
}
SaleRow& SaleRow::time(const char* key, WallTime value) {
  return text(key, value == WallTime{} ? "" : cli::iso(value));
}
SaleRow& SaleRow::span(const char* key, Duration value) {
  return text(key, value == Duration{} ? ""
                   : value % 1s == 0s  ? cli::print(value)
                                       : std::to_string(value / 1ms) + "ms");
}
SaleRow& SaleRow::money(const char* key, sale::Amount value) {
  text(key, format({value, currency_}));
  row.field(std::string(key) + "_minor") = value;
  return text("currency", currency_.code());
}
SaleRow& SaleRow::money_if_any(const char* key, sale::Amount value) {
  return value == 0 ? text(key, {}) : money(key, value);
}
SaleRow& SaleRow::charges(const sale::Charges& charges) {
  return money("hammer", charges.hammer)
      .money("premium", charges.premium)
      .money("tax", charges.tax)
      .money("total", charges.total());
}
SaleRow& SaleRow::fields(const sale::LotTerms& lot, unsigned use) {
  for (const LotField& field : lot_fields())
    if ((field.uses & use) != 0) add_field(*this, field, lot);
  return *this;
}

SaleRow bid_row(const sale::Offer& bid, const sale::Bids& among, Currency currency) {
  SaleRow out(currency);
  out.count("ordinal", bid.ordinal)
      .time("time", bid.time)
      .number("paddle", bid.paddle)
      .money_if_any("amount", bid.amount)
      .flag("maximum", bid.maximum)
      .text("via", words_for(bid.via))
      .flag("voided", std::ranges::binary_search(among.voided, bid.ordinal))
      .flag("at_price", among.at_prices)
      .flag("outbid", std::ranges::binary_search(among.outbid, bid.ordinal))
      .count("slot", bid.slot.value)
      .count("session", bid.session.value)
      .count("number", bid.request.value);
  if (among.at_prices) out.text("maximum", {});  // Whether it was a maximum bid is private.
  return out;
}

std::string print_steps(const sale::Steps& steps, Currency currency) {
  std::vector<std::string> words;
  for (const auto& one : steps) words.push_back(from_price(one.from, currency) + format_amount({one.step, currency}));
  return cli::joined(words, " ");
}

std::string print_bands(const sale::Bands& bands, Currency currency) {
  std::vector<std::string> words;
  for (const auto& band : bands)
    words.push_back(print_rate(band.rate) +
                    (band.from == 0 ? "" : " of what is above " + format_amount({band.from, currency})));
  return cli::joined(words);
}

}  // namespace gavel::office
