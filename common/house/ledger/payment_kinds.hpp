// A payment row stores its kind and its counterpart as English text in `reference` and `reason`. That text is a stored
// format, on which the replay of older log entries depends. Read it only through classify().
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Starts the reason of a reversal. The ID of the reversed row follows.
inline constexpr std::string_view kReversesPayment = "reverses payment ";
/// Starts the reference of every imported payment.
inline constexpr std::string_view kImportedReference = "bank-";
/// Starts the reference of an imported payment whose line has named its invoices exactly.
inline constexpr std::string_view kMatchedReference = "bank-match-";

/// A payment, a refund and a payout that staff have typed are all `recorded`.
enum class PaymentKind : std::uint8_t { recorded, imported, card, reversal, offset, netting, write_off, rebooking };
constexpr bool is_known(PaymentKind kind) { return kind <= PaymentKind::rebooking; }
constexpr std::string_view words_for(PaymentKind kind) {
  constexpr std::array<std::string_view, 8> kWords{"recorded", "imported", "card",      "reversal",
                                                   "offset",   "netting",  "write off", "rebooking"};
  return kWords[static_cast<std::size_t>(kind)];
}

struct PaymentFacts {
  PaymentKind kind = PaymentKind::recorded;
  /// The other document's number for an offset or a netting, and the journal's account for a rebooking.
  std::string counterpart = {};
  std::optional<std::uint64_t> reverses = {};  ///< The row that a reversal undoes.
  /// The row that this refund undoes. The back office books such refunds below feature level 5.
  std::optional<std::uint64_t> refunds = {};
  bool is_exact_match = false;  ///< See kMatchedReference.

  bool links_documents() const { return kind == PaymentKind::offset || kind == PaymentKind::netting; }
};

PaymentFacts classify(const Payment& payment);

}  // namespace gavel::ledger
