// Runs the shop benchmark, and can kill a node halfway through each run. Clients first connect to two nodes that lead
// neither shop group, so that each failure affects only one role.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/bench/cluster/target.hpp"
#include "tools/bench/shop/shop_load.hpp"
#include "tools/bench/shop/stock.hpp"

namespace gavel::bench {

enum class Death : std::uint8_t {
  none,
  front,    ///< The gateway of half of the clients.
  replica,  ///< A follower of shop/products.
  leader    ///< The leader of shop/products.
};
inline constexpr std::array<std::string_view, 4> kDeaths{"none", "front", "replica", "leader"};

struct Clients {
  std::size_t sellers = 1;
  std::size_t buyers = 1;
};

struct ShopRunOptions {
  ShopLoadOptions load;
  /// The load runs for this long before each measurement.
  Duration warm_up{};
  /// Buyers send only purchases, and sellers stay idle.
  bool only_buy = false;
  /// The clients connect to the leader of shop/products, instead of to nodes that lead no group.
  bool through_leader = false;
};

/// Configures a temporary cluster for failover, with a payment service.
void prepare_for_shop(OwnClusterOptions& options);

class ShopRun {
 public:
  ShopRun(Target& target, const ShopRunOptions& options);

  ShopFigures run(const Clients& clients, Death death);
  ShopPeople::Account account() { return people_.account(); }

 private:
  /// The nodes of a temporary cluster, by role.
  struct Parts {
    std::vector<std::size_t> fronts;
    std::size_t replica = 0;
    std::size_t leader = 0;
  };
  std::vector<Visitor> only_buyers(std::size_t count, std::vector<products::ShopItem>& stock);
  Parts parts(const ShopGroups& groups);
  void bring_back(std::size_t node, const ShopGroups& groups);

  Target& target_;
  ShopRunOptions options_;
  ShopPeople people_;
};

}  // namespace gavel::bench
