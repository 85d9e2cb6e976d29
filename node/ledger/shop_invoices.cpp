#include "node/ledger/shop_invoices.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/ledger/shop_documents.hpp"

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

Document ShopInvoices::issue(const Context& context, const shop::Purchase& purchase, Document draft,
                             const std::vector<consigned::GoodsOwner>& owners, const Settings& settings) {
  // The journal recognizes another owner's goods by a line number together with the ownership `consigned`.
  for (std::size_t i = 0; i < draft.lines.size() && has(context.level, Feature::lot_handover); ++i) {
    draft.lines[i].extra = i + 1;
    draft.lines[i].ownership = Ownership::own;
  }
  std::map<std::uint32_t, handover::Consignment> by_line;
  for (const consigned::GoodsOwner& owner : owners) {
    if (owner.purchase != purchase.number || owner.line >= draft.lines.size()) continue;
    const handover::Consignment& goods = by_line[owner.line] = proceeds_.goods_of(purchase.lines[owner.line], owner);
    draft.lines[owner.line].ownership = goods.lot.billing.ownership;
    tax_as_lot(draft.lines[owner.line], goods, settings, draft.party);
  }
  auto invoice = store_.issue(context, std::move(draft));
  if (!invoice) return {};
  for (auto& [line, goods] : by_line) proceeds_.add(purchase, *invoice, line, std::move(goods));
  return *std::move(invoice);
}

Reply ShopInvoices::on(const Context& context, const RecordPurchases& record, const Settings& settings,
                       const std::vector<consigned::GoodsOwner>& owners) {
  if (record.restored_cluster) store_.numbering().on_restored_cluster(context);
  const auto start = start_.find(1);
  PartiesNeeded needed;
  for (const shop::Purchase& purchase : record.purchases) {
    const std::string key = shop::charge_key(purchase);
    if (recorded_.find(key)) continue;
    Document invoice;
    const auto is_consigned_lot = [&](const consigned::GoodsOwner& one) {
      return one.purchase == purchase.number && one.consignment && one.line < purchase.lines.size() &&
             proceeds_.goods_of(purchase.lines[one.line], one).lot.billing.ownership == Ownership::consigned;
    };
    if (((start && purchase.made >= start->time) || std::ranges::any_of(owners, is_consigned_lot)) &&
        !purchase.lines.empty()) {
      const auto buyer = std::ranges::find(record.parties, purchase.buyer, &Party::account);
      if (buyer == record.parties.end()) {
        needed.parties.push_back({0, purchase.buyer});
        continue;
      }
      invoice = invoice_for(purchase, *buyer, settings, context.time);
      invoice.zone = record.zone;
      // If the invoice is refused, the payment is still recorded, so that it can be refunded.
      invoice = issue(context, purchase, std::move(invoice), owners, settings);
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
