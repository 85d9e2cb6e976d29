// items add, items list, items show.
#include <algorithm>

#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/account_queries.hpp"

namespace gavel::cli {
namespace {

struct AddOptions {
  std::string id, title, seller, start, increment = "1", currency;
};

void add_item(Context& context, const AddOptions& options) {
  directory::AddItem item;
  item.id = options.id;
  item.title = options.title;
  item.start_price = read_amount(options.start, options.currency, Currency{});
  item.increment = read_amount(options.increment, options.currency, item.start_price.currency);
  const auto own = need(own_names(context.cluster()));
  item.seller = options.seller.empty() ? own.name : options.seller;
  if (item.seller != own.name && !own.may_name_sellers)
    fail_with(Exit::not_authorised, "--seller: to offer another seller's item, log in as an admin (role house)");
  context.skip_echo({{"event", "item"}, {"title", item.title}, {"seller", item.seller}});
  const auto added = need(context.cluster().add(item));
  context.output().record({{"id", added.id},
                           {"title", item.title},
                           {"start_price", format(item.start_price)},
                           {"increment", format(item.increment)},
                           {"seller", item.seller}},
                          "added item " + added.id + " with a starting price of " + format(item.start_price) +
                              "; start its auction with: gavel auction start " + added.id + " --duration 60s");
}

void list_items(Context& context) {
  Section section = items_section();
  auto items = need(context.cluster().items());
  std::sort(items.begin(), items.end(), [](const auto& a, const auto& b) { return counts_before(a.id, b.id); });
  for (const auto& item : items) section.rows.push_back(row(item));
  context.output().list(section);
}

void show_item(Context& context, const std::string& id) {
  const auto items = need(context.cluster().items());
  const auto item = std::find_if(items.begin(), items.end(), [&](const auto& one) { return one.id == id; });
  if (item == items.end())
    fail_with(Exit::not_found,
              "there is no item '" + harmless(id.substr(0, directory::kMaxText)) + "'; see gavel auction item list");
  context.output().record(row(*item), item->id + "  " + harmless(item->title) + ", sold by " + harmless(item->seller) +
                                          ", starting price " + format(item->start_price) + ", bid increment " +
                                          format(item->increment) + ": " + std::string(words_for(item->state)));
}

}  // namespace

void add_item_commands(args::Command& auction, Context& context) {
  auto* items = auction.add_subcommand("item",
                                       "Add, list and show the items to be auctioned\n\n"
                                       "Examples:\n"
                                       "  gavel auction item list\n"
                                       "  gavel auction item add \"A lamp\" --start 20.00");
  items->require_subcommand(0, 1);
  items->callback(context.deferred([&context] { list_items(context); }));

  auto* add = items->add_subcommand("add",
                                    "Add an item to be auctioned\n\n"
                                    "Examples:\n"
                                    "  gavel auction item add \"A lamp\" --start 20.00\n"
                                    "  gavel auction item add \"A lamp\" --start 20 --increment 0.50 --id lot-7");
  auto* options = auction.keep<AddOptions>();
  add->add_option("TITLE", options->title, "The item's title")->required();
  add->add_option("--start", options->start, "Set the start price, such as 20.00 or \"20.00 USD\"")->required();
  add->add_option("--increment", options->increment, "Set the bid increment")->capture_default_str();
  add->add_option("--currency", options->currency, "Use this currency for amounts that have none (default: EUR)");
  add->add_option("--id", options->id, "Use this item ID (default: the next free lot-N)")->check(given);
  add->add_option("--seller", options->seller, "Name the seller (default: you)")->check(given);
  add->callback(context.deferred([&context, options] { add_item(context, *options); }));

  auto* list = items->add_subcommand("list",
                                     "List all items\n\n"
                                     "Examples:\n"
                                     "  gavel auction item list -o jsonl");
  list->alias("ls");
  list->callback(context.deferred([&context] { list_items(context); }));

  auto* id = auction.keep<std::string>();
  auto* show = items->add_subcommand("show",
                                     "Show one item\n\n"
                                     "Examples:\n"
                                     "  gavel auction item show lot-7");
  show->add_option("ITEM", *id, "The item ID, such as lot-7")->required();
  show->callback(context.deferred([&context, id] { show_item(context, *id); }));
}

}  // namespace gavel::cli
