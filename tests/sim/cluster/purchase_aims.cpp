#include "tests/sim/cluster/purchase_aims.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/wire/shop/products.hpp"
#include "tests/sim/cluster/market_machine.hpp"

namespace gavel::sim {
namespace {

constexpr const char* kProducts = "shop/products";
constexpr const char* kCustomers = "shop/customers";
/// Longer than stock is set aside for a purchase.
constexpr Duration kTooLong = products::kReserved + 5s;
/// How often somebody is struck at a moment, the first time that a run meets it, and later.
constexpr double kFirstStrikes = 0.4;
constexpr double kStrikes = 0.1;

constexpr std::array<const char*, kPurchaseMoments> kPurchaseMomentNames = {
#define X(name, text) #name,
    GAVEL_PURCHASE_MOMENTS(X)
#undef X
};
constexpr std::array<const char*, kPurchaseMoments> kPurchaseMomentTexts = {
#define X(name, text) text,
    GAVEL_PURCHASE_MOMENTS(X)
#undef X
};

std::vector<HeldPurchase> purchases_in(const SQLite::Database& database) {
  std::vector<HeldPurchase> out;
  SQLite::Statement rows(database, "SELECT number, key, buyer, total, state, attempt FROM purchases ORDER BY number");
  while (rows.executeStep())
    out.push_back({static_cast<std::uint64_t>(rows.getColumn(0).getInt64()), rows.getColumn(1).getString(),
                   rows.getColumn(2).getString(), rows.getColumn(3).getInt64(),
                   static_cast<shop::PurchaseState>(rows.getColumn(4).getInt()),
                   static_cast<std::uint32_t>(rows.getColumn(5).getInt())});
  return out;
}

HeldProducts products_in(const SQLite::Database& database) {
  HeldProducts out{purchases_in(database), {}};
  SQLite::Statement items(database, "SELECT id, units FROM items");
  while (items.executeStep())
    out.items[static_cast<std::uint64_t>(items.getColumn(0).getInt64())].for_sale = items.getColumn(1).getInt64();
  SQLite::Statement held(database,
                         "SELECT item, sum(units) FROM purchase_lines JOIN purchases ON number = purchase "
                         "WHERE item != 0 AND state NOT IN (?, ?) GROUP BY item");
  held.bind(1, static_cast<int>(shop::PurchaseState::declined));
  held.bind(2, static_cast<int>(shop::PurchaseState::expired));
  while (held.executeStep())
    out.items[static_cast<std::uint64_t>(held.getColumn(0).getInt64())].held = held.getColumn(1).getInt64();
  return out;
}

/// Of a purchase that has come there.
PurchaseMoment moment_of(shop::PurchaseState state) {
  switch (state) {
    case shop::PurchaseState::due:
      return PurchaseMoment::due;
    case shop::PurchaseState::reserved:
      return PurchaseMoment::reserved;
    case shop::PurchaseState::cancelling:
      return PurchaseMoment::cancelling;
    case shop::PurchaseState::paid:
      return PurchaseMoment::paid;
    case shop::PurchaseState::done:
      return PurchaseMoment::done;
    case shop::PurchaseState::declined:
      return PurchaseMoment::declined;
    case shop::PurchaseState::expired:
      break;
  }
  return PurchaseMoment::expired;
}

}  // namespace

const char* name_of(PurchaseMoment moment) { return kPurchaseMomentNames[static_cast<std::size_t>(moment)]; }
const char* text_of(PurchaseMoment moment) { return kPurchaseMomentTexts[static_cast<std::size_t>(moment)]; }

PurchaseAims::PurchaseAims(ClusterWorld& world, PaymentHouse& house, PurchaseChecks& checks, const FaultSet& allowed)
    : world_(world),
      house_(house),
      checks_(checks),
      allowed_(allowed.test(static_cast<std::size_t>(Fault::aimed))),
      random_(world.random.fork()) {
  world.on_step = [this, others = std::move(world.on_step)](ClusterNode& node, const host::NodeEffects& effects) {
    const auto starts = node.starts;
    if (others) others(node, effects);
    if (node.node && node.starts == starts) on_step(node, effects);
  };
  house.on_done = [this](const PaymentHouse::Call& call) {
    checks_.check_charges();
    at(std::holds_alternative<payment::Charge>(call) ? PurchaseMoment::charged : PurchaseMoment::refunded, nullptr);
  };
  house.on_answer = [this](ClusterNode& node) { at(PurchaseMoment::told, &node); };
}

void PurchaseAims::begin(Duration duration) {
  if (!allowed_) return;
  const auto end = world_.timeline.now() + duration;
  for (auto at = world_.timeline.now(); at < end; at += random_.between(Duration(50ms), Duration(1500ms)))
    world_.timeline.at(at, [this] {
      if (world_.healed()) return;
      random_.chance(0.3) ? world_.skip(kTooLong) : house_.fail(random_.between(Duration(20ms), Duration(1500ms)));
    });
}

void PurchaseAims::on_step(ClusterNode& node, const host::NodeEffects& effects) {
  const auto starts = node.starts;
  const auto alive = [&] { return node.node && node.starts == starts; };
  look_at_customers(node);
  if (alive()) look_at_products(node);
  for (const auto& call : effects.payments) {
    if (!alive()) return;
    at(std::holds_alternative<payment::Charge>(call) ? PurchaseMoment::charging : PurchaseMoment::refunding, &node);
  }
}

const order::Replica* PurchaseAims::news(const ClusterNode& node, const std::string& name, Slot& seen) const {
  const auto& standing = world_.checks.directory.newest().standing;
  const auto at = standing.find(name);
  const auto* replica = at == standing.end() ? nullptr : node.node->replica(at->second.group);
  if (replica == nullptr || replica->blank() || replica->commit() <= seen) return nullptr;
  seen = replica->commit();
  return replica;
}

void PurchaseAims::look_at_customers(ClusterNode& node) {
  const auto* replica = news(node, kCustomers, customers_);
  if (replica == nullptr) return;
  const auto recorded = purchases_in(*market_in(replica->machine()));
  checks_.customers_hold(recorded);
  if (std::exchange(recorded_, recorded.size()) < recorded.size()) at(PurchaseMoment::recorded, &node);
}

void PurchaseAims::look_at_products(ClusterNode& node) {
  const auto* replica = news(node, kProducts, products_);
  if (replica == nullptr) return;
  std::map<std::uint64_t, shop::PurchaseState> before;
  for (const auto& purchase : checks_.products().purchases) before.emplace(purchase.number, purchase.state);
  checks_.products_hold(products_in(*market_in(replica->machine())));
  const auto starts = node.starts;
  for (const auto& purchase : checks_.products().purchases) {
    const auto known = before.find(purchase.number);
    if (known != before.end() && known->second == purchase.state) continue;
    world_.narrator.say("purchase " + purchase.key + " is " + std::string(words_for(purchase.state)));
    at(moment_of(purchase.state), &node);
    if (!node.node || node.starts != starts) return;
  }
}

void PurchaseAims::at(PurchaseMoment moment, ClusterNode* node) {
  ++world_.statistics.purchase_moments[static_cast<std::size_t>(moment)];
  const bool first = met_.insert(moment).second;
  if (!allowed_ || world_.healed()) return;
  // Failing refunds delay most expiries until the faults are over, so the few earlier ones are always struck.
  if (random_.chance(first ? kFirstStrikes : kStrikes) || moment == PurchaseMoment::expired) strike(moment, node);
}

void PurchaseAims::strike(PurchaseMoment moment, ClusterNode* node) {
  ++world_.statistics.purchase_strikes[static_cast<std::size_t>(moment)];
  world_.statistics.count(Fault::aimed);
  world_.narrator.say("a strike at this moment: " + std::string(text_of(moment)));
  const auto drawn = random_.between(0, 9);
  if (drawn < 2 || (drawn < 6 && node == nullptr))
    return house_.fail(random_.between(Duration(20ms), Duration(1500ms)));
  const auto& standing = world_.checks.directory.newest().standing;
  const auto other = standing.find(drawn < 8 ? kProducts : kCustomers);
  auto* victim = drawn < 6 || other == standing.end() ? node : world_.leader_of(other->second.group);
  if (victim == nullptr || !victim->node) return;
  world_.crash(*victim);
  const auto away = random_.chance(0.5) ? Duration(100ms) : world_.cluster.longest_death;
  world_.timeline.after(random_.between(Duration(1ms), away), [this, victim] { world_.start(*victim); });
}

}  // namespace gavel::sim
