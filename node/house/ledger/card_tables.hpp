// The rows of the ledger's card payments.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/ledger/cards.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::cards {

struct PaymentRow {
  static constexpr std::string_view kTable = "card_payments";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  static constexpr const char* kIndexes =
      "CREATE UNIQUE INDEX IF NOT EXISTS card_payments_in_order ON card_payments (position);"
      "CREATE INDEX IF NOT EXISTS card_payments_by_document ON card_payments (document, position);"
      "CREATE INDEX IF NOT EXISTS card_payments_under_way ON card_payments (position) WHERE state < 2;"
      "CREATE INDEX IF NOT EXISTS card_payments_flagged ON card_payments (position) WHERE flags > 0;";
  std::string key = {};
  std::uint64_t position = 0;
  std::string document = {};
  std::string description = {};
  std::string payer = {};
  std::int64_t amount = 0;
  std::string currency = {};
  CardState state = CardState::pending;
  WallTime started = {};
  std::string url = {};
  WallTime expires = {};
  std::string reason = {};
  std::uint32_t flags = 0;  ///< One bit for each Flag, so that clearing one cannot hide another.
  std::string note = {};
  GAVEL_FIELDS(key, position, document, description, payer, amount, currency, state, started, url, expires, reason,
               flags, note);
};
static_assert(CardState::paid == CardState{2}, "the index card_payments_under_way depends on it");

struct RefundRow {
  static constexpr std::string_view kTable = "card_refunds";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 4;
  static constexpr const char* kIndexes =
      "CREATE INDEX IF NOT EXISTS card_refunds_requested ON card_refunds (payment) WHERE state = 0;";
  std::string payment = {};
  std::string key = {};
  WallTime started = {};
  std::int64_t amount = 0;
  payment::RefundState state = payment::RefundState::requested;
  std::string reason = {};
  GAVEL_FIELDS(payment, key, started, amount, state, reason);
};

struct DisputeRow {
  static constexpr std::string_view kTable = "card_disputes";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 3;
  std::string payment = {};
  std::string key = {};
  std::int64_t amount = 0;
  payment::DisputeState state = payment::DisputeState::open;
  std::string reason = {};
  GAVEL_FIELDS(payment, key, amount, state, reason);
};

/// The payment service that is in use. A second row has only the position in the receipts.
struct ServiceRow {
  static constexpr std::string_view kTable = "card_service";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  static constexpr std::uint64_t kUpdates = 1;
  static constexpr std::uint64_t kReceipts = 2;
  std::uint64_t id = kUpdates;
  std::string provider = {};
  bool test = false;
  bool checkout = false;
  std::string journal = {};
  std::uint64_t position = 0;
  GAVEL_FIELDS(id, provider, test, checkout, journal, position);
};

}  // namespace gavel::cards
