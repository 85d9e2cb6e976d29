// Who takes part in the marketplace: accounts, the sessions that they are logged in with, and why a command of theirs
// was refused. Products and customers are two groups; these words are the same in both.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/features.hpp"
#include "common/base/money.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/money_field.hpp"

namespace gavel::shop {

/// Longest name of an account, in characters, and in bytes: no payment service takes more.
inline constexpr std::size_t kMaxAccount = 32;
inline constexpr std::size_t kMaxAccountBytes = 64;
/// A session's key has so many bytes.
inline constexpr std::size_t kSessionKeyBytes = 32;
/// Longest hash of a password, in bytes: Argon2id's text form with its parameters and salt.
inline constexpr std::size_t kMaxPasswordHash = 128;

/// What tells a session from all others: the digest (BLAKE2b) of the id that the client holds. The id itself is never
/// ordered, so that neither a log nor a database lets anybody speak for who is logged in.
struct SessionKey {
  Bytes bytes;
  auto operator<=>(const SessionKey&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const SessionKey& /*key*/) { return "(secret)"; }

/// Argon2id of a password, as the gateway computed it.
struct PasswordHash {
  Bytes bytes;
  auto operator<=>(const PasswordHash&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const PasswordHash& /*hash*/) { return "(secret)"; }

/// Whose command or question it is: the account's name as the log-in gave it back, and its session. A client sends the
/// session's id; the gateway puts the key in its place for the customers' group, which checks it. For the products'
/// group it asks the customers itself (AskSession), and leaves `session` empty.
struct Caller {
  std::string account;
  SessionKey session;
  GAVEL_FIELDS(account, session);
};

/// The caller of a message that has one (`by`); null for all others.
template <class... T>
Caller* caller_of(std::variant<T...>& message) {
  return std::visit(
      [](auto& one) -> Caller* {
        if constexpr (requires { one.by; })
          return &one.by;
        else
          return nullptr;
      },
      message);
}

/// Each may do what those before it may.
enum class AccountRole : std::uint8_t {
  usual = 0,  ///< the house gave it none: a guest or a bidder, by the house rules
  guest = 1,
  bidder = 2,
  seller = 3,
  house = 4
};
constexpr bool is_known(AccountRole role) { return role <= AccountRole::house; }
/// For a person to read, and to type.
constexpr std::string_view words_for(AccountRole role) {
  constexpr std::array<std::string_view, 5> kWords{"usual", "guest", "bidder", "seller", "house"};
  return kWords[static_cast<std::size_t>(role)];
}

/// How an account takes part where accounts are required.
struct Profile {
  AccountRole role = AccountRole::usual;
  /// Its highest bid; 0: as the house rules say.
  Money limit = {};
  /// Under which it bids; empty: its name.
  std::string alias = {};
  /// A clerk has the role bidder, because clients of version 1.0.0 cannot decode a further role.
  bool clerk = false;
  bool cashier = false;  ///< A clerk who may also use the cashier's desk.
  bool operator==(const Profile&) const = default;
  GAVEL_FIELDS(role, limit, alias, clerk, cashier);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : has(level, Feature::sale_day) ? 5 : 4; }
};
/// The name of the role that users see.
inline std::string_view role_name(const Profile& profile) {
  return profile.cashier ? "cashier" : profile.clerk ? "clerk" : words_for(profile.role);
}

/// With the house rules (directory::HouseRules) in the place of what was left to them.
template <class HouseRules>
Profile in_effect(Profile profile, const HouseRules& rules) {
  if (profile.role == AccountRole::usual)
    profile.role = rules.bidders_approved ? AccountRole::guest : AccountRole::bidder;
  if (profile.limit.minor == 0) profile.limit = rules.limit;
  return profile;
}

/// Digests of what a name looks like: two names that share one are the same to a reader. A gateway computes them, so
/// that replicas agree whichever tables of Unicode their machines have.
using Likeness = std::vector<std::uint64_t>;

/// Why a command or a question was refused. The message beside it says what was wrong and what would be right.
enum class Refusal : std::uint8_t {
  malformed = 0,
  bad_field = 1,   ///< beyond what the field may be
  no_session = 2,  ///< never logged in, logged out, or silent for too long
  name_taken = 3,
  wrong_password = 4,  ///< or no such account
  wait = 5,            ///< too many wrong passwords: later
  unknown_account = 6,
  unknown_item = 7,
  not_yours = 8,    ///< somebody else's item or purchase
  own_item = 9,     ///< nobody buys from themselves
  not_enough = 10,  ///< fewer units are left
  price_changed = 11,
  unknown_purchase = 12,
  not_due = 13,  ///< there is nothing to pay (any more)
  not_bought = 14,
  given_already = 15,  ///< one feedback for each item that was bought
  conflict = 16,
  limit_exceeded = 17,
  forbidden = 18,  ///< to an account of that role
  // These are sent only in response to messages that version 1.0.0 does not have.
  code_needed = 19,  ///< The password is right, and the account has a second factor.
  wrong_code = 20,
  password_too_short = 21,
  password_too_common = 22,
  link_invalid = 23,  ///< The link is unknown, was used, or has expired.
};
inline constexpr std::size_t kRefusals = 24;
constexpr bool is_known(Refusal refusal) { return static_cast<std::size_t>(refusal) < kRefusals; }
/// For a person to read.
constexpr std::string_view words_for(Refusal refusal) {
  constexpr std::array<std::string_view, kRefusals> kWords{"malformed",
                                                           "bad field",
                                                           "no session",
                                                           "name taken",
                                                           "wrong password",
                                                           "wait",
                                                           "unknown account",
                                                           "unknown item",
                                                           "not yours",
                                                           "own item",
                                                           "not enough left",
                                                           "price changed",
                                                           "unknown purchase",
                                                           "nothing to pay",
                                                           "not bought",
                                                           "given already",
                                                           "conflict",
                                                           "limit exceeded",
                                                           "forbidden",
                                                           "code needed",
                                                           "wrong code",
                                                           "password too short",
                                                           "password too common",
                                                           "link invalid"};
  return kWords[static_cast<std::size_t>(refusal)];
}

}  // namespace gavel::shop
