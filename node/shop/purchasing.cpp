#include "node/shop/purchasing.hpp"

#include <algorithm>
#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/services/auction.hpp"
#include "node/shop/legacy/released_words.hpp"

namespace gavel::shop {
namespace {

using products::Charge;
using products::PurchaseNow;
using products::Refused;

/// The most purchases that one Expire handles. The next Expire continues with the rest.
constexpr std::size_t kExpiredAtOnce = 256;
/// The longest auction ID that, with its prefix and suffix, still fits into a topic and a payment key.
constexpr std::size_t kMaxAuctionId = 45;

Refused refused(Refusal refusal, std::string message) { return {refusal, std::move(message)}; }
Refused refused(const Objection& objection) { return {objection->refusal, objection->message, objection->code}; }

std::string the_item(std::uint64_t id) { return "item " + std::to_string(id); }

bool says_the_same(const Purchase& purchase, const products::Buy& buy) {
  return std::equal(purchase.lines.begin(), purchase.lines.end(), buy.wanted.begin(), buy.wanted.end(),
                    [](const Line& line, const products::Wanted& wanted) {
                      return line.item == wanted.item && line.units == wanted.units && line.price == wanted.price;
                    });
}

/// Adds units * price to the total. Returns false if the result would exceed kMaxAmount.
bool add_to(Money& total, const products::Wanted& wanted) {
  std::int64_t cost = 0;
  if (__builtin_mul_overflow(wanted.price.minor, std::int64_t{wanted.units}, &cost)) return false;
  const auto sum = checked_add(total, {cost, wanted.price.currency});
  if (!sum || sum->minor > kMaxAmount) return false;
  total = *sum;
  return true;
}

void tell(const Purchase& purchase, Events& events) {
  events.push_back({wire::encode_any(products::Event{products::PurchaseChanged{purchase.key, purchase.state}}),
                    products::topic_of(purchase.key)});
}

}  // namespace

Objection Purchasing::add_line(Draft& draft, const products::Wanted& wanted) const {
  if (auto wrong = check_number("units of " + the_item(wanted.item), wanted.units, 1, kMaxUnits)) return wrong;
  auto item = shelf_.find(wanted.item);
  if (!item) return Reason{Refusal::unknown_item, "there is no " + the_item(wanted.item)};
  const std::string name = the_item(wanted.item) + " (" + item->name + ")";
  if (auto wrong = owners_.check_purchase(item->id)) return wrong;
  if (item->seller == draft.purchase.buyer && !owners_.is_of_house(item->id))
    return Reason{Refusal::own_item, worded(released::kOwnItem, "cannot buy {0}: it is your own item", {name})};
  if (item->units == 0 && shelf_.listing_of(item->id).delisted)
    return Reason{Refusal::not_enough, "cannot buy " + name + ": it is no longer for sale"};
  if (item->price != wanted.price)
    return Reason{Refusal::price_changed, name + " costs " + format(item->price) + " now, not " + format(wanted.price)};
  if (item->units < wanted.units && !broken(Mistake::oversells))
    return Reason{Refusal::not_enough, worded(released::kNotEnoughStock,
                                              "not enough stock of {0}: you requested {2}, but the seller has {1}",
                                              {name, item->units, wanted.units})};
  if (draft.purchase.lines.empty()) draft.purchase.total.currency = wanted.price.currency;
  if (draft.purchase.total.currency != wanted.price.currency)
    return with_code(
        "wrong_currency"_code,
        Reason{Refusal::conflict,
               worded(released::kMixedPurchase,
                      "{0} is priced in {1}, but other items of this purchase are in {2}; buy them separately",
                      {name, wanted.price.currency.code(), draft.purchase.total.currency.code()})});
  if (!add_to(draft.purchase.total, wanted))
    return Reason{Refusal::limit_exceeded, worded(released::kPurchaseTooLarge,
                                                  "{1} would take the total above the limit of {0}; split the purchase",
                                                  {format({kMaxAmount, draft.purchase.total.currency}), name})};
  draft.purchase.lines.push_back({item->id, item->name, item->seller, wanted.units, item->price});
  draft.items.push_back(*std::move(item));
  return {};
}

Purchasing::Draft Purchasing::draft(const products::Buy& buy) const {
  Draft draft;
  draft.purchase.key = buy.key;
  draft.purchase.buyer = buy.by.account;
  draft.objection = check_number("different items", buy.wanted.size(), 1, kMaxLines);
  for (const auto& wanted : buy.wanted) {
    if (draft.objection) break;
    const auto same = [&wanted](const Line& line) { return line.item == wanted.item; };
    if (std::any_of(draft.purchase.lines.begin(), draft.purchase.lines.end(), same))
      draft.objection =
          Reason{Refusal::bad_field, worded(released::kDuplicateLine,
                                            "{0} appears twice in the purchase; list it once with the total quantity",
                                            {the_item(wanted.item)})};
    else
      draft.objection = add_line(draft, wanted);
  }
  return draft;
}

products::Reply Purchasing::buy(const Context& context, const products::Buy& buy, Events& events) {
  if (const auto wrong = check_account("account", buy.by.account)) return refused(wrong);
  if (const auto wrong = check_key(buy.key)) return refused(wrong);
  const auto known = book_.find_key(buy.key);
  if (known && !broken(Mistake::charges_again)) {
    if (known->buyer == buy.by.account && says_the_same(*known, buy)) return PurchaseNow{*known};
    return with_code("idempotency_key_reused"_code,
                     refused(Refusal::conflict,
                             worded(released::kPurchaseKeyTaken,
                                    "a different purchase already uses the key {0}; generate a new key", {buy.key})));
  }
  Draft draft = this->draft(buy);
  if (draft.objection) return refused(draft.objection);
  for (std::size_t i = 0; i < draft.items.size(); ++i) {
    products::ShopItem now = draft.items[i];
    now.units -= std::min<std::uint64_t>(now.units, draft.purchase.lines[i].units);
    shelf_.update(draft.items[i], now);
  }
  Purchase& purchase = draft.purchase;
  purchase.number = book_.next_number();
  if (known) purchase.key += "-" + std::to_string(purchase.number);
  purchase.state = PurchaseState::reserved;
  purchase.made = context.time;
  purchase.until = context.time + products::kReserved;
  book_.add(purchase);
  tell(purchase, events);
  return PurchaseNow{purchase};
}

products::Reply Purchasing::settle(const Context& context, const products::SettleAuction& settle) {
  const std::string key = std::string(kAuctionKey) + settle.auction;
  if (const auto known = book_.find_key(key)) return PurchaseNow{*known};
  if (settle.auction.size() > kMaxAuctionId || !is_plain_text(settle.auction, 1, kMaxAuctionId))
    return refused(Refusal::bad_field, worded(released::kInvalidAuctionId, "auction: {0} is not a valid auction ID",
                                              {gavel::quoted(settle.auction)}));
  if (const auto wrong = check_account("winner", settle.winner)) return refused(wrong);
  if (const auto wrong = check_text("seller", settle.seller, 1, auction::kMaxName)) return refused(wrong);
  if (const auto wrong = check_text("title", settle.title, 1, auction::kMaxName)) return refused(wrong);
  if (const auto wrong = check_price(settle.price)) return refused(wrong);
  if (settle.time_to_pay < Duration(1) || settle.time_to_pay > products::kMaxDue)
    return refused(Refusal::bad_field, "time to pay: " + std::to_string(settle.time_to_pay.count()) +
                                           " microseconds are not within 1 to " +
                                           std::to_string(products::kMaxDue.count()));
  const WallTime due = context.time + settle.time_to_pay;
  const Purchase order{book_.next_number(),
                       key,
                       settle.winner,
                       {{0, settle.title, settle.seller, 1, settle.price}},
                       settle.price,
                       PurchaseState::due,
                       context.time,
                       due,
                       due,
                       1};
  book_.add(order);
  return PurchaseNow{order};
}

products::Reply Purchasing::pay(const Context& context, const products::Pay& pay, Events& events) {
  const auto order = book_.find_key(pay.key);
  if (!order || order->buyer != pay.by.account)
    return refused(Refusal::unknown_purchase, "you have no purchase " + gavel::quoted(pay.key));
  if (order->state == PurchaseState::due && order->due > context.time) {
    move(*order, PurchaseState::reserved, context.time + products::kReserved, events);
    return PurchaseNow{*book_.find(order->number)};
  }
  if (order->state == PurchaseState::due || order->state == PurchaseState::declined ||
      order->state == PurchaseState::expired)
    return refused(Refusal::not_due, "purchase " + pay.key + " cannot be paid any more");
  return PurchaseNow{*order};
}

products::Reply Purchasing::charged(const Context& context, const products::Charged& charged, Events& events) {
  const auto purchase = book_.find(charged.purchase);
  if (!purchase) return refused(Refusal::unknown_purchase, "there is no purchase " + std::to_string(charged.purchase));
  const bool open = purchase->state == PurchaseState::reserved || purchase->state == PurchaseState::cancelling;
  if (!open || purchase->attempt != charged.attempt) return products::Done{false};
  // A refund may already be in flight, so a late approval must not complete the purchase.
  const bool too_late = purchase->state == PurchaseState::cancelling && charged.charge == Charge::approved;
  if (too_late && !broken(Mistake::pays_refunded)) return products::Done{false};
  // An expired checkout also ends as `undone`, but its key was not used up by an earlier charge.
  const bool had_checkout = context.level >= 3 && checkouts_.close(purchase->number);
  if (charged.charge == Charge::approved) {
    move(*purchase, PurchaseState::paid, {}, events);
  } else if (charged.next_key && !had_checkout && purchase->state == PurchaseState::reserved &&
             purchase->key.starts_with(kAuctionKey)) {
    Purchase now = *purchase;
    ++now.attempt;
    book_.update(*purchase, now);
  } else {
    // Below level 3 the command has no reason, so no row is written.
    const bool declined = charged.charge == Charge::declined;
    const bool keeps_reason = declined && is_plain_text(charged.reason, 1, payment::kMaxReason);
    declines_.set(purchase->number, keeps_reason ? charged.reason : std::string());
    come_to_nothing(context, *purchase, declined ? PurchaseState::declined : PurchaseState::expired, events);
  }
  return products::Done{true};
}

products::Reply Purchasing::checkout_opened(const Context& context, const products::CheckoutOpened& opened,
                                            Events& events) {
  const auto purchase = book_.find(opened.purchase);
  if (!purchase) return refused(Refusal::unknown_purchase, "there is no purchase " + std::to_string(opened.purchase));
  if (!payment::is_checkout_url(opened.url)) return refused(Refusal::bad_field, "invalid checkout address");
  if (purchase->state != PurchaseState::reserved || purchase->attempt != opened.attempt ||
      checkouts_.find(purchase->number))
    return products::Done{false};
  const WallTime expires = context.time + std::clamp(opened.left, Duration{}, payment::kMaxCheckout);
  checkouts_.open({purchase->number, opened.url, expires});
  // The payment service normally reports the expiry. The margin lets a payment of the last second through.
  if (!broken(Mistake::ignores_checkout))
    move(*purchase, PurchaseState::reserved, expires + products::kReserved, events);
  return products::Done{true};
}

products::Reply Purchasing::cancel_checkout(const products::CancelCheckout& cancel, Events& events) {
  const auto purchase = book_.find_key(cancel.key);
  if (!purchase || purchase->buyer != cancel.by.account)
    return refused(Refusal::unknown_purchase, "you have no purchase " + gavel::quoted(cancel.key));
  if (purchase->state == PurchaseState::paid || purchase->state == PurchaseState::done)
    return with_code("already_paid"_code,
                     refused(Refusal::conflict, "cannot cancel purchase " + std::to_string(purchase->number) +
                                                    ": it is already paid. Ask the auction house for a refund"));
  if (purchase->state == PurchaseState::reserved) move(*purchase, PurchaseState::cancelling, {}, events);
  return PurchaseNow{*book_.find(purchase->number)};
}

products::Reply Purchasing::recorded(const products::Recorded& recorded, Events& events) {
  const auto purchase = book_.find(recorded.purchase);
  if (!purchase) return refused(Refusal::unknown_purchase, "there is no purchase " + std::to_string(recorded.purchase));
  if (purchase->state != PurchaseState::paid) return products::Done{false};
  move(*purchase, PurchaseState::done, {}, events);
  return products::Done{true};
}

products::Reply Purchasing::expire(const Context& context, Events& events) {
  const auto late = book_.late(context.time, kExpiredAtOnce);
  for (const auto& purchase : late) {
    if (purchase.state == PurchaseState::due) {
      move(purchase, PurchaseState::expired, {}, events);
    } else {
      if (broken(Mistake::frees_stock_early)) put_back(purchase);
      move(purchase, PurchaseState::cancelling, {}, events);
    }
  }
  return products::Done{!late.empty()};
}

void Purchasing::move(const Purchase& before, PurchaseState state, WallTime until, Events& events) {
  Purchase now = before;
  now.state = state;
  now.until = until;
  book_.update(before, now);
  tell(now, events);
}

void Purchasing::come_to_nothing(const Context& context, const Purchase& purchase, PurchaseState state,
                                 Events& events) {
  if (purchase.due > context.time) {
    // An auction's winner may retry until the deadline, with a new payment key.
    Purchase now = purchase;
    ++now.attempt;
    now.state = PurchaseState::due;
    now.until = now.due;
    book_.update(purchase, now);
    tell(now, events);
    return;
  }
  if (!broken(Mistake::keeps_stock)) put_back(purchase);
  move(purchase, state, {}, events);
}

void Purchasing::put_back(const Purchase& purchase) {
  for (const auto& line : purchase.lines) {
    const auto item = shelf_.find(line.item);
    if (!item) continue;  // An auction's lot has no stock.
    products::ShopItem now = *item;
    now.units += line.units;
    shelf_.update(*item, now);
  }
}

}  // namespace gavel::shop
