// What a cluster and its payment service say to each other (WIRE.md, "Payments"). The service is no node: anybody's can
// take its place who keeps these promises. Whoever asks gives each purchase a key. Under a key there is one charge at
// most, however often it is asked for, and through whatever crashes; a Refund ends the key for good, also if it
// overtakes the Charge. So who knows of no answer asks again. A decline is the service's to remember, too: under its
// key the answer stays `declined`, also when the payer has money again, and another attempt has another key. Kinds 400
// to 419; a number on the wire is never reused.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "common/wire/codec.hpp"
#include "common/wire/money_field.hpp"

namespace gavel::payment {

/// Longest key, and longest name of who pays, in bytes.
inline constexpr std::size_t kMaxKey = 64;
inline constexpr std::size_t kMaxPayer = 64;
/// Longest reason for a decline or a failed refund that a node keeps, in bytes. It cuts longer messages.
inline constexpr std::size_t kMaxReason = 200;
/// Longest frame that the service takes.
inline constexpr std::int64_t kMaxRequestBytes = 4096;

/// Visible ASCII without spaces: keys stand in logs and on command lines.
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
  undone = 2,        ///< nothing is charged under this key, and nothing will be: it was refunded
  other_charge = 3,  ///< the key stands for another amount or payer; nothing was done
  bad_request = 4,   ///< the key, the payer or the amount can be none; nothing was done
  unavailable = 5,   ///< ask again
};
inline constexpr std::size_t kVerdicts = 6;
constexpr bool is_known(Verdict verdict) { return static_cast<std::size_t>(verdict) < kVerdicts; }
/// For a person to read.
constexpr std::string_view words_for(Verdict verdict) {
  constexpr std::array<std::string_view, kVerdicts> kWords{"approved",     "declined",    "undone",
                                                           "other charge", "bad request", "unavailable"};
  return kWords[static_cast<std::size_t>(verdict)];
}

/// How a service that is there for tests can fail.
enum class Outage : std::uint8_t {
  none = 0,
  silent = 1,    ///< it hears nothing: nothing is done, nothing answered
  mute = 2,      ///< it does what it is asked for, and its answers are lost
  refusing = 3,  ///< it does nothing, and answers `unavailable`
  refunds = 4,   ///< Charges work, and every refund fails.
};
inline constexpr std::array<std::string_view, 5> kOutageNames{"none", "silent", "mute", "refusing", "refunds"};
constexpr bool is_known(Outage outage) { return static_cast<std::size_t>(outage) < kOutageNames.size(); }

// Requests.

/// Takes `amount`, more than 0, from `payer`: once for each key.
struct Charge {
  static constexpr std::uint64_t kKind = 400;
  std::string key;
  std::string payer;  ///< as the cluster calls them
  Money amount;
  GAVEL_FIELDS(key, payer, amount);
};
/// Gives back what was charged under the key; if that was nothing, nothing is charged under it from now on.
struct Refund {
  static constexpr std::uint64_t kKind = 401;
  std::string key;
  GAVEL_FIELDS(key);
};
/// What a cluster asks for.
using Call = std::variant<Charge, Refund>;
/// Faults from now on, all others end; only for a service that was started with --allow-faults.
struct SetFaults {
  static constexpr std::uint64_t kKind = 402;
  Duration delay{};  ///< from what it does to its answer
  Outage outage = Outage::none;
  Duration length{};  ///< when all of that ends by itself; 0: never
  GAVEL_FIELDS(delay, outage, length);
};
using Request = std::variant<Charge, Refund, SetFaults>;

// Answers, in whatever order.

struct Charged {
  static constexpr std::uint64_t kKind = 410;
  std::string key;
  Verdict verdict = Verdict::approved;
  std::optional<Money> amount;  ///< that the key stands for; none: it stands for no charge
  std::string message;          ///< Why it failed. The payer sees this after `declined` and `bad_request`.
  GAVEL_FIELDS(key, verdict, amount, message);
};
struct Refunded {
  static constexpr std::uint64_t kKind = 411;
  std::string key;
  Verdict verdict = Verdict::undone;  ///< Any other verdict is a failure, and the node sends the refund again.
  std::optional<Money> amount;        ///< that was given back; none: nothing had been charged
  std::string message;
  GAVEL_FIELDS(key, verdict, amount, message);
};
using Outcome = std::variant<Charged, Refunded>;
struct FaultsSet {
  static constexpr std::uint64_t kKind = 412;
  bool done = false;
  std::string message;  ///< why not
  GAVEL_FIELDS(done, message);
};
/// A frame that was not understood at all.
struct Refused {
  static constexpr std::uint64_t kKind = 413;
  std::string message;
  GAVEL_FIELDS(message);
};
using Answer = std::variant<Charged, Refunded, FaultsSet, Refused>;

}  // namespace gavel::payment
