// Generates the requests of a shop's sellers and buyers, and processes the responses. Each client repeats a fixed cycle
// of requests (a "day"), starting at its own offset (its "hour"). It does no I/O.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/core/effects.hpp"
#include "common/base/random.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "tools/bench/load/work.hpp"

namespace gavel::bench {

enum class Errand : std::uint8_t {
  search,
  look,
  add_to_cart,
  show_cart,
  purchase,
  clear_cart,
  rating,
  offer,
  change_price,
  change_units,
  own_items,
  sales
};
inline constexpr std::size_t kErrands = 12;
constexpr std::string_view words_for(Errand errand) {
  constexpr std::array<std::string_view, kErrands> kWords{
      "search",          "get item",      "add to cart",  "show cart",    "purchase",  "clear cart",
      "seller's rating", "register item", "change price", "change units", "own items", "sales"};
  return kWords[static_cast<std::size_t>(errand)];
}

/// A logged-in seller or buyer.
struct Visitor {
  shop::Caller by;
  bool sells = false;
  /// Empty for a buyer.
  std::vector<products::ShopItem> items = {};
};

struct ShopGroups {
  GroupId products;
  GroupId customers;
};

/// The stock changes that the shop confirmed to clients. They are compared with its actual stock afterwards.
struct ShopLedger {
  std::int64_t offered = 0;     ///< Units that sellers registered or added, minus those that they removed.
  std::uint64_t bought = 0;     ///< Units in successful purchases.
  std::uint64_t uncertain = 0;  ///< Commands with an unknown outcome, which may have changed either count.
};

class Errands {
 public:
  /// If `only_buy` is not empty, every request buys one unit of a random item from it.
  Errands(const ShopGroups& groups, std::vector<Visitor> visitors, ShopLedger& ledger,
          std::vector<products::ShopItem> only_buy = {});

  struct Request {
    Errand errand;
    GroupId group;
    bool command = false;  ///< False for a query.
    Bytes body;
  };
  Request next(std::size_t visitor);
  /// Processes the response to the visitor's last request. An accepted purchase has only started.
  Judged judge(std::size_t visitor, const client::Outcome& outcome);

  /// The visitor's latest purchase, which may still be pending.
  const shop::Purchase& purchase(std::size_t visitor) const { return states_[visitor].purchase; }
  products::AskPurchase ask_purchase(std::size_t visitor) const;
  /// Records a purchase's final state. Pass nothing if it is unknown.
  Judged end_purchase(std::optional<shop::PurchaseState> state);

 private:
  struct State {
    std::size_t hour = 0;
    Errand errand = Errand::search;
    std::optional<products::ShopItem> seen;
    std::int64_t units = 0;  ///< The change in stock that the seller's last command requested.
    shop::Purchase purchase;
  };

  Errand errand_at_this_hour(std::size_t visitor);
  Request ask(Errand errand, const products::Question& question) const;
  Request ask(Errand errand, const customers::Question& question) const;
  Request tell(Errand errand, const products::Command& command) const;
  Request tell(Errand errand, const customers::Command& command) const;
  Request of_buyer(std::size_t visitor, Errand errand);
  Request of_seller(std::size_t visitor, Errand errand);
  Request purchase_of(std::size_t visitor);
  Judged learn(std::size_t visitor, const products::Reply& reply);
  Judged learn(std::size_t visitor, products::Answer& answer);

  ShopGroups groups_;
  std::vector<Visitor> visitors_;
  ShopLedger& ledger_;
  std::vector<products::ShopItem> only_buy_;
  Random random_{1};
  std::vector<State> states_;
};

/// Generates an item with random keywords and a random price. `number` determines its name and category.
products::RegisterItem some_item(const shop::Caller& seller, std::size_t number, std::uint32_t units, Random& random);

}  // namespace gavel::bench
