// The states of a purchase. Each transition is a replicated command, so a new leader can continue after a failover:
//
//   Buy -> reserved -> Charged(approved) -> paid -> Recorded -> done
//                   -> Charged(declined) -> declined
//                   -> Expire -> cancelling -> Charged(undone) -> expired
//                   -> CheckoutOpened -> reserved, until the checkout ends; CancelCheckout -> cancelling
//   SettleAuction -> due -> Pay -> reserved -> as above, but declined and expired lead back to due, until that is over
//                               -> Charged(next_key) -> reserved, under the next attempt's key
//
// Reserving a purchase reduces the stock. It is released only when the payment service confirms that nothing is
// charged and nothing will be. A refund is requested only once the purchase is cancelling, and from there it is never
// paid. So stock is never negative, no buyer is charged without goods, and each step is idempotent.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/wire/shop/products.hpp"
#include "node/services/service.hpp"
#include "node/shop/checkouts.hpp"
#include "node/shop/declines.hpp"
#include "node/shop/item_owners.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/shelf.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

class Purchasing {
 public:
  Purchasing(Shelf& shelf, PurchaseBook& book, Declines& declines, CheckoutBook& checkouts, const ItemOwners& owners)
      : shelf_(shelf), book_(book), declines_(declines), checkouts_(checkouts), owners_(owners) {}

  products::Reply buy(const Context& context, const products::Buy& buy, Events& events);
  products::Reply pay(const Context& context, const products::Pay& pay, Events& events);
  products::Reply settle(const Context& context, const products::SettleAuction& settle);
  products::Reply charged(const Context& context, const products::Charged& charged, Events& events);
  products::Reply checkout_opened(const Context& context, const products::CheckoutOpened& opened, Events& events);
  products::Reply cancel_checkout(const products::CancelCheckout& cancel, Events& events);
  products::Reply recorded(const products::Recorded& recorded, Events& events);
  products::Reply expire(const Context& context, Events& events);

 private:
  /// The purchase that a Buy would create, or the reason to refuse it.
  struct Draft {
    Purchase purchase;
    std::vector<products::ShopItem> items;  ///< Before the reservation, in the order of the lines.
    Objection objection;
  };
  Draft draft(const products::Buy& buy) const;
  Objection add_line(Draft& draft, const products::Wanted& wanted) const;

  void move(const Purchase& before, PurchaseState state, WallTime until, Events& events);
  void come_to_nothing(const Context& context, const Purchase& purchase, PurchaseState state, Events& events);
  void put_back(const Purchase& purchase);

  Shelf& shelf_;
  PurchaseBook& book_;
  Declines& declines_;
  CheckoutBook& checkouts_;
  const ItemOwners& owners_;
};

}  // namespace gavel::shop
