// The messages of the products group: fixed-price items and their purchases. They use kinds 300 to 359, and newer ones
// start at 3500. A kind is never reused. All times are entry times (PROTOCOL.md §3).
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
/// The most keywords in a search. Below feature level 3, it also limits an item's keywords.
inline constexpr std::size_t kMaxKeywords = 5;
/// The page size for items, categories and purchases.
inline constexpr std::size_t kPage = 50;
/// How long a purchase reserves its stock before its charge is cancelled.
inline constexpr Duration kReserved = std::chrono::minutes(2);
/// Longest time that an auction's winner may have to pay.
inline constexpr Duration kMaxDue = std::chrono::hours(24 * 365);

enum class Condition : std::uint8_t { as_new = 0, used = 1 };
constexpr bool is_known(Condition condition) { return condition <= Condition::used; }
constexpr std::string_view words_for(Condition condition) { return condition == Condition::as_new ? "new" : "used"; }

struct ShopItem {
  /// Items are numbered from 1, in order of registration.
  std::uint64_t id = 0;
  std::string seller;
  std::string name;
  std::string category;
  std::vector<std::string> keywords;
  Condition condition = Condition::as_new;
  Money price;
  /// The available stock, excluding reserved units.
  std::uint64_t units = 0;
  /// Feedback from buyers.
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
/// Adds or removes stock. The change is relative, so that it cannot overwrite a concurrent purchase.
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
/// `price` is the unit price that the buyer expects. The purchase is refused if the item's price differs.
struct Wanted {
  std::uint64_t item = 0;
  std::uint32_t units = 1;
  Money price;
  GAVEL_FIELDS(item, units, price);
};
/// Reserves all items or none. A retry with the same key only returns the purchase's current state.
struct Buy {
  static constexpr std::uint64_t kKind = 303;
  Caller by;
  std::string key;
  std::vector<Wanted> wanted;
  std::optional<Recipient> recipient = {};  ///< Absent if the buyer collects the items.
  GAVEL_FIELDS(by, key, wanted, recipient);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};
/// Starts the payment of an auction's order. The winner sends it.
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

// Commands of nodes. They are idempotent.

/// Creates an order for the winner of an auction.
struct SettleAuction {
  static constexpr std::uint64_t kKind = 310;
  std::string auction;
  std::string title;
  std::string seller;
  std::string winner;
  Money price;
  /// Counted from the entry's time. At most kMaxDue.
  Duration time_to_pay = std::chrono::hours(24 * 7);
  GAVEL_FIELDS(auction, title, seller, winner, price, time_to_pay);
};
/// The result of a charge at the payment service (common/wire/payment.hpp).
enum class Charge : std::uint8_t {
  approved = 0,
  declined = 1,
  undone = 2,  ///< The charge was refunded or never made, and its key cannot be charged again.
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
/// Confirms that the customers group has recorded the purchase.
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
/// Expires or cancels the purchases that are overdue at the entry's time. The leader proposes it.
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
  std::string message;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(refusal, message, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 3 : 2; }
};
/// The item after a command. It is also the response to AskItem.
struct ItemNow {
  static constexpr std::uint64_t kKind = 321;
  ShopItem item;
  GAVEL_FIELDS(item);
};
/// The purchase after a command. It is also the response to AskPurchase.
struct PurchaseNow {
  static constexpr std::uint64_t kKind = 322;
  Purchase purchase;
  GAVEL_FIELDS(purchase);
};
/// The reply to commands that return no data. `changed` is false if the command had no effect.
struct Done {
  static constexpr std::uint64_t kKind = 323;
  bool changed = false;
  GAVEL_FIELDS(changed);
};
using Reply = std::variant<Refused, ItemNow, PurchaseNow, Done>;

// Queries.

struct AskItem {
  static constexpr std::uint64_t kKind = 330;
  std::uint64_t item = 0;
  GAVEL_FIELDS(item);
};
/// Looks up at most kPage items, such as those of a cart. The response is sorted by ID, and omits unknown items.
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
/// A position in search results. They are sorted by the number of matching keywords, highest first, and then by ID.
struct Rank {
  std::uint32_t matches = 0;
  std::uint64_t item = 0;
  auto operator<=>(const Rank&) const = default;
  GAVEL_FIELDS(matches, item);
};
/// Finds the items in stock in a category, ignoring case. If there are keywords, an item must match at least one.
struct Search {
  static constexpr std::uint64_t kKind = 333;
  std::string category;
  std::vector<std::string> keywords;
  /// The cursor from the previous page. Absent for the first page.
  std::optional<Rank> after;
  /// From the gateway: letters of the search, each followed by its spellings in other cases.
  std::vector<std::vector<std::string>> cases = {};
  GAVEL_FIELDS(category, keywords, after, cases);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};
/// The categories with items in stock that sort after `after`. An empty name starts at the first.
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
/// The caller's purchases with numbers below `before`, newest first, including failed ones. 0 starts at the newest.
struct AskPurchases {
  static constexpr std::uint64_t kKind = 336;
  Caller by;
  std::uint64_t before = 0;
  GAVEL_FIELDS(by, before);
};
/// The purchases of the caller's items with numbers below `before`, newest first. 0 starts at the newest.
struct AskSales {
  static constexpr std::uint64_t kKind = 337;
  Caller by;
  std::uint64_t before = 0;
  GAVEL_FIELDS(by, before);
};
/// For nodes: the purchases with numbers above `after` that need a charge (reserved), a refund (cancelling) or a record
/// in the customers group (paid).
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

// Responses to queries. The response is Refused if a query is malformed or its subject does not exist.

struct Items {
  static constexpr std::uint64_t kKind = 340;
  std::vector<ShopItem> items;
  /// The cursor for the next page, if there is one.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(items, next);
};
struct Found {
  static constexpr std::uint64_t kKind = 341;
  std::vector<ShopItem> items;
  /// The number of matching keywords for each item.
  std::vector<std::uint32_t> matches;
  /// The cursor for the next page, if there is one.
  std::optional<Rank> next;
  GAVEL_FIELDS(items, matches, next);
};
struct Categories {
  static constexpr std::uint64_t kKind = 342;
  std::vector<std::string> categories;
  /// The cursor for the next page, if there is one.
  std::optional<std::string> next;
  GAVEL_FIELDS(categories, next);
};
struct Purchases {
  static constexpr std::uint64_t kKind = 343;
  std::vector<Purchase> purchases;
  /// The cursor for the next page, if there is one.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(purchases, next);
};
struct Decline {
  std::string key;
  std::string reason;
  GAVEL_FIELDS(key, reason);
};
/// Lists only the purchases whose latest charge was declined with a reason, in the order of the query.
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
/// Lists only the items that have photographs, in the order of the query.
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
/// Lists only the purchases that wait for their buyer to pay, in the order of the query.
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

/// Published on the purchase's topic, so that the buyer need not poll.
struct PurchaseChanged {
  static constexpr std::uint64_t kKind = 350;
  std::string key;
  shop::PurchaseState state = shop::PurchaseState::reserved;
  GAVEL_FIELDS(key, state);
};
using Event = std::variant<PurchaseChanged>;

/// Any client that knows a purchase's key can subscribe to its changes.
inline Bytes topic_of(std::string_view key) { return "purchase:" + Bytes(key); }

}  // namespace gavel::products

GAVEL_SERVICE_CODECS(extern, products);
