// The protocol between a cluster and its payment service (WIRE.md, "Payments"). Any program with these guarantees can
// act as the service:
//  - The caller gives each charge an idempotency key. A key is charged at most once, across retries and crashes, so
//    the caller retries until it gets a response.
//  - A Refund ends the key permanently, even if it overtakes the Charge.
//  - A declined key stays declined. Another attempt needs another key.
// The messages use kinds 400 to 419. A kind is never reused.
//
// Level 3 adds hosted checkouts, partial refunds and disputes (kinds from 4500). A node first sends AskProvider, and
// uses the additions only if the response is Provider. A service uses them only for a caller of level 3.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/money_field.hpp"

namespace gavel::payment {

/// The longest key and the longest payer name, in bytes.
inline constexpr std::size_t kMaxKey = 64;
inline constexpr std::size_t kMaxPayer = 64;
/// Longest reason for a decline or a failed refund that a node keeps, in bytes. It cuts longer messages.
inline constexpr std::size_t kMaxReason = 200;
/// The longest frame that the service accepts.
inline constexpr std::int64_t kMaxRequestBytes = 4096;

/// The longest checkout address, and the longest description of a charge, in bytes.
inline constexpr std::size_t kMaxUrl = 2048;
inline constexpr std::size_t kMaxDescription = 200;
/// The longest time for which a checkout may stay open.
inline constexpr Duration kMaxCheckout = std::chrono::hours(24);
/// The number of payments in one Updates, and of refunds or disputes in one Status.
inline constexpr std::size_t kMaxUpdates = 16;
inline constexpr std::size_t kMaxRefunds = 100;
/// The number of receipts in one Updates.
inline constexpr std::size_t kMaxReceipts = 64;

/// How the message of a decline starts if no checkout was opened, so that the payer's card was never tried.
inline constexpr std::string_view kNoCheckout = "the checkout could not be opened";
/// How the reason of an open dispute starts while the bank is only asking questions.
inline constexpr std::string_view kInquiry = "inquiry: ";

/// Whether a browser may be sent to this address: HTTP or HTTPS, in visible ASCII.
inline bool is_checkout_url(std::string_view url) {
  const auto visible = [](char c) { return c > ' ' && c < '\x7f'; };
  return (url.starts_with("https://") || url.starts_with("http://")) && url.size() <= kMaxUrl &&
         std::all_of(url.begin(), url.end(), visible);
}
/// Keys appear in logs and on command lines, so they must be visible ASCII without spaces.
inline bool is_key(std::string_view text) {
  const auto visible = [](char c) { return c > ' ' && c < '\x7f'; };
  return !text.empty() && text.size() <= kMaxKey && std::all_of(text.begin(), text.end(), visible);
}
/// Any text without control characters.
inline bool is_payer(std::string_view text) {
  const auto printable = [](char c) { return static_cast<unsigned char>(c) >= ' ' && c != '\x7f'; };
  return !text.empty() && text.size() <= kMaxPayer && std::all_of(text.begin(), text.end(), printable);
}

enum class Verdict : std::uint8_t {
  approved = 0,
  declined = 1,
  undone = 2,        ///< The key was refunded or has expired, and will not be charged again.
  other_charge = 3,  ///< The key belongs to another amount or payer. Nothing was done.
  bad_request = 4,   ///< The key, the payer or the amount is invalid. Nothing was done.
  unavailable = 5,   ///< The caller should retry.
};
inline constexpr std::size_t kVerdicts = 6;
constexpr bool is_known(Verdict verdict) { return static_cast<std::size_t>(verdict) < kVerdicts; }
constexpr std::string_view words_for(Verdict verdict) {
  constexpr std::array<std::string_view, kVerdicts> kWords{"approved",     "declined",    "undone",
                                                           "other charge", "bad request", "unavailable"};
  return kWords[static_cast<std::size_t>(verdict)];
}

/// The outages that tests can inject into the service.
enum class Outage : std::uint8_t {
  none = 0,
  silent = 1,    ///< It ignores all requests.
  mute = 2,      ///< It executes requests, but drops the responses.
  refusing = 3,  ///< It executes nothing, and responds with `unavailable`.
  refunds = 4,   ///< Charges work, and every refund fails.
};
inline constexpr std::array<std::string_view, 5> kOutageNames{"none", "silent", "mute", "refusing", "refunds"};
constexpr bool is_known(Outage outage) { return static_cast<std::size_t>(outage) < kOutageNames.size(); }

/// A refund only moves down this list. Even one that has succeeded can still fail.
enum class RefundState : std::uint8_t { requested = 0, pending = 1, succeeded = 2, failed = 3 };
inline constexpr std::array<std::string_view, 4> kRefundStateNames{"requested", "pending", "succeeded", "failed"};
constexpr bool is_known(RefundState state) { return state <= RefundState::failed; }
constexpr std::string_view words_for(RefundState state) { return kRefundStateNames[static_cast<std::size_t>(state)]; }

enum class DisputeState : std::uint8_t { open = 0, won = 1, lost = 2 };
inline constexpr std::array<std::string_view, 3> kDisputeStateNames{"open", "won", "lost"};
constexpr bool is_known(DisputeState state) { return state <= DisputeState::lost; }
constexpr std::string_view words_for(DisputeState state) { return kDisputeStateNames[static_cast<std::size_t>(state)]; }

/// Amounts are in minor units of the payment's currency.
struct RefundStatus {
  std::string key = {};  ///< From RefundPart. The service chooses the key of any other refund.
  std::int64_t amount = 0;
  RefundState state = RefundState::requested;
  std::string reason = {};  ///< Why it failed.
  bool operator==(const RefundStatus&) const = default;
  GAVEL_FIELDS(key, amount, state, reason);
};
/// The key under which a Status lists the refund that follows from a Refund.
inline std::string whole_refund_key(const std::string& payment) { return payment + "/all"; }
struct DisputeStatus {
  std::string key = {};
  std::int64_t amount = 0;
  DisputeState state = DisputeState::open;
  std::string reason = {};
  bool operator==(const DisputeStatus&) const = default;
  GAVEL_FIELDS(key, amount, state, reason);
};
/// Whether the bank has taken the disputed amount, so that it cannot be refunded.
inline bool withholds_money(DisputeState state, std::string_view reason) {
  return state == DisputeState::lost || (state == DisputeState::open && !reason.starts_with(kInquiry));
}
/// Everything that has happened to a payment whose money arrived. It is a state, so it may be applied twice.
struct Status {
  std::string key = {};
  std::string payer = {};
  std::string description = {};
  Money amount = {};  ///< What arrived.
  std::vector<RefundStatus> refunds = {};
  std::vector<DisputeStatus> disputes = {};
  /// The key had ended before the money arrived, or a Refund ended it later. The service refunds it without a request.
  bool ended = false;
  bool operator==(const Status&) const = default;
  GAVEL_FIELDS(key, payer, description, amount, refunds, disputes, ended);
};

/// Which provider a cluster uses, as its groups record it and its pages show it.
struct ProviderInfo {
  /// "simulator", "stripe", or "unknown" for a service that predates AskProvider. Empty if no service has responded.
  std::string name = {};
  bool test = false;      ///< No real money moves.
  bool checkout = false;  ///< The buyer pays on the provider's page.
  bool operator==(const ProviderInfo&) const = default;
  GAVEL_FIELDS(name, test, checkout);
};
inline constexpr std::string_view kUnknownProvider = "unknown";

// Requests.

/// Charges `payer` a positive amount, at most once for each key.
struct Charge {
  static constexpr std::uint64_t kKind = 400;
  std::string key;
  std::string payer;  ///< The payer's name in the cluster.
  Money amount;
  /// What the payer sees on the checkout page. Only a caller that can handle Pending sends one.
  std::string description = {};
  std::string return_path = {};  ///< The page of the site to which the payer returns, such as "/shop".
  GAVEL_FIELDS(key, payer, amount, description, return_path);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 5; }
};
/// Refunds the key's charge. If there is none yet, it prevents any later charge with this key.
struct Refund {
  static constexpr std::uint64_t kKind = 401;
  std::string key;
  GAVEL_FIELDS(key);
};
/// Returns a part of the payment `payment`, or all of it: once for each `key`. The response is PartRefunded.
struct RefundPart {
  static constexpr std::uint64_t kKind = 4500;
  static constexpr Level kSince = 3;
  std::string key = {};
  std::string payment = {};
  Money amount = {};
  GAVEL_FIELDS(key, payment, amount);
};
/// Lists the payments that changed after the position `after` in the service's journal. The response is Updates.
struct AskUpdates {
  static constexpr std::uint64_t kKind = 4501;
  static constexpr Level kSince = 3;
  std::string key = {};  ///< Comes back in the response.
  std::uint64_t after = 0;
  /// Lists receipts instead: one Status, without refunds and disputes, for each approved charge. They have their own
  /// positions, and let a restored ledger find the payments that it has lost.
  bool receipts = false;
  GAVEL_FIELDS(key, after, receipts);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::card_safeguards) ? 3 : 2; }
};
/// The response is Provider. A node repeats this request, to learn when there are updates.
struct AskProvider {
  static constexpr std::uint64_t kKind = 4502;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// What a buyer or a bank can do to a payment.
enum class Incident : std::uint8_t { pay, decline, expire, fail_refund, dispute, win_dispute, lose_dispute };
inline constexpr std::array<std::string_view, 7> kIncidentNames{"pay",     "decline",     "expire",      "fail-refund",
                                                                "dispute", "win-dispute", "lose-dispute"};
constexpr bool is_known(Incident incident) { return incident <= Incident::lose_dispute; }
/// Only for a simulator that was started with --allow-faults. The response is FaultsSet.
struct Simulate {
  static constexpr std::uint64_t kKind = 4503;
  static constexpr Level kSince = 3;
  std::string key = {};
  Incident incident = Incident::pay;
  GAVEL_FIELDS(key, incident);
};
/// The requests that a node retries until it gets a response.
using Call = std::variant<Charge, Refund, RefundPart, AskUpdates>;
/// Replaces all injected faults. The service must have been started with --allow-faults.
struct SetFaults {
  static constexpr std::uint64_t kKind = 402;
  Duration delay{};  ///< The time between executing a request and responding.
  Outage outage = Outage::none;
  Duration length{};  ///< How long the faults last, or 0 for no limit.
  GAVEL_FIELDS(delay, outage, length);
};
using Request = std::variant<Charge, Refund, SetFaults, RefundPart, AskUpdates, AskProvider, Simulate>;

// Responses. They can arrive in any order.

struct Charged {
  static constexpr std::uint64_t kKind = 410;
  std::string key;
  Verdict verdict = Verdict::approved;
  std::optional<Money> amount;  ///< The amount of the key's charge, if it has one.
  std::string message;          ///< Why it failed. The payer sees this after `declined` and `bad_request`.
  GAVEL_FIELDS(key, verdict, amount, message);
};
struct Refunded {
  static constexpr std::uint64_t kKind = 411;
  std::string key;
  Verdict verdict = Verdict::undone;  ///< Any other verdict is a failure, and the node sends the refund again.
  std::optional<Money> amount;        ///< The refunded amount. Absent if nothing was charged.
  std::string message;
  GAVEL_FIELDS(key, verdict, amount, message);
};
/// A response to Charge: the payer must visit `url`. The node repeats the Charge until the response is Charged, whose
/// verdict is `undone` if the checkout expired.
struct Pending {
  static constexpr std::uint64_t kKind = 4510;
  static constexpr Level kSince = 3;
  std::string key = {};
  std::string url = {};
  Duration left = {};  ///< Until the checkout expires.
  GAVEL_FIELDS(key, url, left);
};
/// The state `requested` means that the provider has not accepted the refund yet, and the node sends it again.
struct PartRefunded {
  static constexpr std::uint64_t kKind = 4511;
  static constexpr Level kSince = 3;
  std::string key = {};
  RefundState state = RefundState::requested;
  std::string message = {};
  GAVEL_FIELDS(key, state, message);
};
/// Payments with a refund or a dispute that changed, or whose money arrived after their key had ended.
struct Updates {
  static constexpr std::uint64_t kKind = 4512;
  static constexpr Level kSince = 3;
  std::string key = {};
  std::string journal = {};    ///< See Provider.
  std::uint64_t position = 0;  ///< The position of the last payment in the list.
  std::vector<Status> payments = {};
  GAVEL_FIELDS(key, journal, position, payments);
};
struct Provider {
  static constexpr std::uint64_t kKind = 4513;
  static constexpr Level kSince = 3;
  ProviderInfo info = {};
  std::string journal = {};        ///< Identifies the service's journal. Positions of different journals are unrelated.
  std::uint64_t position = 0;      ///< The position of the latest update, or 0.
  std::uint64_t last_receipt = 0;  ///< The position of the latest receipt, or 0.
  std::string trouble = {};        ///< What is wrong with the house's account at the provider. Only operators see it.
  GAVEL_FIELDS(info, journal, position, last_receipt, trouble);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::card_safeguards) ? 5 : 3; }
};
using Outcome = std::variant<Charged, Refunded, Pending, PartRefunded, Updates, Provider>;
struct FaultsSet {
  static constexpr std::uint64_t kKind = 412;
  bool done = false;
  std::string message;  ///< The reason, if `done` is false.
  GAVEL_FIELDS(done, message);
};
/// The response to a frame that cannot be decoded.
struct Refused {
  static constexpr std::uint64_t kKind = 413;
  std::string message;
  GAVEL_FIELDS(message);
};
using Answer = std::variant<Charged, Refunded, FaultsSet, Refused, Pending, PartRefunded, Updates, Provider>;

}  // namespace gavel::payment
