#include "node/shop/deliveries.hpp"

#include <algorithm>

#include "common/text/person_details.hpp"
#include "common/text/text.hpp"

namespace gavel::shop {
namespace {

bool is_paid(const Purchase& purchase) {
  return purchase.state == PurchaseState::paid || purchase.state == PurchaseState::done;
}

bool has_seller(const Purchase& purchase, const std::string& account) {
  return std::ranges::count(purchase.lines, account, &Line::seller) > 0;
}

}  // namespace

Objection check_recipient(const products::Recipient& recipient) {
  if (recipient.name.empty() || !recipient.address.is_complete())
    return Reason{Refusal::bad_field, "the delivery address needs a name, a street, a city and a country"};
  const auto wrong = people::check({.name = recipient.name, .phone = recipient.phone, .delivery = recipient.address});
  return wrong ? Objection(Reason{Refusal::bad_field, wrong->message}) : std::nullopt;
}

DeliveryBook::DeliveryBook(SQLite::Database& database, RowSum& sum, const PurchaseBook& purchases, Counters& counters)
    : purchases_(purchases),
      counters_(counters),
      recipients_(database, sum, "CREATE INDEX IF NOT EXISTS recipients_by_buyer ON recipients (buyer, purchase)"),
      shipments_(database, sum),
      of_buyer_(database, "WHERE buyer = ? ORDER BY purchase"),
      shipments_of_(database, "WHERE purchase = ? ORDER BY seller") {}

void DeliveryBook::add(const Purchase& purchase, const products::Recipient& recipient) {
  const people::Address& address = recipient.address;
  recipients_.insert({purchase.number, purchase.buyer, recipient.name, address.street, address.postcode, address.city,
                      address.region, address.country, recipient.phone});
}

products::Reply DeliveryBook::mark_shipped(WallTime now, const products::MarkShipped& mark) {
  const std::string name = "purchase " + std::to_string(mark.purchase);
  const auto purchase = purchases_.find(mark.purchase);
  if (!purchase || !has_seller(*purchase, mark.by.account))
    return products::Refused{Refusal::unknown_purchase, "there is no " + name + " with an item of yours"};
  if (!is_paid(*purchase))
    return products::Refused{Refusal::conflict, "cannot ship " + name + ": it is not paid. Wait for the payment"};
  if (!is_user_text(mark.tracking, 0, products::kMaxTrackingBytes))
    return products::Refused{Refusal::bad_field, "tracking: expected one line of at most " +
                                                     std::to_string(products::kMaxTrackingBytes) + " bytes"};
  const auto before = shipments_.find(mark.purchase, mark.by.account);
  if (!before) {
    shipments_.insert({mark.purchase, mark.by.account, now, mark.tracking});
    return products::Done{true};
  }
  if (mark.tracking.empty() || mark.tracking == before->tracking) return products::Done{false};
  shipments_.update(*before, {mark.purchase, mark.by.account, before->shipped, mark.tracking});
  return products::Done{true};
}

bool DeliveryBook::awaits_shipment(WallTime now, std::uint64_t number) const {
  const auto purchase = purchases_.find(number);
  return purchase && is_paid(*purchase) && now < purchase->made + kShipmentWait &&
         std::ranges::any_of(purchase->lines, [&](const Line& line) { return !shipments_.find(number, line.seller); });
}

products::Reply DeliveryBook::forget(WallTime now, const std::string& buyer) {
  const auto rows = of_buyer_.all(buyer);
  for (const RecipientRow& row : rows)
    if (awaits_shipment(now, row.purchase))
      return products::Refused{Refusal::conflict, "the shipment of purchase " + std::to_string(row.purchase)};
  for (const RecipientRow& row : rows) recipients_.remove(row);
  if (!rows.empty()) counters_.set("erasures", erasures() + 1);
  return products::Done{!rows.empty()};
}

std::optional<products::Delivery> DeliveryBook::seen_by(const std::string& account, std::uint64_t number) const {
  const auto purchase = purchases_.find(number);
  if (!purchase) return {};
  const bool is_buyer = purchase->buyer == account;
  if (!is_buyer && !(is_paid(*purchase) && has_seller(*purchase, account))) return {};
  products::Delivery delivery{number};
  if (const auto row = recipients_.find(number))
    delivery.recipient = {row->name, {row->street, row->postcode, row->city, row->region, row->country}, row->phone};
  for (const ShipmentRow& row : shipments_of_.all(number))
    if (is_buyer || row.seller == account) delivery.shipments.push_back({row.seller, row.shipped, row.tracking});
  return delivery;
}

}  // namespace gavel::shop
