// Messages of the accounts group for logins that are remembered, the second factor and the sign-in policy. A request
// that contains a password is in desk.hpp; the gateway turns it into one of the internal commands here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/people/notices.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::customers {

/// A remembered login ends this long after it began, whether it is used or not.
inline constexpr Duration kRemembered = std::chrono::days(30);
/// The longest label of a device, in bytes.
inline constexpr std::size_t kMaxDevice = 120;
/// The range in which the minimum length of a password can be set, in characters. NIST SP 800-63B requires 15 for a
/// password that is the only factor, and 8 together with a second one.
inline constexpr std::uint32_t kLeastMinimumLength = 8;
inline constexpr std::uint32_t kDefaultMinimumLength = 15;
inline constexpr std::uint32_t kMostMinimumLength = 64;
inline constexpr std::size_t kTotpSecretBytes = 20;
inline constexpr std::size_t kMaxRecoveryCodes = 10;

/// A TOTP secret, a one-time code, or the digest of a recovery code.
struct Secret {
  Bytes bytes = {};
  bool operator==(const Secret&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const Secret& /*secret*/) { return "(secret)"; }

// Commands and queries of clients.

/// Ends one of the caller's logins. The reply is LoggedOut.
struct RevokeLogin {
  static constexpr std::uint64_t kKind = 4010;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  std::string login = {};  ///< Login::id
  GAVEL_FIELDS(by, login);
};
struct AskLogins {
  static constexpr std::uint64_t kKind = 4011;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  GAVEL_FIELDS(by);
};
struct Login {
  std::string id = {};
  bool current = false;  ///< The caller uses this login.
  bool remembered = false;
  std::string device = {};
  std::string address = {};
  WallTime began = {};      ///< 0 for a login that a client of version 1.0.0 began.
  WallTime last_used = {};  ///< For a remembered login, up to an hour too early.
  WallTime until = {};
  GAVEL_FIELDS(id, current, remembered, device, address, began, last_used, until);
};
/// The caller's logins, the most recently used first, and the state of the account's second factor.
struct Logins {
  static constexpr std::uint64_t kKind = 4012;
  static constexpr Level kSince = 3;
  std::vector<Login> logins = {};
  bool totp = false;
  bool totp_required = false;
  std::uint32_t recovery_codes_left = 0;
  GAVEL_FIELDS(logins, totp, totp_required, recovery_codes_left);
};

struct SignInPolicy {
  static constexpr std::uint64_t kKind = 4013;
  static constexpr Level kSince = 3;
  /// The password rules also apply to the requests that version 1.0.0 has.
  bool strong_passwords = false;
  std::uint32_t minimum_length = kDefaultMinimumLength;
  /// An admin or a clerk without a second factor has only the rights of a bidder.
  bool staff_totp = false;
  GAVEL_FIELDS(strong_passwords, minimum_length, staff_totp);
};
/// Changes the fields that are given. The reply is SignInPolicy.
struct SetSignInPolicy {
  static constexpr std::uint64_t kKind = 4014;
  static constexpr Level kSince = 3;
  std::optional<bool> strong_passwords = {};
  std::optional<std::uint32_t> minimum_length = {};
  std::optional<bool> staff_totp = {};
  std::optional<std::uint32_t> seen = {};  ///< If set, the command fails unless this is still the minimum length.
  GAVEL_FIELDS(strong_passwords, minimum_length, staff_totp, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 4 : 3; }
};
struct AskSignInPolicy {
  static constexpr std::uint64_t kKind = 4015;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// Removes the second factor of an account whose owner has lost it, and ends its logins. The reply is LoggedOut.
struct ResetTotp {
  static constexpr std::uint64_t kKind = 4016;
  static constexpr Level kSince = 3;
  std::string name = {};
  GAVEL_FIELDS(name);
};

// Commands and queries of gateways.

/// What a gateway found when it compared a password with the account's hash.
struct Proof {
  std::string account = {};
  bool matched = false;
  Digest compared = {};    ///< The digest of that hash, because the password may have changed since.
  std::string place = {};  ///< The client's address without its port.
  Secret code = {};        ///< Six digits, the digest of a recovery code, or empty.
  /// The client gave an e-mail address, so a refusal must not show that the account exists.
  bool by_email = false;
  /// An account whose name is that address. The password was wrong for it, which counts as a failure too.
  std::string namesake = {};
  GAVEL_FIELDS(account, matched, compared, place, code, by_email, namesake);
  bool operator==(const Proof&) const = default;
};
struct NewLogin {
  shop::SessionKey session = {};
  bool remember = false;
  std::string device = {};
  GAVEL_FIELDS(session, remember, device);
};
struct BeginLogin {
  static constexpr std::uint64_t kKind = 4020;
  static constexpr Level kSince = 3;
  Proof proof = {};
  NewLogin login = {};
  GAVEL_FIELDS(proof, login);
};
/// Creates an account and begins its first login.
struct OpenAccount {
  static constexpr std::uint64_t kKind = 4021;
  static constexpr Level kSince = 3;
  std::string name = {};
  shop::PasswordHash password = {};
  shop::Likeness likeness = {};
  std::string place = {};
  NewLogin login = {};
  bool first_admin = false;            ///< The gateway has checked the setup token.
  std::optional<Proof> existing = {};  ///< If it is accepted, the login is to that account, and none is created.
  GAVEL_FIELDS(name, password, likeness, place, login, first_admin, existing);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sign_up_logins) ? 7 : 6; }
};
/// Sets the password and ends the account's logins, except for `session`.
struct SetPassword {
  static constexpr std::uint64_t kKind = 4022;
  static constexpr Level kSince = 3;
  Proof proof = {};
  shop::SessionKey session = {};
  shop::PasswordHash next = {};
  GAVEL_FIELDS(proof, session, next);
};
/// Sets the password and ends all logins. It is refused if the password has changed since the link was issued, which
/// makes a link work once.
struct SetPasswordByLink {
  static constexpr std::uint64_t kKind = 4023;
  static constexpr Level kSince = 3;
  std::string account = {};
  WallTime issued = {};
  shop::PasswordHash next = {};
  std::string place = {};
  GAVEL_FIELDS(account, issued, next, place);
};
/// Begins a login with a reset link, and keeps the other logins. That link and earlier ones then work for neither
/// purpose.
struct BeginLoginByLink {
  static constexpr std::uint64_t kKind = 4004;
  static constexpr Level kSince = level_of(Feature::link_logins);
  std::string account = {};
  WallTime issued = {};
  NewLogin login = {};
  std::string place = {};
  Secret retry_key = {};  ///< A digest, which is the same for each retry.
  GAVEL_FIELDS(account, issued, login, place, retry_key);
};
/// Turns the second factor on, or off if `secret` is empty.
struct SetTotp {
  static constexpr std::uint64_t kKind = 4024;
  static constexpr Level kSince = 3;
  Proof proof = {};
  shop::SessionKey session = {};
  Secret secret = {};
  std::vector<Secret> recovery_codes = {};
  GAVEL_FIELDS(proof, session, secret, recovery_codes);
};
/// Asks what a gateway needs before it hashes a password. If no account has this name, the answer is about the account
/// whose name has this likeness, and the gateway decides whether the two names differ only in case.
struct AskCredentials {
  static constexpr std::uint64_t kKind = 4025;
  static constexpr Level kSince = 3;
  std::string name = {};
  shop::Likeness likeness = {};
  std::string place = {};
  GAVEL_FIELDS(name, likeness, place);
};
struct Credentials {
  static constexpr std::uint64_t kKind = 4026;
  static constexpr Level kSince = 3;
  std::string account = {};  ///< Empty if there is no such account.
  shop::PasswordHash hash = {};
  WallTime wait = {};  ///< Logins from that place are refused until then.
  SignInPolicy policy = {};
  GAVEL_FIELDS(account, hash, wait, policy);
};

struct AskSetup {
  static constexpr std::uint64_t kKind = 4103;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
struct Setup {
  static constexpr std::uint64_t kKind = 4104;
  static constexpr Level kSince = 3;
  bool needed = false;  ///< The cluster has never had an admin or a clerk.
  GAVEL_FIELDS(needed);
};

/// For gateways. The answer is LastAdmin.
struct AskLastAdmin {
  static constexpr std::uint64_t kKind = 4420;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  GAVEL_FIELDS();
};
/// The only admin whose account is not being deleted. It is empty if there are several, or none.
struct LastAdmin {
  static constexpr std::uint64_t kKind = 4421;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::string account = {};
  std::uint64_t person = 0;
  GAVEL_FIELDS(account, person);
};

// Messages of the group's own job, which passes security notices to the mail queue.

struct SecurityNotice {
  std::uint64_t person = 0;
  mail::Notice notice = mail::Notice::password_changed;
  WallTime time = {};
  GAVEL_FIELDS(person, notice, time);
};
struct AskSecurityNotices {
  static constexpr std::uint64_t kKind = 4422;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  GAVEL_FIELDS();
};
/// The oldest notices that are not in the mail queue yet.
struct SecurityNotices {
  static constexpr std::uint64_t kKind = 4423;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::vector<SecurityNotice> notices = {};
  GAVEL_FIELDS(notices);
};
/// The reply is Done.
struct SecurityNoticesQueued {
  static constexpr std::uint64_t kKind = 4424;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::vector<SecurityNotice> notices = {};
  GAVEL_FIELDS(notices);
};

}  // namespace gavel::customers
