// Prepares the accounts and items for the shop benchmark. Afterwards, it checks that the stock has decreased by exactly
// the units that were sold.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/bench/cluster/target.hpp"
#include "tools/bench/shop/errands.hpp"

namespace gavel::bench {

class ShopPeople {
 public:
  /// Account names include a random part, because an existing cluster keeps the accounts of earlier benchmarks.
  explicit ShopPeople(Target& target);

  /// Each seller's initial stock.
  struct Offer {
    std::size_t items = 5;
    std::uint32_t units = 100;  ///< Per item.
  };
  /// Returns the sellers followed by the buyers, all logged in. Argon2id needs 60 ms of CPU time for each new one.
  std::vector<Visitor> gather(std::size_t sellers, std::size_t buyers, const Offer& offer);
  /// The confirmed stock changes of all runs so far.
  ShopLedger& ledger() { return ledger_; }
  ShopGroups groups();

  struct Account {
    std::int64_t offered = 0;  ///< Units that the shop confirmed to sellers.
    std::int64_t left = 0;     ///< Units still in stock.
    std::int64_t sold = 0;     ///< Units in the sellers' lists of sales.
    std::uint64_t bought = 0;  ///< Units that the shop confirmed to buyers.
    std::uint64_t uncertain = 0;

    /// Whether the units sold match both the decrease in stock and the confirmed purchases.
    bool holds() const;
  };
  /// Waits for pending purchases before it counts the stock.
  Account account();

 private:
  /// Calls `act` for each index below `count`, on several threads that each have their own connection.
  void for_each(std::size_t count, const std::function<void(cli::Cluster&, std::size_t)>& act) const;
  void offer_items(std::size_t sellers, const Offer& offer);
  std::string name_of(bool sells, std::size_t number) const;

  Target& target_;
  std::string mark_;
  std::vector<Visitor> sellers_, buyers_;
  ShopLedger ledger_;
};

}  // namespace gavel::bench
