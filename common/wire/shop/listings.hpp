// The shop's messages for descriptions, text search, delisting and deliveries. They belong to the products group.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/people/person.hpp"
#include "common/wire/services/money_field.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::products {

/// The limits of an item from feature level 3 on. A lot's title and description fit.
inline constexpr std::size_t kMaxLongNameBytes = 256;
inline constexpr std::size_t kMaxDescriptionBytes = 32'000;
/// The limit before Feature::large_catalogues.
inline constexpr std::size_t kMaxShortDescriptionBytes = 8'000;
inline constexpr std::size_t kMaxLongKeyword = 32;  ///< In characters.
inline constexpr std::size_t kMaxItemKeywords = 20;
inline constexpr std::size_t kMaxSearchBytes = 200;
inline constexpr std::size_t kMaxSearchWords = 16;
inline constexpr std::size_t kMaxTrackingBytes = 200;

/// The gateway checks a caller's login, and then replaces its session. It writes this for an admin, and nothing
/// otherwise.
inline constexpr BytesView kAdminSession = "admin";
inline bool is_admin(const shop::Caller& by) { return by.session.bytes == kAdminSession; }

/// Where a purchase goes. Only its buyer and, once it is paid, its sellers and admins see this.
struct Recipient {
  std::string name = {};
  people::Address address = {};
  std::string phone = {};
  GAVEL_FIELDS(name, address, phone);
  bool operator==(const Recipient&) const = default;
};
inline std::string shown(const Recipient& /*recipient*/) { return "(private)"; }

/// Changes the fields that are given, for one of the caller's items. The reply is ItemNow.
struct EditItem {
  static constexpr std::uint64_t kKind = 3560;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  std::uint64_t item = 0;
  std::optional<std::string> name = {};
  std::optional<std::string> description = {};
  std::optional<std::string> category = {};
  std::optional<std::vector<std::string>> keywords = {};
  std::optional<bool> listed = {};  ///< A delisted item shows no stock. Its units return when it is listed again.
  GAVEL_FIELDS(by, item, name, description, category, keywords, listed);
};
/// Lists an unsold lot as a used item with one unit. The reply is ItemNow. A lot is listed only once: a second command
/// for it returns the same item.
struct ListLot {
  static constexpr std::uint64_t kKind = 3561;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  std::string sale = {};
  std::string lot = {};
  std::string name = {};
  std::string description = {};
  std::string category = {};
  Money price = {};
  GAVEL_FIELDS(by, sale, lot, name, description, category, price);
};
/// Records that the caller has shipped their items of a paid purchase. The reply is Done.
struct MarkShipped {
  static constexpr std::uint64_t kKind = 3562;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  std::uint64_t purchase = 0;
  std::string tracking = {};  ///< The carrier and the tracking number, for the buyer.
  /// For admins: whose items were shipped. Empty: the house's, or all items if the house has none in the purchase.
  std::string seller = {};
  GAVEL_FIELDS(by, purchase, tracking, seller);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::lot_handover) ? 4 : 3; }
};
/// From the leader: adds the next items from before feature level 3 to the text index. The reply is Done.
struct IndexItems {
  static constexpr std::uint64_t kKind = 3563;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// From the people group: erases the delivery addresses of an account that is being deleted. The reply is Done, or
/// Refused while a recent purchase waits for its shipment.
struct ForgetRecipients {
  static constexpr std::uint64_t kKind = 3564;
  static constexpr Level kSince = 3;
  std::string buyer = {};
  GAVEL_FIELDS(buyer);
};

/// Finds the items in stock that have every word of `text` in their name, description, category or keywords. The answer
/// is Items, newest first.
struct FindItems {
  static constexpr std::uint64_t kKind = 3570;
  static constexpr Level kSince = 3;
  std::string text = {};                             ///< If it has no words, every item matches.
  std::string category = {};                         ///< If it is empty, all categories are searched.
  std::uint64_t before = 0;                          ///< The `next` of the previous page, or 0.
  std::vector<std::vector<std::string>> cases = {};  ///< From the gateway, as in Search.
  GAVEL_FIELDS(text, category, before, cases);
};
/// For nodes. The answer is Items, whose `next` is the first item that the text index lacks.
struct AskUnindexed {
  static constexpr std::uint64_t kKind = 3571;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// At most kPage items.
struct AskListings {
  static constexpr std::uint64_t kKind = 3572;
  static constexpr Level kSince = 3;
  std::vector<std::uint64_t> items = {};
  GAVEL_FIELDS(items);
};
/// At most kPage purchases, by number.
struct AskDeliveries {
  static constexpr std::uint64_t kKind = 3573;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  std::vector<std::uint64_t> purchases = {};
  GAVEL_FIELDS(by, purchases);
};
/// The items that the caller may change, which for an admin are all items. The answer is Items.
struct AskManagedItems {
  static constexpr std::uint64_t kKind = 3875;
  static constexpr Level kSince = level_of(Feature::lot_handover);
  shop::Caller by = {};
  std::uint64_t from = 0;
  GAVEL_FIELDS(by, from);
};
/// For staff: the completed purchases, newest first, without the house's own stock. The answer
/// is Purchases. A lot's line has "SALE/LOT" as its seller.
struct AskSalesForOthers {
  static constexpr std::uint64_t kKind = 3876;
  static constexpr Level kSince = level_of(Feature::lot_handover);
  std::uint64_t before = 0;
  GAVEL_FIELDS(before);
};

struct Listing {
  std::uint64_t item = 0;
  std::string description = {};
  bool listed = true;
  GAVEL_FIELDS(item, description, listed);
};
/// Lists the items that exist, in the order of the question.
struct Listings {
  static constexpr std::uint64_t kKind = 3580;
  static constexpr Level kSince = 3;
  std::vector<Listing> listings = {};
  GAVEL_FIELDS(listings);
};
struct Shipment {
  std::string seller = {};
  WallTime shipped = {};
  std::string tracking = {};
  GAVEL_FIELDS(seller, shipped, tracking);
};
struct Delivery {
  std::uint64_t purchase = 0;
  std::optional<Recipient> recipient = {};  ///< Absent if the buyer collects the items, or has been deleted.
  std::vector<Shipment> shipments = {};     ///< A seller sees only their own.
  GAVEL_FIELDS(purchase, recipient, shipments);
};
/// Lists the purchases that the caller made, and the paid ones with an item of the caller.
struct Deliveries {
  static constexpr std::uint64_t kKind = 3581;
  static constexpr Level kSince = 3;
  std::vector<Delivery> deliveries = {};
  GAVEL_FIELDS(deliveries);
};

}  // namespace gavel::products
