// buyer purchase, buyer pay, buyer purchases. What was begun is written down before it is sent: whoever says it again,
// after a crash or an unknown outcome, goes on with the same purchase and pays once.
#include <algorithm>

#include "client/cli/shopping.hpp"
#include "client/remote/auction_ids.hpp"
#include "client/remote/shop_rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// After this the marketplace itself gives a charge up.
constexpr Duration kUntilItEnds = products::kReserved + 15s;

/// What the cart has of these items, at the prices that they have now; what is not in it, once.
std::vector<products::Wanted> wanted_now(Shopping& shopping, std::vector<std::uint64_t> items) {
  const auto cart = shopping.done(shopping.calls().cart(shopping.by()));
  if (items.empty())
    for (const auto& line : cart) items.push_back(line.item);
  if (items.empty()) fail_with(Exit::not_found, "the cart is empty; put something in: gavel buyer cart add ITEM");
  const auto there = need(shopping.calls().items(items));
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
    fail_with(Exit::interrupted, error.message + "; what becomes of it shows: gavel buyer purchases");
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
  std::cerr << "gavel: this goes on with the purchase that was begun before; for a further one, say it again then\n";
}

/// Whoever was cut off and then asks for some of it in other words means no second purchase. What was begun and made
/// goes on; what was not made gives its key to the new one.
Beginning begin_anew(Shopping& shopping, const std::vector<std::uint64_t>& items) {
  const auto& by = shopping.by();
  Beginning beginning{{draw_purchase_key(), wanted_now(shopping, items)}};
  std::vector<std::uint64_t> wanted;
  for (const auto& one : beginning.purchase.wanted) wanted.push_back(one.item);
  for (auto& other : need(shopping.memory().begun_with(by.account, wanted))) {
    const auto made = shopping.calls().purchase(by, other.purchase.key);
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
  if (const auto kept = shopping.memory().keep(account, items, beginning.purchase); !kept)
    std::cerr << "gavel: if this is cut off, look at `gavel buyer purchases` before you buy again: "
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
  const auto cart = shopping.calls().cart(shopping.by());
  if (!cart) return;  // it was bought all the same
  for (const auto& line : purchase.lines) {
    const auto at = std::find_if(cart->begin(), cart->end(), [&](const auto& one) { return one.item == line.item; });
    if (at == cart->end()) continue;
    const auto units = std::min(at->units, line.units);
    if (!shopping.calls().change_cart(customers::RemoveFromCart{shopping.by(), {line.item, units}})) return;
  }
}

shop::Purchase follow(Shopping& shopping, Told<shop::Purchase> begun) {
  const std::string number = std::to_string(begun.value.number);
  auto ended = shopping.calls().follow(shopping.by(), std::move(begun), bus::steady_now() + kUntilItEnds, [&number] {
    std::cerr << "gavel: purchase " << number << " waits for the payment service\n";
  });
  if (!ended)
    fail_open(shopping, std::move(ended.error()),
              "purchase " + number + " has begun, and how it ends could not be asked");
  return *std::move(ended);
}

/// Says what became of it. Throws Failure if it was not paid.
void tell(Context& context, const shop::Purchase& purchase) {
  const bool is_paid = purchase.state == shop::PurchaseState::paid || purchase.state == shop::PurchaseState::done;
  if (is_paid || !context.output().for_people()) context.output().record(row(purchase), describe(purchase));
  const std::string number = "purchase " + std::to_string(purchase.number);
  if (is_paid) return;
  if (is_under_way(purchase.state))
    fail_with(Exit::unknown, "outcome unknown: " + number +
                                 " still waits for the payment service\nto find out: gavel buyer purchases");
  if (purchase.state == shop::PurchaseState::due)
    fail_with(Exit::rejected, "the payment was declined, and nothing was charged; " + number + " can be paid until " +
                                  moment(purchase.due));
  if (purchase.state == shop::PurchaseState::declined)
    fail_with(Exit::rejected,
              "the payment was declined: nothing was charged, and nothing was bought; another try is a "
              "new purchase");
  fail_with(
      Exit::rejected,
      number +
          (purchase.due == WallTime{}
               ? " came to nothing: the payment service did not answer in time; whatever it had charged is given back"
               : " came to nothing: it was not paid in time, and nothing is charged"));
}

void purchase(Context& context, const std::vector<std::uint64_t>& items) {
  Shopping shopping(context);
  const auto& by = shopping.by();
  const auto beginning = begin(shopping, items);
  auto told = shopping.calls().buy({by, beginning.purchase.key, beginning.purchase.wanted});
  if (!told) {
    const bool is_made = beginning.replaces && shopping.calls().purchase(by, beginning.purchase.key);
    if (is_made || !beginning.is_undone_by(told.error().kind)) fail_open(shopping, std::move(told.error()), kMaybe);
    forget(shopping, items, beginning);
  }
  const auto ended = follow(shopping, shopping.done(std::move(told)));
  if (!is_under_way(ended.state) || ended.state == shop::PurchaseState::paid) {
    if (ended.state == shop::PurchaseState::done || ended.state == shop::PurchaseState::paid)
      take_from_cart(shopping, ended);
    forget(shopping, items, beginning);
  }
  tell(context, ended);
}

/// Under which key the lot is to be paid: lot-7 means the newest auction of the item that the caller won.
std::string key_meant(Shopping& shopping, const std::string& typed) {
  if (typed.starts_with(shop::kAuctionKey)) return typed;
  std::set<std::string> won;
  for (const auto& one : shopping.done(shopping.calls().purchases(shopping.by())))
    if (one.key.starts_with(shop::kAuctionKey)) won.insert(one.key.substr(shop::kAuctionKey.size()));
  return std::string(shop::kAuctionKey) + auction_meant(typed, won).value_or(typed);
}

void pay(Context& context, const std::string& auction) {
  Shopping shopping(context);
  auto told = shopping.calls().pay({shopping.by(), key_meant(shopping, auction)});
  if (!told && leaves_open(told.error().kind)) fail_open(shopping, std::move(told.error()), "it may have been paid");
  if (!told && told.error().kind == ErrorKind::not_found)
    fail_with(Exit::not_found, "there is no order of " + harmless(auction) + " for " + harmless(shopping.by().account) +
                                   ": it has not ended, or was won under another name; gavel result shows which");
  tell(context, follow(shopping, shopping.done(std::move(told))));
}

void list_purchases(Context& context) {
  Shopping shopping(context);
  Section section = purchases_section();
  for (const auto& one : shopping.done(shopping.calls().purchases(shopping.by()))) section.rows.push_back(row(one));
  context.output().list(section);
}

}  // namespace

void add_purchase_commands(CLI::App& buyer, Context& context) {
  auto* buy = buyer.add_subcommand("purchase",
                                   "Buy the whole cart, or some items: all of it or nothing\n\n"
                                   "Examples:\n"
                                   "  gavel buyer purchase\n"
                                   "  gavel buyer purchase 7 9\n"
                                   "It waits for the payment. Said again after it was cut off, it does not buy twice.");
  auto items = std::make_shared<std::vector<std::uint64_t>>();
  buy->add_option("ITEM", *items, "As many as the cart has of it, or one (default: the whole cart)");
  buy->callback([&context, items] { context.action = [&context, items] { purchase(context, *items); }; });

  auto* settle = buyer.add_subcommand("pay", "Pay for a lot that you won\n\nExamples:\n  gavel buyer pay lot-7");
  auto auction = std::make_shared<std::string>();
  settle->add_option("AUCTION", *auction, "Its id, e.g. lot-7")->required()->check(given);
  settle->callback([&context, auction] { context.action = [&context, auction] { pay(context, *auction); }; });

  buyer
      .add_subcommand("purchases",
                      "What you bought, and what became of it\n\nExamples:\n  gavel buyer purchases -o json")
      ->callback([&context] { context.action = [&context] { list_purchases(context); }; });
}

}  // namespace gavel::cli
