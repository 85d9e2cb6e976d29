// The ledger's messages about payments through the payment service, with their refunds and disputes. Kinds 7200 to
// 7299. Amounts without a currency are in minor units of the payment's currency.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::cards {

/// The number of payments in one answer.
inline constexpr std::size_t kPage = 50;

enum class CardState : std::uint8_t {
  pending = 0,     ///< The payment service is charging, or the buyer is at the checkout.
  cancelling = 1,  ///< The payment service must close the checkout, and refund any money that arrived.
  paid = 2,
  declined = 3,
  cancelled = 4,  ///< Expired or withdrawn before any money arrived.
  returned = 5,   ///< The money arrived after the payment was cancelled, so the payment service refunds it.
};
inline constexpr std::array<std::string_view, 6> kCardStateNames{"pending",  "cancelling", "paid",
                                                                 "declined", "cancelled",  "returned"};
constexpr bool is_known(CardState state) { return state <= CardState::returned; }
constexpr std::string_view words_for(CardState state) { return kCardStateNames[static_cast<std::size_t>(state)]; }
constexpr bool is_under_way(CardState state) { return state <= CardState::cancelling; }

/// Why staff must look at a payment.
enum class Flag : std::uint8_t {
  none = 0,
  refund_failed = 1,
  disputed = 2,
  dispute_lost = 3,
  unmatched = 4,  ///< Money arrived that matches no document, or not in the amount that was requested. See is_excess.
};
inline constexpr std::array<std::string_view, 5> kFlagNames{"", "refund failed", "disputed", "dispute lost",
                                                            "unmatched"};
constexpr bool is_known(Flag flag) { return flag <= Flag::unmatched; }
constexpr std::string_view words_for(Flag flag) { return kFlagNames[static_cast<std::size_t>(flag)]; }

struct CardPayment {
  std::string key = {};       ///< The payment key, which the provider knows too.
  std::string document = {};  ///< The invoice's number. Empty for a shop purchase that was never invoiced.
  std::string description = {};
  std::string payer = {};
  Money amount = {};
  CardState state = CardState::pending;
  WallTime started = {};
  std::string url = {};  ///< Where the buyer pays. Set only while the checkout is open.
  WallTime expires = {};
  std::string reason = {};  ///< Why it failed, or why it is flagged as an excess.
  Flag flag = Flag::none;
  std::string note = {};  ///< What staff wrote when they last cleared the flag.
  std::vector<payment::RefundStatus> refunds = {};
  std::vector<payment::DisputeStatus> disputes = {};
  GAVEL_FIELDS(key, document, description, payer, amount, state, started, url, expires, reason, flag, note, refunds,
               disputes);
};

/// Whether the payment is flagged because it is booked on an invoice, and too much was paid or paid back.
inline bool is_excess(const CardPayment& payment) {
  return payment.flag == Flag::unmatched && !payment.document.empty() &&
         (payment.state == CardState::paid || payment.state == CardState::returned);
}

// Commands of staff. The reply is CardNow or CardRefused.

/// Returns money to the card. `payment` is a payment key, or the number of an invoice.
struct RefundCard {
  static constexpr std::uint64_t kKind = 7200;
  static constexpr Level kSince = 3;
  std::string payment = {};
  /// 0 means the amount by which the invoice is overpaid. For a payment without an invoice, it means all that is left.
  std::int64_t amount = 0;
  std::string idempotency_key = {};  ///< A repeated command with the same key refunds nothing more.
  wire::Despite despite = {};
  GAVEL_FIELDS(payment, amount, idempotency_key, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 4 : has(level, Feature::card_safeguards) ? 3 : 2;
  }
};
/// Records that staff have dealt with a flagged payment.
struct ClearCardFlag {
  static constexpr std::uint64_t kKind = 7201;
  static constexpr Level kSince = 3;
  std::string payment = {};
  std::string note = {};
  GAVEL_FIELDS(payment, note);
};
/// Books a payment that matches no invoice on the invoice `document`. Repeating the command changes nothing.
struct AssignCardPayment {
  static constexpr std::uint64_t kKind = 7202;
  static constexpr Level kSince = level_of(Feature::card_safeguards);
  std::string payment = {};  ///< Its key.
  std::string document = {};
  GAVEL_FIELDS(payment, document);
};

// Commands of nodes. Each is idempotent, and the reply is CardsDone.

struct CardCheckoutOpened {
  static constexpr std::uint64_t kKind = 7210;
  static constexpr Level kSince = 3;
  std::string key = {};
  std::string url = {};
  Duration left = {};
  GAVEL_FIELDS(key, url, left);
};
/// The final response to a charge or to its cancellation.
struct CardEnded {
  static constexpr std::uint64_t kKind = 7211;
  static constexpr Level kSince = 3;
  std::string key = {};
  CardState state = CardState::paid;
  std::string reason = {};
  bool unmatched = false;  ///< The provider has another charge under this key.
  GAVEL_FIELDS(key, state, reason, unmatched);
};
struct CardRefundChanged {
  static constexpr std::uint64_t kKind = 7212;
  static constexpr Level kSince = 3;
  std::string payment = {};
  std::string key = {};
  payment::RefundState state = payment::RefundState::pending;
  std::string reason = {};
  GAVEL_FIELDS(payment, key, state, reason);
};
/// A page of the payment service's updates. It is ignored unless the ledger has read up to `after`.
struct RecordCardUpdates {
  static constexpr std::uint64_t kKind = 7213;
  static constexpr Level kSince = 3;
  std::string journal = {};
  std::uint64_t after = 0;
  std::uint64_t position = 0;
  std::vector<payment::Status> payments = {};
  bool receipts = false;  ///< See payment::AskUpdates.
  GAVEL_FIELDS(journal, after, position, payments, receipts);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::card_safeguards) ? 5 : 4; }
};
struct SetCardProvider {
  static constexpr std::uint64_t kKind = 7214;
  static constexpr Level kSince = 3;
  payment::ProviderInfo provider = {};
  GAVEL_FIELDS(provider);
};
using Command = std::variant<RefundCard, ClearCardFlag, CardCheckoutOpened, CardEnded, CardRefundChanged,
                             RecordCardUpdates, SetCardProvider, AssignCardPayment>;

struct CardRefused {
  static constexpr std::uint64_t kKind = 7220;
  static constexpr Level kSince = 3;
  std::string message = {};
  std::string code = {};  ///< See refusal_code.hpp.
  wire::Doubts doubts = {};
  GAVEL_FIELDS(message, code, doubts);
  static constexpr std::size_t fields_at(Level at) {
    return has(at, Feature::doubts) ? 3 : has(at, Feature::refusal_codes) ? 2 : 1;
  }
};
struct CardNow {
  static constexpr std::uint64_t kKind = 7221;
  static constexpr Level kSince = 3;
  CardPayment payment = {};
  std::string refund = {};  ///< After RefundCard: the key of the new refund.
  GAVEL_FIELDS(payment, refund);
};
struct CardsDone {
  static constexpr std::uint64_t kKind = 7222;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
using Reply = std::variant<CardRefused, CardNow, CardsDone>;

// Questions.

/// For staff: payments in the order in which they started, after the position `after`.
struct AskCardPayments {
  static constexpr std::uint64_t kKind = 7230;
  static constexpr Level kSince = 3;
  std::string payment = {};  ///< Only the payment with this key, or those of the invoice with this number.
  bool flagged = false;
  std::uint64_t after = 0;
  GAVEL_FIELDS(payment, flagged, after);
};
/// The payer's own payments that are under way, with the addresses of their checkouts. The answer is CardPayments.
struct AskMyCheckouts {
  static constexpr std::uint64_t kKind = 7231;
  static constexpr Level kSince = 3;
  std::string account = {};  ///< The gateway sets it from the login.
  GAVEL_FIELDS(account);
};
/// Anyone may ask.
struct AskCardProvider {
  static constexpr std::uint64_t kKind = 7232;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// For the leader's outbox.
struct AskCardWork {
  static constexpr std::uint64_t kKind = 7233;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// For staff: the payments before a position, newest first. 0 starts at the newest. The response is CardPayments.
struct AskLatestCardPayments {
  static constexpr std::uint64_t kKind = 7234;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::uint64_t before = 0;
  GAVEL_FIELDS(before);
};
using Question = std::variant<AskCardPayments, AskMyCheckouts, AskCardProvider, AskCardWork, AskLatestCardPayments>;

struct CardPayments {
  static constexpr std::uint64_t kKind = 7240;
  static constexpr Level kSince = 3;
  std::vector<CardPayment> payments = {};
  std::optional<std::uint64_t> next = {};  ///< The `after` of the next page, if there is one.
  GAVEL_FIELDS(payments, next);
};
struct CardProvider {
  static constexpr std::uint64_t kKind = 7241;
  static constexpr Level kSince = 3;
  payment::ProviderInfo provider = {};
  GAVEL_FIELDS(provider);
};
struct CardWork {
  static constexpr std::uint64_t kKind = 7242;
  static constexpr Level kSince = 3;
  std::vector<CardPayment> under_way = {};  ///< Without their addresses, refunds and disputes.
  std::vector<CardPayment> refunding = {};  ///< Payments with a refund in the state `requested`.
  std::vector<CardPayment> flagged = {};    ///< The first few.
  std::uint64_t flagged_in_all = 0;
  payment::ProviderInfo provider = {};
  std::string journal = {};  ///< The payment service's journal, and the position up to which the ledger has read it.
  std::uint64_t position = 0;
  std::string receipts_journal = {};  ///< The same for the receipts.
  std::uint64_t last_receipt = 0;
  GAVEL_FIELDS(under_way, refunding, flagged, flagged_in_all, provider, journal, position, receipts_journal,
               last_receipt);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::card_safeguards) ? 9 : 7; }
};
using Answer = std::variant<CardRefused, CardPayments, CardProvider, CardWork>;

constexpr bool is_card_kind(std::uint64_t kind) { return kind >= 7200 && kind < 7300; }

}  // namespace gavel::cards
