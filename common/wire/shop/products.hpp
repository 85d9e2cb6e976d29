// The products' messages: what is for sale at a fixed price, and purchases until they are paid and recorded. Kinds 300
// to 359; a number on the wire is never reused. Every time is entry time (PROTOCOL.md §3).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/money.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/services/money_field.hpp"
#include "common/wire/services/photo.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/listings.hpp"
#include "common/wire/shop/purchase.hpp"

namespace gavel::products {

using shop::Caller;
using shop::Purchase;
using shop::Refusal;

/// In characters. From feature level 3 on, names and keywords have the limits in listings.hpp.
inline constexpr std::size_t kMaxName = 32;
inline constexpr std::size_t kMaxCategory = 32;
inline constexpr std::size_t kMaxKeyword = 8;
/// Of an item, and of a search.
inline constexpr std::size_t kMaxKeywords = 5;
/// Items, categories or purchases in one answer.
inline constexpr std::size_t kPage = 50;
/// For so long the stock of a purchase is set aside before its charge is given up.
inline constexpr Duration kReserved = std::chrono::minutes(2);
/// Longest time that an auction's winner may have to pay.
inline constexpr Duration kMaxDue = std::chrono::hours(24 * 365);

enum class Condition : std::uint8_t { as_new = 0, used = 1 };
constexpr bool is_known(Condition condition) { return condition <= Condition::used; }
/// For a person to read.
constexpr std::string_view words_for(Condition condition) { return condition == Condition::as_new ? "new" : "used"; }

struct ShopItem {
  /// 1, 2, 3, … in the order in which they were registered.
  std::uint64_t id = 0;
  std::string seller;
  std::string name;
  std::string category;
  std::vector<std::string> keywords;
  Condition condition = Condition::as_new;
  Money price;
  /// That can be bought now; those that are reserved are not among them.
  std::uint64_t units = 0;
  /// What its buyers thought of it.
  std::uint64_t thumbs_up = 0;
  std::uint64_t thumbs_down = 0;
  GAVEL_FIELDS(id, seller, name, category, keywords, condition, price, units, thumbs_up, thumbs_down);
};

// Commands of sellers and buyers.

struct RegisterItem {
  static constexpr std::uint64_t kKind = 300;
  Caller by;
  std::string name;
  std::string category;
  std::vector<std::string> keywords;
  Condition condition = Condition::as_new;
  Money price;
  std::uint32_t units = 1;
  std::string description = {};
  GAVEL_FIELDS(by, name, category, keywords, condition, price, units, description);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 7 : 8; }
};
struct ChangePrice {
  static constexpr std::uint64_t kKind = 301;
  Caller by;
  std::uint64_t item = 0;
  Money price;
  GAVEL_FIELDS(by, item, price);
};
/// So many units more, or fewer: a difference, for others buy meanwhile.
struct ChangeUnits {
  static constexpr std::uint64_t kKind = 302;
  Caller by;
  std::uint64_t item = 0;
  std::int64_t difference = 0;
  GAVEL_FIELDS(by, item, difference);
};
/// Replaces the photographs of one of the caller's items, or adds to them. The reply is Done.
struct SetItemPhotos {
  static constexpr std::uint64_t kKind = 3500;
  static constexpr Level kSince = 3;
  Caller by = {};
  std::uint64_t item = 0;
  Photos photos = {};
  bool append = false;                        ///< Adds those that the item does not have yet, after the others.
  std::vector<files::Receipt> receipts = {};  ///< For each file that is new here.
  /// If not empty, only these photographs remain afterwards, in this order. Use it with `append`.
  std::vector<PhotoRef> order = {};
  std::optional<std::vector<PhotoRef>> seen = {};  ///< If set, the command fails unless the item still has these.
  GAVEL_FIELDS(by, item, photos, append, receipts, order, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::cluster_rules)) return 7;
    return has(level, Feature::large_catalogues) ? 6 : 5;
  }
};
/// `price`: what the buyer takes it to cost; nobody pays another one.
struct Wanted {
  std::uint64_t item = 0;
  std::uint32_t units = 1;
  Money price;
  GAVEL_FIELDS(item, units, price);
};
/// Reserves all or nothing. Said again under the same key, it buys nothing more, and tells how far the purchase is.
struct Buy {
  static constexpr std::uint64_t kKind = 303;
  Caller by;
  std::string key;
  std::vector<Wanted> wanted;
  std::optional<Recipient> recipient = {};  ///< Absent if the buyer collects the items.
  GAVEL_FIELDS(by, key, wanted, recipient);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};
/// The winner of an auction has its order charged.
struct Pay {
  static constexpr std::uint64_t kKind = 304;
  Caller by;
  std::string key;
  GAVEL_FIELDS(by, key);
};
/// Abandons the checkout of a reserved purchase, which releases its stock. The reply is PurchaseNow.
struct CancelCheckout {
  static constexpr std::uint64_t kKind = 3540;
  static constexpr Level kSince = 3;
  Caller by = {};
  std::string key = {};
  GAVEL_FIELDS(by, key);
};

// Commands of nodes: each may be said again, and changes nothing then.

/// An auction's result becomes an order of its winner.
struct SettleAuction {
  static constexpr std::uint64_t kKind = 310;
  std::string auction;
  std::string title;
  std::string seller;
  std::string winner;
  Money price;
  /// From the entry on; at most kMaxDue.
  Duration time_to_pay = std::chrono::hours(24 * 7);
  GAVEL_FIELDS(auction, title, seller, winner, price, time_to_pay);
};
/// What the payment service said of a charge (common/wire/payment.hpp).
enum class Charge : std::uint8_t {
  approved = 0,
  declined = 1,
  undone = 2,  ///< given back, or never made; and it never will be
};
constexpr bool is_known(Charge charge) { return charge <= Charge::undone; }
struct Charged {
  static constexpr std::uint64_t kKind = 311;
  std::uint64_t purchase = 0;
  std::uint32_t attempt = 1;
  Charge charge = Charge::approved;
  std::string reason = {};  ///< Why the charge was declined: plain text of at most payment::kMaxReason bytes.
  /// The payment key was used up before a restore. An auction's order stays reserved and moves on to its next key.
  bool next_key = false;
  GAVEL_FIELDS(purchase, attempt, charge, reason, next_key);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 5; }
};
/// The customers' group has it.
struct Recorded {
  static constexpr std::uint64_t kKind = 312;
  std::uint64_t purchase = 0;
  GAVEL_FIELDS(purchase);
};
struct CountFeedback {
  static constexpr std::uint64_t kKind = 313;
  std::string buyer;
  std::uint64_t item = 0;
  bool up = true;
  GAVEL_FIELDS(buyer, item, up);
};
/// Proposed by the leader when a purchase's time is over; without effect in an entry that is earlier.
struct Expire {
  static constexpr std::uint64_t kKind = 314;
  GAVEL_FIELDS();
};
/// The payment service has opened a checkout. The reservation now lasts as long as the checkout does.
struct CheckoutOpened {
  static constexpr std::uint64_t kKind = 3541;
  static constexpr Level kSince = 3;
  std::uint64_t purchase = 0;
  std::uint32_t attempt = 1;
  std::string url = {};
  Duration left = {};
  GAVEL_FIELDS(purchase, attempt, url, left);
};
struct SetShopProvider {
  static constexpr std::uint64_t kKind = 3542;
  static constexpr Level kSince = 3;
  payment::ProviderInfo provider = {};
  GAVEL_FIELDS(provider);
};
using Command = std::variant<RegisterItem, ChangePrice, ChangeUnits, Buy, Pay, SettleAuction, Charged, Recorded,
                             CountFeedback, Expire, SetItemPhotos, CancelCheckout, CheckoutOpened, SetShopProvider,
                             EditItem, ListLot, MarkShipped, IndexItems, ForgetRecipients>;

// Replies to commands.

struct Refused {
  static constexpr std::uint64_t kKind = 320;
  Refusal refusal = Refusal::malformed;
  /// What was wrong and what would be right.
  std::string message;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(refusal, message, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 3 : 2; }
};
/// The item after the command; to AskItem too.
struct ItemNow {
  static constexpr std::uint64_t kKind = 321;
  ShopItem item;
  GAVEL_FIELDS(item);
};
/// The purchase after the command; to AskPurchase too.
struct PurchaseNow {
  static constexpr std::uint64_t kKind = 322;
  Purchase purchase;
  GAVEL_FIELDS(purchase);
};
/// To a node's command; `changed` is false for what was known already.
struct Done {
  static constexpr std::uint64_t kKind = 323;
  bool changed = false;
  GAVEL_FIELDS(changed);
};
using Reply = std::variant<Refused, ItemNow, PurchaseNow, Done>;

// Questions.

struct AskItem {
  static constexpr std::uint64_t kKind = 330;
  std::uint64_t item = 0;
  GAVEL_FIELDS(item);
};
/// Those of the given ones that there are, in ascending order, at most kPage: what of a cart can still be had.
struct AskItems {
  static constexpr std::uint64_t kKind = 331;
  std::vector<std::uint64_t> items;
  GAVEL_FIELDS(items);
};
/// A seller's items, from the id `from` on.
struct AskItemsOf {
  static constexpr std::uint64_t kKind = 332;
  std::string seller;
  std::uint64_t from = 0;
  GAVEL_FIELDS(seller, from);
};
/// A place in the results of a search: they come by the number of keywords that match, most first, then by id.
struct Rank {
  std::uint32_t matches = 0;
  std::uint64_t item = 0;
  auto operator<=>(const Rank&) const = default;
  GAVEL_FIELDS(matches, item);
};
/// What can be bought of a category. With keywords: what has at least one of them. Upper and lower case are the same.
struct Search {
  static constexpr std::uint64_t kKind = 333;
  std::string category;
  std::vector<std::string> keywords;
  /// Where to go on; nothing: with the best.
  std::optional<Rank> after;
  /// From the gateway: letters of the search, each followed by its spellings in other cases.
  std::vector<std::vector<std::string>> cases = {};
  GAVEL_FIELDS(category, keywords, after, cases);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};
/// Categories in which there is something to buy, after the given one; empty: from the first.
struct AskCategories {
  static constexpr std::uint64_t kKind = 334;
  std::string after;
  GAVEL_FIELDS(after);
};
/// A purchase of the caller's, by its key.
struct AskPurchase {
  static constexpr std::uint64_t kKind = 335;
  Caller by;
  std::string key;
  GAVEL_FIELDS(by, key);
};
/// The caller's purchases, those that came to nothing too: the latest first, before the number `before` (0: all).
struct AskPurchases {
  static constexpr std::uint64_t kKind = 336;
  Caller by;
  std::uint64_t before = 0;
  GAVEL_FIELDS(by, before);
};
/// Purchases of the caller's items: the latest first, before the number `before` (0: all).
struct AskSales {
  static constexpr std::uint64_t kKind = 337;
  Caller by;
  std::uint64_t before = 0;
  GAVEL_FIELDS(by, before);
};
/// For nodes: purchases that wait for the payment service (reserved: to charge; cancelling: to refund) or for the
/// customers (paid: to record), after the number `after`.
struct AskDue {
  static constexpr std::uint64_t kKind = 338;
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};
/// Why the caller's purchases with these keys were declined. At most kPage keys.
struct AskDeclines {
  static constexpr std::uint64_t kKind = 339;
  static constexpr Level kSince = 3;
  Caller by;
  std::vector<std::string> keys;
  GAVEL_FIELDS(by, keys);
};
/// The photographs of at most kPage items.
struct AskItemPhotos {
  static constexpr std::uint64_t kKind = 3501;
  static constexpr Level kSince = 3;
  std::vector<std::uint64_t> items = {};
  bool first_only = false;  ///< Returns one photograph for each item, as a list of items needs.
  GAVEL_FIELDS(items, first_only);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::large_catalogues) ? 2 : 1; }
};
/// The open checkouts of the caller's purchases with these keys. At most kPage keys.
struct AskCheckouts {
  static constexpr std::uint64_t kKind = 3543;
  static constexpr Level kSince = 3;
  Caller by = {};
  std::vector<std::string> keys = {};
  GAVEL_FIELDS(by, keys);
};
/// Which payment provider the shop uses. Anyone may ask.
struct AskShopProvider {
  static constexpr std::uint64_t kKind = 3544;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
using Question = std::variant<AskItem, AskItems, AskItemsOf, Search, AskCategories, AskPurchase, AskPurchases, AskSales,
                              AskDue, AskDeclines, AskItemPhotos, AskCheckouts, AskShopProvider, FindItems,
                              AskUnindexed, AskListings, AskDeliveries, AskManagedItems, AskSalesForOthers>;

// Answers; a question that was not understood, or asks for what is not there, is answered with Refused.

struct Items {
  static constexpr std::uint64_t kKind = 340;
  std::vector<ShopItem> items;
  /// Where to go on asking, when there is more.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(items, next);
};
struct Found {
  static constexpr std::uint64_t kKind = 341;
  std::vector<ShopItem> items;
  /// Of each item: how many of the keywords match.
  std::vector<std::uint32_t> matches;
  /// Where to go on asking, when there is more.
  std::optional<Rank> next;
  GAVEL_FIELDS(items, matches, next);
};
struct Categories {
  static constexpr std::uint64_t kKind = 342;
  std::vector<std::string> categories;
  /// Where to go on asking, when there is more.
  std::optional<std::string> next;
  GAVEL_FIELDS(categories, next);
};
struct Purchases {
  static constexpr std::uint64_t kKind = 343;
  std::vector<Purchase> purchases;
  /// Where to go on asking, when there is more.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(purchases, next);
};
struct Decline {
  std::string key;
  std::string reason;
  GAVEL_FIELDS(key, reason);
};
/// Lists only the purchases whose latest charge was declined with a reason, in the order of the question.
struct Declines {
  static constexpr std::uint64_t kKind = 344;
  static constexpr Level kSince = 3;
  std::vector<Decline> declines;
  GAVEL_FIELDS(declines);
};
struct ItemGallery {
  std::uint64_t item = 0;
  Photos photos = {};
  GAVEL_FIELDS(item, photos);
};
/// Lists only the items that have photographs, in the order of the question.
struct ItemPhotos {
  static constexpr std::uint64_t kKind = 3502;
  static constexpr Level kSince = 3;
  std::vector<ItemGallery> items = {};
  GAVEL_FIELDS(items);
};
struct Checkout {
  std::string key = {};
  std::string url = {};  ///< Where the buyer pays.
  WallTime expires = {};
  GAVEL_FIELDS(key, url, expires);
};
/// Lists only the purchases that wait for their buyer to pay, in the order of the question.
struct Checkouts {
  static constexpr std::uint64_t kKind = 3545;
  static constexpr Level kSince = 3;
  std::vector<Checkout> checkouts = {};
  GAVEL_FIELDS(checkouts);
};
struct ShopProvider {
  static constexpr std::uint64_t kKind = 3546;
  static constexpr Level kSince = 3;
  payment::ProviderInfo provider = {};
  GAVEL_FIELDS(provider);
};
using Answer = std::variant<Refused, ItemNow, PurchaseNow, Items, Found, Categories, Purchases, Declines, ItemPhotos,
                            Checkouts, ShopProvider, Listings, Deliveries>;

// Events.

/// To the purchase's topic, so that a buyer hears at once how it ended.
struct PurchaseChanged {
  static constexpr std::uint64_t kKind = 350;
  std::string key;
  shop::PurchaseState state = shop::PurchaseState::reserved;
  GAVEL_FIELDS(key, state);
};
using Event = std::variant<PurchaseChanged>;

/// Whoever knows a purchase's key hears how it goes on.
inline Bytes topic_of(std::string_view key) { return "purchase:" + Bytes(key); }

}  // namespace gavel::products

GAVEL_SERVICE_CODECS(extern, products);
