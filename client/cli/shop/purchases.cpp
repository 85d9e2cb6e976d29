// buyer purchase, buyer pay, buyer purchases. What was begun is written down before it is sent: whoever says it again,
// after a crash or an unknown outcome, goes on with the same purchase and pays once.
#include <algorithm>
#include <map>

#include "client/cli/shop/shopping.hpp"
#include "client/remote/auction_ids.hpp"
#include "client/remote/house/card_payments.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/shop_items.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// After this the marketplace itself gives a charge up.
constexpr Duration kUntilItEnds = products::kReserved + 15s;

/// What the cart has of these items, at the prices that they have now; what is not in it, once.
std::vector<products::Wanted> wanted_now(Shopping& shopping, std::vector<std::uint64_t> items) {
  const auto cart = shopping.call(customers::AskCart{shopping.by()}).lines;
  if (items.empty())
    for (const auto& line : cart) items.push_back(line.item);
  if (items.empty()) fail_with(Exit::not_found, "the cart is empty; add an item with: gavel shop cart add ITEM");
  const auto there = need(read_items(shopping.cluster(), items));
  std::vector<products::Wanted> wanted;
  for (const auto id : items) {
    const auto item = std::find_if(there.begin(), there.end(), [&](const auto& one) { return one.id == id; });
    if (item == there.end()) fail_with(Exit::not_found, "there is no item " + std::to_string(id));
    const auto line = std::find_if(cart.begin(), cart.end(), [&](const auto& one) { return one.item == id; });
    wanted.push_back({id, line == cart.end() ? 1 : line->units, item->price});
  }
  return wanted;
}

/// Whether a command that ended so may have been executed: its answer was lost, or nobody could read it.
bool leaves_open(ErrorKind error) {
  return error == ErrorKind::unknown || error == ErrorKind::interrupted || error == ErrorKind::internal;
}

/// Ends the command after an error that does not say what became of a purchase. `what` is known of it.
[[noreturn]] void fail_open(Shopping& shopping, ClusterError error, const std::string& what) {
  if (error.kind == ErrorKind::interrupted)
    fail_with(Exit::interrupted, error.message + "; check its status with: gavel shop purchases");
  if (error.kind == ErrorKind::unknown && error.help.remedy == Remedy::see_purchases) fail_with(error);
  const std::string why = with_advice(shopping.as_caller(std::move(error)));
  fail_with(ClusterError{ErrorKind::unknown, what + ": " + why, {Remedy::see_purchases}, {}, {}});
}
constexpr const char* kMaybe = "the purchase may have been made";

struct Beginning {
  BegunPurchase purchase;
  /// It was said before, and may be under way.
  bool again = false;
  /// Where it is remembered in other words than those that were typed now.
  std::optional<ShopMemory::Other> other = {};
  /// Its key is that of a purchase which had not been made: if that one still arrives, it buys nothing.
  bool replaces = false;
  /// What need not be remembered once this is.
  std::vector<ShopMemory::Other> over = {};

  /// Whether the error means that there is no such purchase: then the next one has another key, and the prices of then.
  bool is_undone_by(ErrorKind error) const {
    if (leaves_open(error)) return false;
    return !again || (error != ErrorKind::unavailable && error != ErrorKind::not_allowed);
  }
};

void say_that_it_goes_on() {
  std::cerr << "gavel: resuming your interrupted purchase. You are charged only once. To buy again, rerun the command "
               "after it completes.\n";
}

/// Whoever was cut off and then asks for some of it in other words means no second purchase. What was begun and made
/// goes on; what was not made gives its key to the new one.
Beginning begin_anew(Shopping& shopping, const std::vector<std::uint64_t>& items) {
  const auto& by = shopping.by();
  Beginning beginning{{draw_purchase_key(), wanted_now(shopping, items)}};
  std::vector<std::uint64_t> wanted;
  for (const auto& one : beginning.purchase.wanted) wanted.push_back(one.item);
  for (auto& other : need(shopping.memory().begun_with(by.account, wanted))) {
    const auto made = shopping.cluster().call(products::AskPurchase{by, other.purchase.key}).map([](auto reply) {
      return std::move(reply.purchase);
    });
    if (!made && made.error().kind != ErrorKind::not_found) shopping.done(made);
    if (!made && beginning.replaces) continue;  // its key is free for the next one
    if (made && (is_under_way(made->state) || made->state == shop::PurchaseState::done)) {
      say_that_it_goes_on();
      return {other.purchase, true, other};
    }
    if (!made) {
      beginning.purchase.key = other.purchase.key;
      beginning.replaces = true;
    }
    beginning.over.push_back(std::move(other));
  }
  return beginning;
}

Beginning begin(Shopping& shopping, const std::vector<std::uint64_t>& items) {
  const std::string& account = shopping.by().account;
  if (auto begun = need(shopping.memory().begun(account, items))) {
    say_that_it_goes_on();
    return {*std::move(begun), true};
  }
  auto beginning = begin_anew(shopping, items);
  if (beginning.again) return beginning;
  shopping.confirm_order(beginning.purchase.wanted);
  if (const auto kept = shopping.memory().keep(account, items, beginning.purchase); !kept)
    std::cerr << "gavel: if this command is interrupted, check `gavel shop purchases` before you buy again: "
              << kept.error().message << '\n';
  for (const auto& other : beginning.over) shopping.memory().forget_purchase(other);
  return beginning;
}

void forget(Shopping& shopping, const std::vector<std::uint64_t>& items, const Beginning& beginning) {
  if (beginning.other)
    shopping.memory().forget_purchase(*beginning.other);
  else
    shopping.memory().forget_purchase(shopping.by().account, items);
}

/// What was bought is no longer to be bought.
void take_from_cart(Shopping& shopping, const shop::Purchase& purchase) {
  const auto cart =
      shopping.cluster().call(customers::AskCart{shopping.by()}).map([](auto reply) { return std::move(reply.lines); });
  if (!cart) return;  // it was bought all the same
  for (const auto& line : purchase.lines) {
    const auto at = std::find_if(cart->begin(), cart->end(), [&](const auto& one) { return one.item == line.item; });
    if (at == cart->end()) continue;
    const auto units = std::min(at->units, line.units);
    if (!shopping.cluster().call(customers::RemoveFromCart{shopping.by(), {line.item, units}}, {Remedy::see_cart}))
      return;
  }
}

struct Followed {
  shop::Purchase purchase;
  bool had_checkout = false;
};

Followed follow(Shopping& shopping, Told<shop::Purchase> begun) {
  const std::string number = std::to_string(begun.value.number);
  const Money total = begun.value.total;
  bool had_checkout = false;
  auto ended = follow_purchase(
      shopping.cluster(), shopping.by(), std::move(begun), bus::steady_now() + kUntilItEnds,
      [&number] { std::cerr << "gavel: purchase " << number << " is waiting for the payment service\n"; },
      [&](const products::Checkout& checkout) {
        had_checkout = true;
        show_checkout(checkout.url, total, checkout.expires);
      });
  if (!ended)
    fail_open(shopping, std::move(ended.error()),
              "purchase " + number + " was placed, but its status is not available");
  return {*std::move(ended), had_checkout};
}

using Reasons = std::map<std::string, std::string>;

/// The reasons only add detail, so a failure to get them does not fail the command.
Reasons reasons_for(Shopping& shopping, const std::vector<shop::Purchase>& purchases) {
  return read_declines(shopping.cluster(), shopping.by(), purchases).value_or(Reasons{});
}

Row row_with_reason(const shop::Purchase& purchase, const Reasons& reasons) {
  Row all = row(purchase);
  const auto reason = reasons.find(purchase.key);
  all["decline_reason"] = reason == reasons.end() ? Row() : Row(reason->second);
  return all;
}

/// Says what became of it. Throws Failure if it was not paid.
void tell(Context& context, Shopping& shopping, const Followed& followed) {
  const shop::Purchase& purchase = followed.purchase;
  const bool is_paid = purchase.state == shop::PurchaseState::paid || purchase.state == shop::PurchaseState::done;
  const Reasons reasons = reasons_for(shopping, {purchase});
  if (is_paid || !context.output().for_people())
    context.output().record(row_with_reason(purchase, reasons), describe(purchase));
  const std::string number = "purchase " + std::to_string(purchase.number);
  if (is_paid) return;
  if (is_under_way(purchase.state)) {
    const char* const status = purchase.state == shop::PurchaseState::cancelling
                                   ? " timed out, and is waiting for the payment service to refund any charge"
                                   : " is still waiting for the payment service";
    fail_with(ClusterError{ErrorKind::unknown, number + status, {Remedy::see_purchases}, {}, {}});
  }
  if (followed.had_checkout && purchase.state != shop::PurchaseState::declined && reasons.empty())
    fail_with(Exit::rejected,
              "the checkout of " + number +
                  " has expired or was cancelled. Any payment is refunded. To try again, rerun the command");
  const std::string reason = reasons.empty() ? "" : harmless(reasons.begin()->second);
  const std::string declined =
      reason.starts_with(payment::kNoCheckout)
          ? reason + (reason.ends_with('.') ? "" : ".") + " Nothing was charged. "
          : "the payment was declined" + (reason.empty() ? "" : " (" + reason + ")") + ": nothing was charged. ";
  if (purchase.state == shop::PurchaseState::due)
    fail_with(Exit::rejected, declined + "You can pay for " + number + " until " + moment(purchase.due));
  if (purchase.state == shop::PurchaseState::declined)
    fail_with(Exit::rejected, declined + "To try again, rerun the command");
  fail_with(Exit::rejected,
            number + (purchase.due == WallTime{}
                          ? " expired because the payment service did not respond in time. Any charge was refunded"
                          : " expired because it was not paid in time. Nothing was charged"));
}

products::Recipient own_address(Context& context) {
  const people::Details details = need(own_person(context.cluster())).details;
  products::Recipient recipient{details.name.empty() ? details.company : details.name,
                                details.delivery.is_complete() ? details.delivery : details.billing, details.phone};
  if (recipient.name.empty() || !recipient.address.is_complete())
    fail_with(Exit::rejected,
              "cannot deliver: your account has no name and address. Add them with: gavel account details --help");
  return recipient;
}

void purchase(Context& context, const std::vector<std::uint64_t>& items, bool deliver) {
  Shopping shopping(context);
  const auto& by = shopping.by();
  const auto recipient = deliver ? std::optional(own_address(context)) : std::nullopt;
  const auto beginning = begin(shopping, items);
  auto told = change_purchase(shopping.cluster(),
                              products::Buy{by, beginning.purchase.key, beginning.purchase.wanted, recipient});
  if (!told) {
    const bool is_made =
        beginning.replaces && shopping.cluster().call(products::AskPurchase{by, beginning.purchase.key});
    if (is_made || !beginning.is_undone_by(told.error().kind)) fail_open(shopping, std::move(told.error()), kMaybe);
    forget(shopping, items, beginning);
  }
  const Followed followed = follow(shopping, shopping.done(std::move(told)));
  const shop::Purchase& ended = followed.purchase;
  if (!is_under_way(ended.state) || ended.state == shop::PurchaseState::paid) {
    if (ended.state == shop::PurchaseState::done || ended.state == shop::PurchaseState::paid)
      take_from_cart(shopping, ended);
    forget(shopping, items, beginning);
  }
  tell(context, shopping, followed);
}

/// Under which key the lot is to be paid: lot-7 means the newest auction of the item that the caller won.
std::string key_meant(Shopping& shopping, const std::string& typed) {
  if (typed.starts_with(shop::kAuctionKey)) return typed;
  std::set<std::string> won;
  for (const auto& one : shopping.done(read_purchases(shopping.cluster(), products::AskPurchases{shopping.by(), 0})))
    if (one.key.starts_with(shop::kAuctionKey)) won.insert(one.key.substr(shop::kAuctionKey.size()));
  return std::string(shop::kAuctionKey) + auction_meant(typed, won).value_or(typed);
}

/// Lots of a sale are paid by invoice, with another command.
[[noreturn]] void refer_to_sale(const std::string& typed, const std::string& sale) {
  fail_with(Exit::not_found, harmless(typed) +
                                 " is not an auction. Lots of a sale are paid by invoice: find yours with " +
                                 "`gavel sale invoices " + harmless(sale) + "`, then run `gavel sale pay INVOICE`");
}

[[noreturn]] void fail_without_order(Context& context, Shopping& shopping, const std::string& typed) {
  if (const auto sales = context.cluster().sales_near())
    for (const auto& sale : *sales) {
      const bool is_invoice = typed.starts_with(sale.id + "-") && typed.size() >= sale.id.size() + 5 &&
                              typed.find_first_not_of("0123456789", typed.size() - 4) == std::string::npos;
      if (typed == sale.id || is_invoice) refer_to_sale(typed, sale.id);
    }
  fail_with(Exit::not_found, harmless(shopping.by().account) + " has no order for auction " + harmless(typed) +
                                 ": it has not closed, or another bidder won it. Check with: gavel auction result " +
                                 harmless(typed));
}

void pay(Context& context, const std::string& auction) {
  if (const auto slash = auction.find('/'); slash != std::string::npos)
    refer_to_sale(auction, auction.substr(0, slash));
  Shopping shopping(context);
  auto told = change_purchase(shopping.cluster(), products::Pay{shopping.by(), key_meant(shopping, auction)});
  if (!told && leaves_open(told.error().kind))
    fail_open(shopping, std::move(told.error()), "the order may have been paid");
  if (!told && told.error().kind == ErrorKind::not_found) fail_without_order(context, shopping, auction);
  tell(context, shopping, follow(shopping, shopping.done(std::move(told))));
}

void list_purchases(Context& context) {
  Shopping shopping(context);
  Section section = purchases_section();
  const auto purchases = shopping.done(read_purchases(shopping.cluster(), products::AskPurchases{shopping.by(), 0}));
  const Reasons reasons = reasons_for(shopping, purchases);
  std::map<std::string, std::string> addresses;
  for (auto& one :
       open_checkouts(shopping.cluster(), shopping.by(), purchases).value_or(std::vector<products::Checkout>()))
    addresses[one.key] = std::move(one.url);
  auto deliveries = deliveries_of(shopping.cluster(), shopping.by(), purchases)
                        .value_or(std::map<std::uint64_t, products::Delivery>());
  for (const auto& one : purchases) {
    Row& added = section.rows.emplace_back(row_with_reason(one, reasons));
    added.update(row(deliveries[one.number]));
    if (addresses.contains(one.key)) added["checkout_url"] = addresses[one.key];
  }
  context.output().list(section);
  if (!context.output().for_people()) return;
  for (const auto& [number, delivery] : deliveries)
    for (const products::Shipment& one : delivery.shipments)
      context.output().text(harmless(one.seller) + " shipped purchase " + std::to_string(number) +
                            (one.tracking.empty() ? "" : ": " + harmless(one.tracking)));
  for (const auto& one : purchases)
    if (addresses.contains(one.key))
      context.output().text("pay for purchase " + std::to_string(one.number) + " at " + harmless(addresses[one.key]));
  for (const auto& one : purchases)
    if (const auto reason = reasons.find(one.key); reason != reasons.end())
      context.output().text(
          "the payment for purchase " + std::to_string(one.number) +
          (reason->second.starts_with(payment::kNoCheckout) ? " did not start: " : " was declined: ") +
          harmless(reason->second));
}

void cancel_purchase(Context& context, std::uint64_t number) {
  Shopping shopping(context);
  const std::string name = "purchase " + std::to_string(number);
  const auto purchases = shopping.done(read_purchases(shopping.cluster(), products::AskPurchases{shopping.by(), 0}));
  const auto found = std::ranges::find(purchases, number, &shop::Purchase::number);
  if (found == purchases.end()) fail_with(Exit::not_found, "you have no " + name + "; see gavel shop purchases");
  const auto ended =
      follow(shopping,
             shopping.done(change_purchase(shopping.cluster(), products::CancelCheckout{shopping.by(), found->key})));
  if (is_under_way(ended.purchase.state)) return tell(context, shopping, ended);
  context.output().record(row(ended.purchase), "the payment for " + name + " is cancelled. Any charge is refunded");
}

}  // namespace

void add_cancel_command(args::Command& shop, Context& context) {
  auto* cancel = shop.add_subcommand("cancel",
                                     "Abandon the checkout of a purchase, and release its items\n\n"
                                     "Examples:\n  gavel shop cancel 12");
  auto* number = shop.keep<std::uint64_t>();
  cancel->add_option("PURCHASE", *number, "Cancel the purchase with this number")->required();
  cancel->callback(context.deferred([&context, number] { cancel_purchase(context, *number); }));
}

void add_purchase_commands(args::Command& shop, Context& context) {
  auto* buy = shop.add_subcommand("buy",
                                  "Buy your cart or the listed items, all or nothing\n\n"
                                  "Examples:\n"
                                  "  gavel shop buy\n"
                                  "  gavel shop buy 7 9\n"
                                  "The command waits for the payment. If it is interrupted, run it again.\n"
                                  "You are charged only once.");
  auto* items = shop.keep<std::vector<std::uint64_t>>();
  buy->add_option("ITEM", *items, "Buy these items, in the cart's quantity or else one each (default: the whole cart)");
  auto* deliver = shop.keep<bool>();
  buy->add_flag("--deliver", *deliver, "Deliver to the address in your account. Without this, you collect the items");
  buy->callback(context.deferred([&context, items, deliver] { purchase(context, *items, *deliver); }));

  auto* settle = shop.add_subcommand("pay",
                                     "Pay for an auction that you won\n\nExamples:\n  gavel shop pay lot-7\n"
                                     "To pay for lots of a sale, use gavel sale pay.");
  auto* auction = shop.keep<std::string>();
  settle->add_option("AUCTION", *auction, "Pay for this auction, such as lot-7")->required()->check(given);
  settle->callback(context.deferred([&context, auction] { pay(context, *auction); }));

  shop.add_subcommand("purchases", "List your purchases and their status\n\nExamples:\n  gavel shop purchases -o json")
      ->callback(context.deferred([&context] { list_purchases(context); }));
}

}  // namespace gavel::cli
