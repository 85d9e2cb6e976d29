// buyer: search, the cart, and what is said of sellers. Purchases are in purchases.cpp.
#include <algorithm>

#include "client/cli/house/sale/lots.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/remote/shop_items.hpp"
#include "client/remote/shop_rows.hpp"

namespace gavel::cli {
namespace {

struct SearchOptions {
  std::string category;
  std::vector<std::string> keywords;
  std::size_t most = 50;
};

void search(Context& context, const SearchOptions& options) {
  if (options.category.empty()) {
    Section section{"categories", {{"category", "CATEGORY"}}, {}, "nothing is for sale at the moment"};
    for (const auto& category : need(all_categories(context.cluster())))
      section.rows.push_back({{"category", category}});
    return context.output().list(section);
  }
  auto found = need(search_items(context.cluster(), {options.category, options.keywords, {}}, options.most));
  // The first word may not be a category at all.
  if (found.hits.empty())
    found = find_items(context.cluster(), {options.category + ' ' + joined(options.keywords, " ")}, options.most)
                .value_or(found);
  Section section = shop_items_section(
      options.keywords.empty() ? "nothing is for sale in that category; gavel shop search lists the categories"
                               : "no item has these words; try fewer, with: gavel shop find WORD");
  if (!options.keywords.empty()) section.columns.push_back({"matches", "MATCHES"});
  for (const auto& hit : found.hits) {
    section.rows.push_back(row(hit.item));
    section.rows.back()["matches"] = hit.matches;
  }
  context.output().list(section);
  if (found.more) std::cerr << "gavel: there are more results; use --most " << 2 * options.most << " to show more\n";
}

void show_item(Context& context, std::uint64_t id) {
  const auto item = need(context.cluster().call(products::AskItem{id})).item;
  const auto listing = need(listing_of(context.cluster(), id));
  std::string words = describe(item) + "\nin " + harmless(item.category);
  if (!item.keywords.empty()) words += ": " + harmless(joined(item.keywords));
  words += "; feedback: " + std::to_string(item.thumbs_up) + " up, " + std::to_string(item.thumbs_down) + " down";
  if (!listing.listed) words += "; delisted";
  for (const std::string& line : sheet::split_at(listing.description, "\n")) words += '\n' + harmless(line);
  Row all = row(item);
  all["description"] = listing.description;
  all["listed"] = listing.listed;
  context.output().record(all, words);
}

ClusterResult<std::vector<products::ShopItem>> items_in(Shopping& shopping,
                                                        const std::vector<customers::CartLine>& lines) {
  std::vector<std::uint64_t> ids;
  for (const auto& line : lines) ids.push_back(line.item);
  return read_items(shopping.cluster(), ids);
}

void show_lines(Context& context, const std::vector<customers::CartLine>& lines,
                const std::vector<products::ShopItem>& items) {
  const auto cart = rows_of_cart(lines, items);
  context.output().list(cart_section(cart));
  if (const auto total = total_of(cart); !total.empty())
    context.output().text("total for the items in stock: " + total + "; buy them with: gavel shop buy");
}

void show_cart(Context& context) {
  Shopping shopping(context);
  const auto lines = shopping.call(customers::AskCart{shopping.by()}).lines;
  show_lines(context, lines, need(items_in(shopping, lines)));
}

/// Once the cart has changed, the command has succeeded, whether or not its items can be shown.
void change_cart(Context& context, Shopping& shopping, RequestFor<customers::CartNow> command) {
  const auto lines = shopping.call(command, {Remedy::see_cart}).lines;
  const auto items = items_in(shopping, lines);
  if (items) return show_lines(context, lines, *items);
  std::cerr << "gavel: the cart was updated, but its items cannot be shown: " << with_advice(items.error()) << '\n';
  context.output().list(bare_cart_section(lines));
}

template <class MakeCommand>
void change_cart(Context& context, const MakeCommand& command) {
  Shopping shopping(context);
  change_cart(context, shopping, command(shopping.by()));
}

/// Only what can be had goes into a cart.
void add_to_cart(Context& context, const customers::CartLine& line) {
  Shopping shopping(context);
  const auto& by = shopping.by();
  const auto item = need(shopping.cluster().call(products::AskItem{line.item})).item;
  if (item.units < line.units)
    fail_with(Exit::rejected, "item " + std::to_string(item.id) + " (" + harmless(item.name) + ") has " +
                                  plural(item.units, "unit") + " left, not " + std::to_string(line.units));
  change_cart(context, shopping, customers::AddToCart{by, line});
  context.output().text("added " + describe_units(line.units, item));
}

void give_feedback(Context& context, std::uint64_t item, bool up) {
  Shopping shopping(context);
  shopping.call(customers::GiveFeedback{shopping.by(), item, up},
                {Remedy::give_again, std::to_string(item) + (up ? " up" : " down")});
  context.output().record({{"item", item}, {"feedback", up ? "up" : "down"}},
                          "you gave a thumbs " + std::string(up ? "up" : "down") + " for item " + std::to_string(item));
}

void add_cart_line(args::Command& cart, Context& context, const std::string& name, const std::string& about,
                   void (*run)(Context&, const customers::CartLine&)) {
  auto* command = cart.add_subcommand(name, about + "\n\nExamples:\n  gavel shop cart " + name +
                                                " 7\n  gavel shop cart " + name + " 7 2     two units of item 7");
  auto* line = cart.keep<customers::CartLine>();
  command->add_option("ITEM", line->item, "The item number, from gavel shop search")
      ->required()
      ->check(shop_item_number);
  command->add_option("UNITS", line->units, "The number of units")->capture_default_str();
  command->callback(context.deferred([&context, line, run] { run(context, *line); }));
}

void add_cart_commands(args::Command& shop, Context& context) {
  auto* cart = shop.add_subcommand("cart",
                                   "Show or change your cart\n\n"
                                   "Examples:\n"
                                   "  gavel shop cart\n"
                                   "  gavel shop cart add 7 2\n"
                                   "  gavel shop cart save");
  cart->require_subcommand(0, 1);
  cart->callback(context.deferred([&context] { show_cart(context); }));
  add_cart_line(*cart, context, "add", "Add units of an item to the cart", add_to_cart);
  add_cart_line(*cart, context, "remove", "Remove units of an item from the cart",
                [](Context& in, const customers::CartLine& line) {
                  change_cart(in, [&](const auto& by) { return customers::RemoveFromCart{by, line}; });
                });
  cart->add_subcommand("save", "Save the cart for your next login\n\nExamples:\n  gavel shop cart save")
      ->callback(context.deferred(
          [&context] { change_cart(context, [](const auto& by) { return customers::SaveCart{by}; }); }));
  cart->add_subcommand("clear", "Empty the cart\n\nExamples:\n  gavel shop cart clear")
      ->callback(context.deferred(
          [&context] { change_cart(context, [](const auto& by) { return customers::ClearCart{by}; }); }));
  cart->add_subcommand("show", "Show the cart and what is in stock\n\nExamples:\n  gavel shop cart show")
      ->callback(context.deferred([&context] { show_cart(context); }));
}

void add_looking(args::Command& shop, Context& context) {
  auto* find = shop.add_subcommand("search",
                                   "Search the shop, best matches first\n\n"
                                   "Examples:\n"
                                   "  gavel shop search                 list the categories\n"
                                   "  gavel shop search lamps\n"
                                   "  gavel shop search lamps red brass");
  auto* options = shop.keep<SearchOptions>();
  find->add_option("CATEGORY", options->category,
                   "The category. If it has no match, all words are searched in all items");
  find->add_option("KEYWORD", options->keywords, "Up to 5 keywords. An item must match at least one");
  find->add_option("--most", options->most, "List at most this many items")
      ->check(args::Range(std::size_t{1}, std::size_t{100'000}).description(""))
      ->capture_default_str();
  find->callback(context.deferred([&context, options] { search(context, *options); }));

  auto* id = shop.keep<std::uint64_t>();
  auto* item = shop.add_subcommand("show", "Show one item\n\nExamples:\n  gavel shop show 7");
  item->add_option("ITEM", *id, "The item number, from gavel shop search")->required()->check(shop_item_number);
  item->callback(context.deferred([&context, id] { show_item(context, *id); }));

  auto* feedback = shop.add_subcommand("feedback",
                                       "Rate an item that you bought, once\n\n"
                                       "Examples:\n"
                                       "  gavel shop feedback 7 up\n"
                                       "  gavel shop feedback 7 down");
  auto* thumb = shop.keep<std::string>();
  feedback->add_option("ITEM", *id, "The item number, from gavel shop purchases")->required()->check(shop_item_number);
  feedback->add_option("THUMB", *thumb, "up or down")
      ->required()
      ->check(args::IsMember({"up", "down"}).description(""));
  feedback->callback(context.deferred([&context, id, thumb] { give_feedback(context, *id, *thumb == "up"); }));
}

}  // namespace

std::string shop_item_number(const std::string& text) {
  if (args::read_unsigned(text)) return {};
  const std::string typed = harmless(text.substr(0, 40));
  return "'" + typed + "' is not the number of a shop item; find one with gavel shop search, or run: " +
         (names_lot(text) ? "gavel lot show " : "gavel auction show ") + typed;
}

void add_buyer_commands(args::Command& shop, Context& context) {
  add_looking(shop, context);
  add_cart_commands(shop, context);
  add_purchase_commands(shop, context);
}

}  // namespace gavel::cli
