// seller: what is for sale at a fixed price, and what became of it.
#include "client/cli/shop/shopping.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/remote/shop_items.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"
#include "common/base/numbers.hpp"

namespace gavel::cli {
namespace {

struct RegisterOptions {
  std::string name, category, price, currency, description;
  std::vector<std::string> keywords;
  std::uint32_t units = 1;
  bool used = false;
};

void show_own_item(Context& context, const products::ShopItem& item) {
  context.output().record(row(item), describe(item));
}

void register_item(Context& context, const RegisterOptions& options) {
  const Money price = read_amount(options.price, options.currency, Currency{});
  Shopping shopping(context);
  const auto condition = options.used ? products::Condition::used : products::Condition::as_new;
  show_own_item(context,
                shopping
                    .call(products::RegisterItem{shopping.by(), options.name, options.category, options.keywords,
                                                 condition, price, options.units, options.description},
                          {Remedy::see_own_items})
                    .item);
}

void change_price(Context& context, std::uint64_t item, const std::string& typed) {
  check_amount(typed, {});
  Shopping shopping(context);
  const auto& by = shopping.by();
  const auto now = need(shopping.cluster().call(products::AskItem{item})).item;
  const Money price = read_amount(typed, {}, now.price.currency);
  // Buyers can take the item at once, so a misplaced decimal point cannot be corrected.
  if (price.currency == now.price.currency && price.minor <= now.price.minor / 10)
    confirm(context, "lower the price of item " + std::to_string(item) + " (" + harmless(now.name) + ") from " +
                         format(now.price) + " to " + format(price) + "?");
  show_own_item(context, shopping.call(products::ChangePrice{by, item, price}, {Remedy::see_own_items}).item);
}

/// "+5", "-2", or "10": so many are there now.
struct Units {
  std::int64_t number = 0;
  bool is_difference = false;
};
Units read_units(const std::string& typed) {
  const bool is_difference = typed.starts_with('+') || typed.starts_with('-');
  const auto number = number_in<std::int64_t>(typed.substr(typed.starts_with('+') ? 1 : 0));
  const auto most = std::int64_t{shop::kMaxUnits};
  if (!number || *number > most || *number < -most || typed.starts_with("+-"))
    fail_with(Exit::usage, "'" + harmless(typed.substr(0, 40)) +
                               "' is not a number of units; write 10 for ten, +5 for five more, or -2 for two fewer");
  return {*number, is_difference};
}

void change_units(Context& context, std::uint64_t item, const std::string& typed) {
  const auto units = read_units(typed);
  Shopping shopping(context);
  const auto& by = shopping.by();
  std::int64_t difference = units.number;
  if (!units.is_difference)
    difference -= static_cast<std::int64_t>(need(shopping.cluster().call(products::AskItem{item})).item.units);
  show_own_item(context, shopping.call(products::ChangeUnits{by, item, difference}, {Remedy::see_own_items}).item);
}

void list_offers(Context& context) {
  Shopping shopping(context);
  Section section = shop_items_section(
      "you have no items for sale; add one with: gavel shop add \"A lamp\" --category Lamps --price 25");
  for (const auto& item : need(managed_items(shopping.cluster(), shopping.by()))) section.rows.push_back(row(item));
  context.output().list(section);
}

void list_sold(Context& context) {
  Shopping shopping(context);
  const auto& by = shopping.by();
  const auto sales = shopping.done(read_purchases(shopping.cluster(), products::AskSales{by, 0}));
  context.output().list(sales_section(sales));
  if (const auto payout = payout_of(sales, by.account); !payout.empty())
    context.output().text("buyers paid for your items: " + payout);
}

void show_rating(Context& context, const std::string& seller) {
  Shopping shopping(context);
  const auto rating =
      need(shopping.cluster().call(customers::AskRating{seller.empty() ? shopping.by().account : seller}));
  context.output().record(row(rating), describe(rating));
}

void add_register(args::Command& shop, Context& context) {
  auto* add = shop.add_subcommand("add",
                                  "Put an item up for sale at a fixed price\n\n"
                                  "Examples:\n"
                                  "  gavel shop add \"A lamp\" --category Lamps --price 25\n"
                                  "  gavel shop add \"A lamp\" --category Lamps --price 25 --keywords red,brass");
  auto* options = shop.keep<RegisterOptions>();
  add->add_option("NAME", options->name, "The item's name, up to 256 bytes")->required();
  add->add_option("--category", options->category, "List the item in this category")->required()->check(given);
  add->add_option("--price", options->price, "Set the unit price, such as 25.00 or \"25.00 USD\"")->required();
  add->add_option("--units", options->units, "Set the number of units in stock")->capture_default_str();
  add->add_option("--keywords", options->keywords, "Set up to 20 comma-separated keywords")->delimiter(',');
  add->add_option("--description", options->description, "Describe the item, in up to 32,000 bytes");
  add->add_flag("--used", options->used, "Mark the item as used");
  add->add_option("--currency", options->currency, "Use this currency if the price has none (default: EUR)");
  add->callback(context.deferred([&context, options] { register_item(context, *options); }));
}

/// `shop price` and `shop units`.
void add_change(args::Command& shop, Context& context, const std::string& name, const std::string& about,
                const std::string& what, const std::string& about_it,
                void (*run)(Context&, std::uint64_t, const std::string&)) {
  auto* command = shop.add_subcommand(name, about);
  auto* item = shop.keep<std::uint64_t>();
  auto* typed = shop.keep<std::string>();
  command->add_option("ITEM", *item, "The item number, from gavel shop list")->required()->check(shop_item_number);
  command->add_option(what, *typed, about_it)->required();
  command->callback(context.deferred([&context, item, typed, run] { run(context, *item, *typed); }));
}

}  // namespace

void add_seller_commands(args::Command& shop, Context& context) {
  add_register(shop, context);
  add_change(shop, context, "price", "Change an item's price\n\nExamples:\n  gavel shop price 7 20.00", "PRICE",
             "The new unit price", change_price);
  add_change(shop, context, "units",
             "Change an item's stock\n\nExamples:\n"
             "  gavel shop units 7 +5     add five units\n"
             "  gavel shop units 7 -2     remove two units\n"
             "  gavel shop units 7 10     set the stock to ten",
             "UNITS", "The new stock (10), or a change (+5, -2)", change_units);
  shop.add_subcommand("list",
                      "List the items that you sell, or all items as an admin\n\nExamples:\n  gavel shop list -o json")
      ->callback(context.deferred([&context] { list_offers(context); }));
  auto* sales = shop.add_subcommand("sales",
                                    "List your sales, their payments and your payout\n\n"
                                    "Examples:\n"
                                    "  gavel shop sales");
  sales->alias("payout");
  sales->callback(context.deferred([&context] { list_sold(context); }));

  auto* rating = shop.add_subcommand("rating", "Show a seller's rating\n\nExamples:\n  gavel shop rating sue");
  auto* name = shop.keep<std::string>();
  rating->add_option("SELLER", *name, "The seller's account (default: yours)")->check(given);
  rating->callback(context.deferred([&context, name] { show_rating(context, *name); }));
}

}  // namespace gavel::cli
