// Runs of a shop: so many sellers and buyers, and a death in the middle of each run, or none. Clients begin at two
// front nodes, which lead nothing, so that each death is of one thing.
#pragma once

#include <functional>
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
  front,    ///< a node to which half of the clients are connected
  replica,  ///< one that only keeps the products
  leader    ///< of the products
};
inline constexpr std::array<std::string_view, 4> kDeaths{"none", "front", "replica", "leader"};

struct Clients {
  std::size_t sellers = 1;
  std::size_t buyers = 1;
};

struct ShopRunOptions {
  ShopLoadOptions load;
  /// Buyers do nothing but buy, and sellers nothing at all.
  bool only_buy = false;
  /// The clients connect to the leader of shop/products, instead of to nodes that lead no group.
  bool through_leader = false;
};

/// What a cluster needs to be like for this.
void prepare_for_shop(OwnClusterOptions& options);

class ShopRun {
 public:
  ShopRun(Target& target, const ShopRunOptions& options);

  /// How far it is; may be empty.
  std::function<void(const std::string&)> say;

  ShopFigures run(const Clients& clients, Death death);
  ShopPeople::Account account() { return people_.account(); }

 private:
  /// Nodes of an own cluster, by what they do.
  struct Parts {
    std::vector<std::size_t> fronts;
    std::size_t replica = 0;
    std::size_t leader = 0;
  };
  std::vector<Visitor> only_buyers(std::size_t count, std::vector<products::ShopItem>& stock);
  Parts parts(const ShopGroups& groups);
  void bring_back(std::size_t node, const ShopGroups& groups);
  bool caught_up(cli::Connection& connection, const ShopGroups& groups, const wire::StatusReport& others) const;

  Target& target_;
  ShopRunOptions options_;
  ShopPeople people_;
};

}  // namespace gavel::bench
