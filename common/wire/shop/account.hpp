// The types that the products and customers groups share: accounts, sessions and refusals.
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

/// The longest account name, in characters and in bytes. The byte limit matches payment::kMaxPayer.
inline constexpr std::size_t kMaxAccount = 32;
inline constexpr std::size_t kMaxAccountBytes = 64;
inline constexpr std::size_t kSessionKeyBytes = 32;
/// Longest hash of a password, in bytes: Argon2id's text form with its parameters and salt.
inline constexpr std::size_t kMaxPasswordHash = 128;

/// Identifies a session by the BLAKE2b digest of the client's login token. The token itself is never replicated, so a
/// log or a database cannot be used to impersonate a user.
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

/// The sender of a request: the account name that the login returned, and the session. A client puts its login token in
/// `session`. For the customers group, the gateway replaces the token with its digest, which the group checks. For the
/// products group, the gateway checks the session itself with AskSession, and removes the token.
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

/// From `guest` on, each role includes the rights of the previous ones.
enum class AccountRole : std::uint8_t {
  usual = 0,  ///< No role was assigned. The house rules make the account a guest or a bidder.
  guest = 1,
  bidder = 2,
  seller = 3,
  house = 4
};
constexpr bool is_known(AccountRole role) { return role <= AccountRole::house; }
/// Users also type these names.
constexpr std::string_view words_for(AccountRole role) {
  constexpr std::array<std::string_view, 5> kWords{"usual", "guest", "bidder", "seller", "house"};
  return kWords[static_cast<std::size_t>(role)];
}

/// An account's rights and public name, which apply if accounts are required.
struct Profile {
  AccountRole role = AccountRole::usual;
  /// The highest bid allowed, or 0 for the default in the house rules.
  Money limit = {};
  /// The name shown on its bids. If empty, they show the account name.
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

/// Fills in the defaults from the house rules (directory::HouseRules).
template <class HouseRules>
Profile in_effect(Profile profile, const HouseRules& rules) {
  if (profile.role == AccountRole::usual)
    profile.role = rules.bidders_approved ? AccountRole::guest : AccountRole::bidder;
  if (profile.limit.minor == 0) profile.limit = rules.limit;
  return profile;
}

/// Digests of a name's appearance. Two names look alike if they share a digest. The gateway computes them, so that
/// replicas agree even if their Unicode tables differ.
using Likeness = std::vector<std::uint64_t>;

/// Why a request was refused. The accompanying message has the details.
enum class Refusal : std::uint8_t {
  malformed = 0,
  bad_field = 1,   ///< A field's value is invalid.
  no_session = 2,  ///< The session is unknown, was logged out, or has expired.
  name_taken = 3,
  wrong_password = 4,  ///< Also sent if the account does not exist.
  wait = 5,            ///< There were too many wrong passwords. Retry later.
  unknown_account = 6,
  unknown_item = 7,
  not_yours = 8,    ///< The item or purchase belongs to another account.
  own_item = 9,     ///< Sellers cannot buy their own items.
  not_enough = 10,  ///< There is not enough stock.
  price_changed = 11,
  unknown_purchase = 12,
  not_due = 13,  ///< The purchase cannot be paid any more.
  not_bought = 14,
  given_already = 15,  ///< A buyer can give feedback only once for each item.
  conflict = 16,
  limit_exceeded = 17,
  forbidden = 18,  ///< The account's role does not allow the request.
  // These are sent only in response to messages that version 1.0.0 does not have.
  code_needed = 19,  ///< The password is right, and the account has a second factor.
  wrong_code = 20,
  password_too_short = 21,
  password_too_common = 22,
  link_invalid = 23,  ///< The link is unknown, was used, or has expired.
};
inline constexpr std::size_t kRefusals = 24;
constexpr bool is_known(Refusal refusal) { return static_cast<std::size_t>(refusal) < kRefusals; }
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
