#include "node/house/ledger/shop_invoices.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/house/ledger/shop_documents.hpp"
#include "node/house/ledger/stored.hpp"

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

ShopInvoices::ShopInvoices(SQLite::Database& database, shop::RowSum& sum, Store& store, ProceedsBook& proceeds)
    : store_(store),
      proceeds_(proceeds),
      start_(database, sum),
      recorded_(database, sum),
      uninvoiced_(database, sum,
                  "CREATE INDEX IF NOT EXISTS uninvoiced_by_position ON uninvoiced_purchases (position)"),
      queued_(database, "WHERE position > ? ORDER BY position LIMIT 1"),
      mentioning_(database, "WHERE position = 0 AND instr(sale, CAST(? AS BLOB)) > 0 ORDER BY payment_key"),
      last_position_(database, "SELECT max(position) FROM uninvoiced_purchases") {}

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
    const auto recorded = recorded_.find(key);
    const auto waiting = recorded ? uninvoiced_.find(key) : std::nullopt;
    if (recorded && !waiting) continue;
    Document invoice;
    const auto is_consigned_lot = [&](const consigned::GoodsOwner& one) {
      return one.purchase == purchase.number && one.consignment && one.line < purchase.lines.size() &&
             proceeds_.goods_of(purchase.lines[one.line], one).lot.billing.ownership == Ownership::consigned;
    };
    const bool needs_invoice = !purchase.lines.empty() && ((start && purchase.made >= start->time) ||
                                                           std::ranges::any_of(owners, is_consigned_lot));
    if (needs_invoice) {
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
    put_row(recorded_, recorded, RecordedRow{key, invoice.id});
    if (invoice.id == 0 && has(context.level, Feature::lot_handover))
      keep_uninvoiced(context, {{{purchase}, record.zone}, owners}, needs_invoice);
    else if (waiting)
      uninvoiced_.remove(*waiting);
    if (recorded && invoice.id == 0) continue;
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

// Purchases without an invoice.

/// Positions follow the clock, so that they still rise after the queue was empty.
std::uint64_t ShopInvoices::next_position(const Context& context) const {
  return std::max(last_position_.value_or(std::uint64_t{0}), static_cast<std::uint64_t>(context.time.micros)) + 1;
}

void ShopInvoices::keep_uninvoiced(const Context& context, consigned::RecordShopSales sold, bool needs_invoice) {
  const shop::Purchase& purchase = sold.record.purchases.front();
  std::erase_if(sold.owners, [&purchase](const auto& one) { return one.purchase != purchase.number; });
  const bool has_lot = std::ranges::any_of(sold.owners, [](const auto& one) { return one.consignment.has_value(); });
  if (!needs_invoice && !has_lot) return;
  const auto before = uninvoiced_.find(shop::charge_key(purchase));
  UninvoicedRow row = before.value_or(UninvoicedRow{shop::charge_key(purchase), {wire::encode(sold)}});
  if (!needs_invoice || row.position == 0) row.position = needs_invoice ? next_position(context) : 0;
  put_row(uninvoiced_, before, row);
}

void ShopInvoices::on_corrected(const Context& context, const std::string& move) {
  // A purchase that is queued needlessly leaves the queue when the job records it.
  for (const UninvoicedRow& row : mentioning_.all(move))
    uninvoiced_.update(row, {row.payment_key, row.sale, next_position(context)});
}

consigned::Uninvoiced ShopInvoices::on(const consigned::AskUninvoiced& ask) const {
  const UninvoicedRow row = queued_.first(ask.after).value_or(UninvoicedRow{});
  return {row.position, row.sale.bytes};
}

}  // namespace gavel::ledger
