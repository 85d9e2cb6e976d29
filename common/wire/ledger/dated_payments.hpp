// Selects payments by their time, so that the takings of a period need no other records.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Payments are ordered by their time, and then by their ID.
struct PaymentPosition {
  WallTime time = {};
  std::uint64_t id = 0;
  GAVEL_FIELDS(time, id);
};

/// Lists a page of the completed payments.
struct AskDatedPayments {
  static constexpr std::uint64_t kKind = 7135;
  static constexpr Level kSince = level_of(Feature::office_queries);
  PaymentPosition after = {};  ///< With the ID 0, the payments at this time are included.
  WallTime before = {};
  /// If set, only this account's payments and their reversals. The gateway sets it for a cashier.
  std::string cashier = {};
  GAVEL_FIELDS(after, before, cashier);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::own_takings) ? 3 : 2; }
};
using DatedPaymentsQuestion = std::variant<AskDatedPayments>;

/// A payment with its cashier, and with the kind, currency and time zone of its document.
struct DatedPayment {
  Payment payment = {};
  std::string recorded_by = {};
  DocumentKind kind = DocumentKind::invoice;
  Currency currency = {};
  std::string zone = {};
  GAVEL_FIELDS(payment, recorded_by, kind, currency, zone);
};
struct DatedPayments {
  static constexpr std::uint64_t kKind = 7136;
  static constexpr Level kSince = level_of(Feature::office_queries);
  std::vector<DatedPayment> payments = {};
  std::optional<PaymentPosition> next = {};  ///< The `after` of the next page.
  GAVEL_FIELDS(payments, next);
};
using DatedPaymentsAnswer = std::variant<DatedPayments>;

}  // namespace gavel::ledger
