#include "node/shop/deliveries.hpp"

#include <algorithm>

#include "common/text/house/person_details.hpp"
#include "common/text/text.hpp"

namespace gavel::shop {
namespace {

bool is_paid(const Purchase& purchase) {
  return purchase.state == PurchaseState::paid || purchase.state == PurchaseState::done;
}

}  // namespace

Objection check_recipient(const products::Recipient& recipient) {
  if (recipient.name.empty() || !recipient.address.is_complete())
    return Reason{Refusal::bad_field, "the delivery address needs a name, a street, a city and a country"};
  const auto wrong = people::check({.name = recipient.name, .phone = recipient.phone, .delivery = recipient.address});
  return wrong ? Objection(Reason{Refusal::bad_field, wrong->message}) : std::nullopt;
}

DeliveryBook::DeliveryBook(SQLite::Database& database, RowSum& sum, const PurchaseBook& purchases,
                           const ItemOwners& owners, Counters& counters)
    : purchases_(purchases),
      owners_(owners),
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

bool DeliveryBook::has_seller(const Purchase& purchase, const std::string& account) const {
  return std::ranges::any_of(purchase.lines, [&](const Line& line) { return owners_.is_sold_by(account, line); });
}

std::set<std::string> DeliveryBook::shipping_sellers(const Purchase& purchase, const products::MarkShipped& mark,
                                                     bool as_admin) const {
  std::set<std::string> own;
  std::set<std::string> all;
  for (const Line& line : purchase.lines) {
    if (!mark.seller.empty() && line.seller != mark.seller) continue;
    all.insert(line.seller);
    if (owners_.is_of_house(line.item) ? as_admin : line.seller == mark.by.account) own.insert(line.seller);
  }
  return own.empty() && as_admin ? all : own;
}

products::Reply DeliveryBook::mark_shipped(WallTime now, const products::MarkShipped& mark, bool as_admin) {
  const std::string name = "purchase " + std::to_string(mark.purchase);
  const auto purchase = purchases_.find(mark.purchase);
  const auto sellers = purchase ? shipping_sellers(*purchase, mark, as_admin) : std::set<std::string>();
  if (!purchase || sellers.empty())
    return products::Refused{
        Refusal::unknown_purchase,
        "there is no " + name +
            (as_admin && !mark.seller.empty() ? " with an item of that seller" : " with an item of yours")};
  if (!is_paid(*purchase))
    return with_code(
        "not_paid"_code,
        products::Refused{Refusal::conflict, "cannot ship " + name + ": it is not paid. Wait for the payment"});
  if (!is_user_text(mark.tracking, 0, products::kMaxTrackingBytes))
    return products::Refused{Refusal::bad_field, "tracking: expected one line of at most " +
                                                     std::to_string(products::kMaxTrackingBytes) + " bytes"};
  products::Done done;
  for (const std::string& seller : sellers) {
    const auto before = shipments_.find(mark.purchase, seller);
    if (before && (mark.tracking.empty() || mark.tracking == before->tracking)) continue;
    const ShipmentRow row{mark.purchase, seller, before ? before->shipped : now, mark.tracking};
    before ? shipments_.update(*before, row) : shipments_.insert(row);
    done.changed = true;
  }
  return done;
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
      return with_code("shipment_pending"_code, products::Refused{Refusal::conflict, "the shipment of purchase " +
                                                                                         std::to_string(row.purchase)});
  for (const RecipientRow& row : rows) recipients_.remove(row);
  if (!rows.empty()) counters_.set("erasures", erasures() + 1);
  return products::Done{!rows.empty()};
}

std::optional<products::Delivery> DeliveryBook::seen_by(const Caller& by, std::uint64_t number) const {
  const auto purchase = purchases_.find(number);
  if (!purchase) return {};
  const bool sees_all = purchase->buyer == by.account || (products::is_admin(by) && is_paid(*purchase));
  if (!sees_all && !(is_paid(*purchase) && has_seller(*purchase, by.account))) return {};
  products::Delivery delivery{number};
  if (const auto row = recipients_.find(number))
    delivery.recipient = {row->name, {row->street, row->postcode, row->city, row->region, row->country}, row->phone};
  for (const ShipmentRow& row : shipments_of_.all(number))
    if (sees_all || row.seller == by.account) delivery.shipments.push_back({row.seller, row.shipped, row.tracking});
  return delivery;
}

}  // namespace gavel::shop
