// A purchase and its states. The products group reserves the stock and collects the payment. Then the customers group
// records the purchase.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/money.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/services/money_field.hpp"

namespace gavel::shop {

/// The length of a purchase's idempotency key. The client generates it from random letters, digits and dashes.
inline constexpr std::size_t kMinKey = 8;
inline constexpr std::size_t kMaxKey = 40;
/// The most distinct items in a purchase or a cart.
inline constexpr std::size_t kMaxLines = 50;
/// The most units of one item.
inline constexpr std::uint32_t kMaxUnits = 1'000'000;
/// Highest price of a unit and highest total of a purchase, in minor units.
inline constexpr std::int64_t kMaxAmount = 1'000'000'000'000'000;
/// The key prefix of orders from auctions. A client's key cannot contain a colon, so the two never collide.
inline constexpr std::string_view kAuctionKey = "auction:";

/// One item, with its name and price at the time of the purchase.
struct Line {
  /// 0 for an auction's lot. The purchase's key then names the auction.
  std::uint64_t item = 0;
  std::string name;
  std::string seller;
  std::uint32_t units = 1;
  /// The unit price.
  Money price;
  bool operator==(const Line&) const = default;
  GAVEL_FIELDS(item, name, seller, units, price);
};

enum class PurchaseState : std::uint8_t {
  due = 0,         ///< An auction's winner must pay by `until`.
  reserved = 1,    ///< The stock is reserved, and the charge is pending.
  cancelling = 2,  ///< Timed out or abandoned. The payment service must refund or prevent the charge.
  paid = 3,        ///< The customers group has yet to record it.
  done = 4,
  declined = 5,  ///< Nothing is charged, and the stock is released.
  expired = 6,   ///< Nothing is charged, and the stock is released.
};
inline constexpr std::size_t kPurchaseStates = 7;
constexpr bool is_known(PurchaseState state) { return static_cast<std::size_t>(state) < kPurchaseStates; }
constexpr std::string_view words_for(PurchaseState state) {
  constexpr std::array<std::string_view, kPurchaseStates> kWords{"to be paid", "reserved", "being cancelled", "paid",
                                                                 "done",       "declined", "expired"};
  return kWords[static_cast<std::size_t>(state)];
}

struct Purchase {
  /// Purchases are numbered from 1, in order of creation.
  std::uint64_t number = 0;
  std::string key;
  std::string buyer;
  std::vector<Line> lines;
  Money total;
  PurchaseState state = PurchaseState::reserved;
  /// Entry time.
  WallTime made;
  /// The payment deadline of an auction's order, or 0 for other purchases.
  WallTime due;
  /// When the current state times out, or 0 if it never does.
  WallTime until;
  /// The number of the current charge attempt, from 1. Only an auction's order can be retried after a decline.
  std::uint32_t attempt = 1;
  GAVEL_FIELDS(number, key, buyer, lines, total, state, made, due, until, attempt);
};

/// The idempotency key of the current attempt at the payment service.
inline std::string charge_key(const Purchase& purchase) {
  return purchase.key + "#" + std::to_string(purchase.attempt);
}

}  // namespace gavel::shop
