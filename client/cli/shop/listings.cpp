// The commands for finding and editing items, for orders and their shipment, and for listing an unsold lot.
#include "client/cli/house/sale/command.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/unsold_lot.hpp"
#include "client/remote/shop_items.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"

namespace gavel::cli {
namespace {

void find_items(Context& context, const TypedWords& typed) {
  const std::size_t most = typed.has("--most") ? typed.number("--most", 100'000) : products::kPage;
  const std::string words = joined(sheet::split_at(typed["WORD"], "\n"), " ");
  const auto found = need(find_items(context.cluster(), {words, typed["--category"]}, most));
  Section section = shop_items_section("no item in stock has all of these words");
  for (const auto& hit : found.hits) section.rows.push_back(row(hit.item));
  context.output().list(section);
  if (found.more) std::cerr << "gavel: there are more results; use --most " << 2 * most << " to show more\n";
}

void send_edit(Context& context, const TypedWords& typed, products::EditItem edit) {
  Shopping shopping(context);
  edit.by = shopping.by();
  edit.item = typed.number("ITEM", INT64_MAX);
  const products::ShopItem item = shopping.call(edit, {Remedy::see_own_items}).item;
  context.output().record(row(item),
                          edit.listed == false ? "delisted item " + std::to_string(item.id) : describe(item));
}

void edit_item(Context& context, const TypedWords& typed) {
  const auto text = [&typed](const char* option) {
    return typed.has(option) ? std::optional(typed[option] == "none" ? "" : typed[option]) : std::nullopt;
  };
  products::EditItem edit{.name = text("--name"), .description = text("--description"), .category = text("--category")};
  if (const auto keywords = text("--keywords")) edit.keywords = sheet::split_at(*keywords, ",");
  if (!edit.name && !edit.description && !edit.category && !edit.keywords)
    fail_with(Exit::usage, "nothing to change; give --name, --description, --category or --keywords");
  send_edit(context, typed, edit);
}

void delist_item(Context& context, const TypedWords& typed) { send_edit(context, typed, {.listed = false}); }
void relist_item(Context& context, const TypedWords& typed) { send_edit(context, typed, {.listed = true}); }

void list_orders(Context& context, const TypedWords& typed) {
  Shopping shopping(context);
  std::vector<shop::Purchase> sales =
      shopping.done(read_purchases(shopping.cluster(), products::AskSales{shopping.by(), 0}));
  std::erase_if(sales, [](const shop::Purchase& one) {
    return one.state != shop::PurchaseState::paid && one.state != shop::PurchaseState::done;
  });
  auto deliveries = shopping.done(deliveries_of(shopping.cluster(), shopping.by(), sales));
  Section section{"orders",
                  {{"purchase", "PURCHASE"},
                   {"buyer", "BUYER"},
                   {"what", "WHAT"},
                   {"total", "TOTAL"},
                   {"deliver_to", "DELIVER TO"},
                   {"shipped", "SHIPPED", moment_in}},
                  {},
                  typed.has("--open") ? "no order waits for its shipment" : "no paid orders yet"};
  for (const shop::Purchase& sale : sales) {
    const products::Delivery& delivery = deliveries[sale.number];
    const auto is_shipped = [&delivery](const shop::Line& line) {
      return std::ranges::count(delivery.shipments, line.seller, &products::Shipment::seller) > 0;
    };
    if (typed.has("--open") && std::ranges::all_of(sale.lines, is_shipped)) continue;
    section.rows.push_back(row(sale));
    section.rows.back().update(row(delivery));
  }
  context.output().list(section);
}

void ship_order(Context& context, const TypedWords& typed) {
  Shopping shopping(context);
  const std::uint64_t number = typed.number("PURCHASE", INT64_MAX);
  shopping.call(products::MarkShipped{shopping.by(), number, typed["--tracking"], typed["--seller"]});
  context.output().record({{"purchase", number}, {"tracking", typed["--tracking"]}},
                          "marked purchase " + std::to_string(number) + " as shipped");
}

void list_unsold_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  OpenedSale opened = open_sale(context, address.sale);
  Shopping shopping(context);
  FileClient files(context.cluster().settings());
  const products::ShopItem item = shopping.done(staff::list_in_shop(
      context.cluster(), opened.sale, files, shopping.by(), address.lot, typed.amount("--price", opened.currency())));
  context.output().record(row(item), describe(item));
}

}  // namespace

void add_listing_commands(args::Command& app, Context& context) {
  constexpr const char* kItem = "The item number, from gavel shop list";
  args::Command& shop = *app.find_subcommand("shop");
  SaleCommand(shop, context, find_items, "find", "Find items that contain all the words, newest first",
              "shop find brass lamp\nshop find --category Lamps")
      .takes_many("WORD", "An item must have every word in its name, description, category or keywords")
      .takes("--category NAME", "Search only this category")
      .takes("--most NUMBER", "List at most this many items (default: 50)");
  SaleCommand(shop, context, edit_item, "edit", "Change an item's name, description, category or keywords",
              "shop edit 7 --description \"Rewired, with a new shade\"\nshop edit 7 --keywords none")
      .needs("ITEM", kItem)
      .takes("--name TEXT", "Set the name")
      .takes("--description TEXT", "Set the description, or 'none'")
      .takes("--category NAME", "Move the item to this category")
      .takes("--keywords WORDS", "Set the comma-separated keywords, or 'none'");
  SaleCommand(shop, context, delist_item, "delist", "Take an item off sale, and keep its stock", "shop delist 7")
      .needs("ITEM", kItem);
  SaleCommand(shop, context, relist_item, "relist", "Put a delisted item on sale again", "shop relist 7")
      .needs("ITEM", kItem);
  SaleCommand(shop, context, list_orders, "orders", "List your paid orders with their addresses, or all as an admin",
              "shop orders --open")
      .flag("--open", "List only the orders that you have not shipped");
  SaleCommand(shop, context, ship_order, "ship", "Mark an order as shipped", "shop ship 12 --tracking \"DHL 00340434\"")
      .needs("PURCHASE", "The purchase number, from gavel shop orders")
      .takes("--tracking TEXT", "Tell the buyer the carrier and the tracking number")
      .takes("--seller NAME", "Mark this seller's part of the order instead of the house's (admin)");
  SaleCommand(*app.find_subcommand("lot"), context, list_unsold_lot, "shop", "Move an unsold lot to the shop (admin)",
              "lot shop winter/12A --price 400")
      .of_lot()
      .takes("--price AMOUNT", "Set the price (default: the start price; required if the lot has a reserve)");
}

}  // namespace gavel::cli
