// Everything that the journal knows about one payment key, and the rules by which it changes for every provider.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/money.hpp"
#include "common/base/time.hpp"
#include "common/wire/payment.hpp"

namespace gavel::payment {

enum class State : std::uint8_t {
  approved,
  declined,
  undone,   ///< Refunded, or ended before anything was charged.
  pending,  ///< The payer has not finished the checkout.
};

struct RefundEntry {
  RefundStatus status = {};
  std::string id = {};  ///< The provider's name for it.
  bool operator==(const RefundEntry&) const = default;
};

/// A charge that the simulator decides immediately has at most a description until it is refunded or disputed.
struct Details {
  std::string description = {};
  std::string return_path = {};
  std::string reason = {};  ///< Why the checkout was declined.
  WallTime created = {};
  WallTime expires = {};
  std::string url = {};
  bool open = false;                   ///< The provider may still accept money under this key.
  bool processing = false;             ///< The payer has finished, and a bank has yet to confirm the payment.
  std::optional<Money> received = {};  ///< See `received_for`.
  std::vector<RefundEntry> refunds = {};
  std::vector<DisputeStatus> disputes = {};

  // Only for a remote provider.
  std::string session = {};
  std::string intent = {};
  std::string request = {};  ///< The body that creates the session, which a retry must repeat exactly.
  WallTime requested = {};   ///< When that body was written.
  WallTime due = {};         ///< When to contact the provider next; 0 if there is no need.
  std::uint64_t wakes = 0;   ///< Counts the reasons to contact it, so that none is lost during a request.
  std::uint32_t failures = 0;
  std::string trouble = {};  ///< Why the latest request failed.

  bool operator==(const Details&) const = default;
};

struct Entry {
  std::string key;
  State state = State::approved;
  std::string payer;            ///< Can be empty if the entry was recovered from the provider.
  std::optional<Money> amount;  ///< Empty if the key was ended before a charge came.
  Details details = {};
  bool operator==(const Entry&) const = default;
};

/// The money that arrived under the key, whether or not it was refunded later.
std::optional<Money> received_for(const Entry& entry);
/// What arrived, without the refunds that have not failed and the disputes that withhold money.
std::int64_t refundable(const Entry& entry);
RefundEntry* find_refund(Entry& entry, const std::string& key);

/// Money has arrived. It is refunded if the key has ended, or if it is not the amount that was requested.
void receive(Entry& entry, Money amount);
/// Ends the key permanently, and requests a refund of whatever is left of its money.
void end(Entry& entry);
/// The checkout has closed without a payment. `state` is `declined` or `undone`.
void close_unpaid(Entry& entry, State state, std::string reason = {});
/// No checkout could be opened. The payer reads `why`.
void refuse_checkout(Entry& entry, const std::string& why);
/// Makes a remote provider look at the entry as soon as possible.
void wake(Entry& entry, WallTime now);

/// What the ledger must learn about the entry. Empty for an ordinary payment, which Charged reports in full.
std::optional<Status> status_of(const Entry& entry);

}  // namespace gavel::payment
