#include "node/ledger/shop_invoices.hpp"

#include <algorithm>
#include <utility>

namespace gavel::ledger {
namespace {

Document invoice_for(const shop::Purchase& purchase, const Party& buyer, const Settings& settings, WallTime now) {
  Document invoice;
  for (const shop::Line& line : purchase.lines) {
    const Money price{line.price.minor * line.units, line.price.currency};
    if (invoice.lines.empty())
      invoice = shop_invoice(settings, buyer, line.name, line.units, price, now);
    else
      invoice.lines.push_back(shop_line(settings, buyer, line.name, line.units, price.minor));
  }
  invoice.supplied = purchase.made;
  return invoice;
}

}  // namespace

void ShopInvoices::on_settings(const Context& context, const Settings& settings) {
  const Party& issuer = settings.issuer.party;
  if ((!issuer.name.empty() || !issuer.company.empty()) && !start_.find(1)) start_.insert({1, context.time});
}

Reply ShopInvoices::on(const Context& context, const RecordPurchases& record, const Settings& settings) {
  if (record.restored_cluster) store_.numbering().on_restored_cluster(context);
  const auto start = start_.find(1);
  PartiesNeeded needed;
  for (const shop::Purchase& purchase : record.purchases) {
    const std::string key = shop::charge_key(purchase);
    if (recorded_.find(key)) continue;
    Document invoice;
    if (start && purchase.made >= start->time && !purchase.lines.empty()) {
      const auto buyer = std::ranges::find(record.parties, purchase.buyer, &Party::account);
      if (buyer == record.parties.end()) {
        needed.parties.push_back({0, purchase.buyer});
        continue;
      }
      invoice = invoice_for(purchase, *buyer, settings, context.time);
      invoice.zone = record.zone;
      // If the invoice is refused, the payment is still recorded, so that it can be refunded.
      invoice = store_.issue(context, std::move(invoice)).value_or(Document());
      if (invoice.id != 0)
        store_.add_payment({.document = invoice.id,
                            .time = context.time,
                            .amount = purchase.total.minor,
                            .method = Method::service,
                            .reference = key});
    }
    recorded_.insert({key, invoice.id});
    Events unused;
    store_.cards().adopt(context,
                         {.key = key,
                          .document = invoice.number,
                          .description = "shop purchase " + std::to_string(purchase.number),
                          .payer = purchase.buyer,
                          .amount = purchase.total,
                          .state = cards::CardState::paid,
                          .started = purchase.made},
                         unused);
  }
  if (needed.parties.empty()) return Done{};
  return needed;
}

}  // namespace gavel::ledger
