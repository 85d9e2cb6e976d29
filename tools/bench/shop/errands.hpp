// What the sellers and buyers of a shop ask for, one thing after the other, and what they learn from the answers. Each
// goes round the same day, beginning at another hour. No I/O.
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

/// Somebody who is logged in.
struct Visitor {
  shop::Caller by;
  bool sells = false;
  /// Of a seller.
  std::vector<products::ShopItem> items = {};
};

struct ShopGroups {
  GroupId products;
  GroupId customers;
};

/// What sellers and buyers were told of units, to be compared with what the shop has.
struct ShopLedger {
  std::int64_t offered = 0;     ///< registered, and added less taken away
  std::uint64_t bought = 0;     ///< in purchases that are done
  std::uint64_t uncertain = 0;  ///< commands of which nobody knows whether they changed either
};

class Errands {
 public:
  /// `only_buy`: if there is something in it, buyers do nothing but buy one unit of these after the other.
  Errands(const ShopGroups& groups, std::vector<Visitor> visitors, ShopLedger& ledger,
          std::vector<products::ShopItem> only_buy = {});

  struct Request {
    Errand errand;
    GroupId group;
    bool command = false;  ///< otherwise a question
    Bytes body;
  };
  Request next(std::size_t visitor);
  /// Of the request that was made last. A purchase that was accepted has only begun.
  Judged judge(std::size_t visitor, const client::Outcome& outcome);

  /// That was begun last; it goes on until it is over.
  const shop::Purchase& purchase(std::size_t visitor) const { return states_[visitor].purchase; }
  products::AskPurchase ask_purchase(std::size_t visitor) const;
  /// How it ended; nothing: nobody knows.
  Judged end_purchase(std::optional<shop::PurchaseState> state);

 private:
  struct State {
    std::size_t hour = 0;
    Errand errand = Errand::search;
    std::optional<products::ShopItem> seen;
    std::int64_t units = 0;  ///< that the last command of a seller offers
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

/// Something to sell, the `number`th of that seller.
products::RegisterItem some_item(const shop::Caller& seller, std::size_t number, std::uint32_t units, Random& random);

}  // namespace gavel::bench
