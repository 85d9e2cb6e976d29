// Client requests to the customers group that contain a password. The gateway turns each into a command such as
// CreateAccount or LogIn, so the plain password is never replicated. They use kinds 420 to 439, and newer ones start at
// 5000.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::desk {

/// Shortest and longest password, in bytes.
inline constexpr std::size_t kLeastPassword = 8;
inline constexpr std::size_t kMostPassword = 256;

struct Password {
  Bytes bytes;
  bool operator==(const Password&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const Password& /*password*/) { return "(secret)"; }

/// Creates an account. The reply is that of CreateAccount.
struct Enrol {
  static constexpr std::uint64_t kKind = 420;
  std::string name;
  Password password;
  GAVEL_FIELDS(name, password);
};
/// Logs in. `session` is the new login token: kSessionKeyBytes from the client's secure random source. The client sends
/// it in later requests (shop::Caller), and the gateway replaces it with its digest. The reply is that of LogIn.
struct Enter {
  static constexpr std::uint64_t kKind = 421;
  std::string name;
  Password password;
  shop::SessionKey session;
  /// If not empty, this becomes the password, and the account's other sessions end.
  Password next = {};
  GAVEL_FIELDS(name, password, session, next);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 3 : 4; }
};
/// For admins: creates an account with a role. The reply is that of CreateAccount.
struct AddAccount {
  static constexpr std::uint64_t kKind = 422;
  std::string name;
  Password password;
  shop::AccountRole role = shop::AccountRole::usual;
  bool clerk = false;  ///< Goes with the role bidder.
  GAVEL_FIELDS(name, password, role, clerk);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};
/// Replaces a forgotten password. The reply is that of ReplacePassword.
struct ResetPassword {
  static constexpr std::uint64_t kKind = 423;
  std::string name;
  Password password;
  GAVEL_FIELDS(name, password);
};

/// Creates an account and logs in. The reply is SessionNow. The gateway makes up a name if `name` is empty.
struct SignUp {
  static constexpr std::uint64_t kKind = 5000;
  static constexpr Level kSince = 3;
  std::string name = {};
  Password password = {};
  shop::SessionKey session = {};
  bool remember = false;
  std::string device = {};  ///< Shown in the list of logins, such as "Firefox on Android".
  /// The token that the cluster printed at bootstrap. With it, the account becomes the first admin.
  std::optional<Password> setup_token = {};
  /// If the password is that of the address's account, this logs in to it instead. The address is not stored.
  std::string email = {};
  Password code = {};  ///< As in SignIn.
  GAVEL_FIELDS(name, password, session, remember, device, setup_token, email, code);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sign_up_logins) ? 8 : 6; }
};
/// Logs in. The reply is SessionNow.
struct SignIn {
  static constexpr std::uint64_t kKind = 5001;
  static constexpr Level kSince = 3;
  std::string name = {};  ///< An account's name, or its verified e-mail address.
  Password password = {};
  shop::SessionKey session = {};
  bool remember = false;
  std::string device = {};
  Password code = {};  ///< A TOTP code or a recovery code.
  GAVEL_FIELDS(name, password, session, remember, device, code);
};
/// Changes the caller's password and ends the account's other logins. The reply is LoggedOut.
struct ChangePassword {
  static constexpr std::uint64_t kKind = 5002;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  Password password = {};
  Password next = {};
  GAVEL_FIELDS(by, password, next);
};
/// Sets a new password with the token from a reset link, and ends all logins. The reply is AccountNow.
struct FinishReset {
  static constexpr std::uint64_t kKind = 5003;
  static constexpr Level kSince = 3;
  Password token = {};
  Password password = {};
  GAVEL_FIELDS(token, password);
};
/// Turns on the second factor and ends the account's other logins. The client generates the secret and the recovery
/// codes (common/totp/totp.hpp), and `code` proves that the authenticator app has the secret. The reply is LoggedOut.
struct EnableTotp {
  static constexpr std::uint64_t kKind = 5004;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  Password password = {};
  Password secret = {};  ///< In base32.
  Password code = {};
  std::vector<Password> recovery_codes = {};
  GAVEL_FIELDS(by, password, secret, code, recovery_codes);
};
/// Turns off the second factor. `code` is a TOTP code or a recovery code. The reply is LoggedOut.
struct DisableTotp {
  static constexpr std::uint64_t kKind = 5005;
  static constexpr Level kSince = 3;
  shop::Caller by = {};
  Password password = {};
  Password code = {};
  GAVEL_FIELDS(by, password, code);
};
/// Logs in to the account that requested a verification link. The link only identifies the account, so the password and
/// the second factor are checked as for SignIn. The client then sends people::VerifyAddress. The reply is SessionNow.
struct SignInByLink {
  static constexpr std::uint64_t kKind = 5420;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  Password token = {};
  Password password = {};
  shop::SessionKey session = {};
  bool remember = false;
  std::string device = {};
  Password code = {};
  GAVEL_FIELDS(token, password, session, remember, device, code);
};
/// Checks a new password against the password rules, and changes nothing. The reply is Done.
struct CheckPassword {
  static constexpr std::uint64_t kKind = 5421;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::string name = {};
  Password password = {};
  GAVEL_FIELDS(name, password);
};
/// Logs in for 30 days with the token from a reset link, and uses up the link. Staff and accounts with a second factor
/// cannot do this. The reply is SessionNow.
struct SignInByResetLink {
  static constexpr std::uint64_t kKind = 5006;
  static constexpr Level kSince = level_of(Feature::link_logins);
  Password token = {};
  shop::SessionKey session = {};
  std::string device = {};
  /// A random secret that identifies a retry whose `session` differs, as it does through a web server.
  Password retry_key = {};
  GAVEL_FIELDS(token, session, device, retry_key);
};
using Request = std::variant<Enrol, Enter, AddAccount, ResetPassword, SignUp, SignIn, ChangePassword, FinishReset,
                             EnableTotp, DisableTotp, SignInByLink, CheckPassword, SignInByResetLink>;

}  // namespace gavel::desk
