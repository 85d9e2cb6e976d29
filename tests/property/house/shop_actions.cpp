// Listing, buying and settling in the shop.
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

Response to_shop(World& world, wire::MessageRef<products::Command> command) {
  return world.client.send(ServiceKind::products, command);
}

bool list_item(World& world) {
  Identity* owner = world.pick(world.humans).account;
  const shop::Caller by = owner != nullptr ? shop::Caller{world.log_in(*owner->human).account, {}} : shop_admin();
  const std::string title = "lamp " + std::to_string(++world.serial);
  world.objects[title] = {title, owner, "", "standard"};
  return world.did((owner != nullptr ? owner->text() : "the house") + " lists " + title,
                   to_shop(world, products::RegisterItem{by, title, "Lamps", {}, {}, {4'999, {}}}));
}

bool buy_item(World& world) {
  const auto items = world.shop_items();
  const products::ShopItem& item = world.pick(items, [](const products::ShopItem& one) { return one.units > 0; });
  const Human& human = world.pick(world.humans, [](const Human& one) { return one.account != nullptr; });
  const std::string key = "purchase-" + std::to_string(++world.serial);
  if (!world.did(human.account->text() + " buys " + item.name + " in " + key,
                 to_shop(world, products::Buy{{world.log_in(human).account, {}}, key, {{item.id, 1, item.price}}})))
    return false;
  world.orders[key + "#1"] = {human.account, &world.objects.at(item.name)};
  return true;
}

/// Staff do not check whether the lot has come back.
bool restock_lot(World& world) {
  const auto items = world.shop_items();
  const products::ShopItem& item =
      world.pick(items, [&world](const products::ShopItem& one) { return world.objects.at(one.name).has_moved; });
  return world.did("staff restock " + item.name, to_shop(world, products::ChangeUnits{shop_admin(), item.id, 1}));
}

bool take_back_item(World& world) {
  const Papers papers = read_papers(world);
  const Paper& invoice = world.pick(papers, [](const Paper& one) { return one.is_invoice() && one.sale.empty(); });
  return world.did("staff take back the goods of " + invoice.number,
                   world.client.send<ledger::OfficeCommand>(
                       ServiceKind::ledger, ledger::CorrectDocument{invoice.number, {}, 0, "returned"}));
}

}  // namespace

bool settle_shop(World& world) {
  if (!has(world.options.level, Feature::lot_handover)) return false;
  const Response due = world.client.ask<consigned::Question>(ServiceKind::ledger, consigned::AskShopProceeds{true});
  consigned::SettleShop command;
  for (const auto& one : due.as<consigned::ProceedsPage, consigned::Answer>().proceeds)
    command.proceeds.push_back(one.id);
  return !command.proceeds.empty() &&
         world.did("staff settle the shop", world.client.send<consigned::Command>(ServiceKind::ledger, command));
}

Actions shop_actions() {
  return {{"list an item", 1, list_item},
          {"buy", 4, buy_item},
          {"restock", 2, restock_lot},
          {"take back an item", 1, take_back_item},
          {"settle the shop", 1, settle_shop}};
}

}  // namespace gavel::house
