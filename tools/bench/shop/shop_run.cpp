#include "tools/bench/shop/shop_run.hpp"

#include <algorithm>

#include "tools/bench/cluster/status.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/runs/failover.hpp"

namespace gavel::bench {
namespace {

/// With --only-buy, there are enough items that buyers rarely compete for one.
constexpr std::size_t kItems = 1000;
constexpr std::size_t kAccounts = 10;
constexpr Duration kToFollow = 30s;
/// Longer than any failover, so that a timeout is a real failure.
constexpr Duration kShopTimeout = 15s;

}  // namespace

void prepare_for_shop(OwnClusterOptions& options) {
  prepare_for_failover(options);
  options.pays = true;
}

ShopRun::ShopRun(Target& target, const ShopRunOptions& options) : target_(target), options_(options), people_(target) {}

ShopRun::Parts ShopRun::parts(const ShopGroups& groups) {
  const auto index = [this](GroupId group, const std::string& name) {
    return target_.own()->find(target_.leader_of(group, name).name).value_or(0);
  };
  Parts parts;
  parts.leader = index(groups.products, "shop/products");
  const std::size_t other_leader = index(groups.customers, "shop/customers");
  std::vector<std::size_t> others;
  for (std::size_t i = 0; i < target_.own()->size(); ++i)
    if (i != parts.leader && i != other_leader) others.push_back(i);
  if (other_leader != parts.leader) others.push_back(other_leader);
  if (others.empty()) others.push_back(parts.leader);
  const std::size_t fronts = std::clamp<std::size_t>(others.size() - 1, 1, 2);
  parts.fronts.assign(others.begin(), others.begin() + static_cast<std::ptrdiff_t>(fronts));
  parts.replica = others[std::min(fronts, others.size() - 1)];
  if (options_.through_leader) parts.fronts = {parts.leader};
  return parts;
}

/// Buyers share kAccounts logins, because a session is not tied to a connection. Sets `stock` to the items for sale.
std::vector<Visitor> ShopRun::only_buyers(std::size_t count, std::vector<products::ShopItem>& stock) {
  auto visitors = people_.gather(1, std::min(count, kAccounts), {kItems, shop::kMaxUnits});
  stock = visitors.front().items;
  visitors.erase(visitors.begin());
  while (visitors.size() < count) visitors.push_back(visitors[visitors.size() - kAccounts]);
  return visitors;
}

ShopFigures ShopRun::run(const Clients& clients, Death death) {
  std::vector<products::ShopItem> only_buy;
  auto visitors =
      options_.only_buy ? only_buyers(clients.buyers, only_buy) : people_.gather(clients.sellers, clients.buyers, {});
  const ShopGroups groups = people_.groups();
  CrowdOptions crowd = target_.crowd("visitor", visitors.size());
  crowd.timeout = kShopTimeout;
  std::optional<std::size_t> victim;
  if (target_.own() != nullptr) {
    const Parts found = parts(groups);
    crowd.gateways.clear();
    for (const std::size_t front : found.fronts) crowd.gateways.push_back(target_.own()->endpoint(front));
    if (death == Death::front) victim = found.fronts.front();
    if (death == Death::replica) victim = found.replica;
    if (death == Death::leader) victim = found.leader;
  }

  Errands errands(groups, std::move(visitors), people_.ledger(), std::move(only_buy));
  if (options_.warm_up > 0s) {
    ShopLoadOptions warm_up = options_.load;
    warm_up.most = options_.warm_up;
    ShopLoad(crowd, warm_up, groups, errands).run();
  }
  ShopFigures figures;
  {
    ShopLoad load(crowd, options_.load, groups, errands);
    if (victim) load.on_half = [&] { target_.own()->kill(*victim); };
    const auto before = processor_time(target_.pids());
    figures = load.run();
    if (!victim && !target_.pids().empty()) figures.node_cpu = processor_time(target_.pids()) - before;
  }
  if (victim) bring_back(*victim, groups);
  return figures;
}

/// Restarts the node, and waits until it has caught up.
void ShopRun::bring_back(std::size_t node, const ShopGroups& groups) {
  target_.own()->restart(node);
  cli::Connection other(target_.settings(), target_.own()->endpoint(node == 0 ? 1 : 0));
  const auto others = status_of(other);
  cli::Connection connection(target_.settings(), target_.own()->endpoint(node));
  wait_or_fail("n" + std::to_string(node + 1) + " has caught up", kToFollow, [&] {
    const auto report = status_of(connection);
    return std::ranges::all_of(std::array{groups.products, groups.customers}, [&](GroupId group) {
      const auto* there = group_in(others, group);
      const auto* here = group_in(report, group);
      return there == nullptr || (here != nullptr && here->leader && here->applied >= there->applied);
    });
  });
}

}  // namespace gavel::bench
