#include "client/cli/house/ledger/shop_sales.hpp"

#include <set>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/staff/shop_settlements.hpp"
#include "client/remote/shop_purchases.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {
namespace {

Section earlier_shop_sales(Context& context, const staff::ShopProceeds& booked) {
  std::set<std::uint64_t> known;
  for (const consigned::ShopProceeds& one : booked) known.insert(one.purchase);
  Section section = sale_section("sales", "purchase time item title seller total", "there are no such sales");
  for (const shop::Purchase& purchase : need(read_purchases(context.cluster(), products::AskSalesForOthers{}))) {
    if (known.contains(purchase.number)) continue;
    for (const shop::Line& line : purchase.lines)
      section.rows.push_back(SaleRow(line.price.currency)
                                 .number("purchase", purchase.number)
                                 .time("time", purchase.made)
                                 .number("item", line.item)
                                 .text("title", line.name)
                                 .text("seller", line.seller)
                                 .money("total", line.price.minor * line.units)
                                 .row);
  }
  return section;
}

void list_shop_proceeds(Context& context, const TypedWords& typed) {
  if (typed.has("--open") && typed.has("--earlier")) fail_with(Exit::usage, "specify either --open or --earlier");
  auto proceeds = need(staff::shop_proceeds(context.cluster(), {.unsettled = typed.has("--open")}));
  if (typed.has("--earlier")) return context.output().list(earlier_shop_sales(context, proceeds));
  need(staff::name_owners(context.cluster(), proceeds));
  Section section = sale_section("sales", "purchase invoice lot title seller amount state settlement",
                                 "no shop sales match. For those that Gavel does not settle, use --earlier");
  for (const consigned::ShopProceeds& one : proceeds) {
    const ledger::SaleTerms& terms = one.goods.terms;
    const ledger::LotResult& lot = one.goods.lot;
    section.rows.push_back(SaleRow(terms.currency)
                               .number("purchase", one.purchase)
                               .time("time", lot.ended)
                               .text("invoice", one.invoice)
                               .number("item", one.item)
                               .text("lot", terms.sale.empty() ? "" : terms.sale + '/' + lot.lot)
                               .text("title", lot.title)
                               .text("seller", ledger::display_name(lot.consignor))
                               .number("person", lot.consignor.person)
                               .money("amount", lot.hammer)
                               .text("state", words_for(one.state))
                               .text("settlement", one.settlement)
                               .row);
  }
  context.output().list(section);
}

}  // namespace

void add_ledger_shop_sales(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, list_shop_proceeds, "shop",
              "List what the shop has sold for consignors and other sellers",
              "ledger shop --open\nledger shop --earlier")
      .flag("--open", "List only the sales that are not settled yet")
      .flag("--earlier", "List the sales that you settle by hand: those before version 1.2.0, or without an invoice");
}

}  // namespace gavel::cli
