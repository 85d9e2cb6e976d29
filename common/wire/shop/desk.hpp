// What clients say to the customers' group where a password is needed. A gateway takes it as any other command, makes
// of it what is ordered (CreateAccount, LogIn), and lets nothing else of the password go on. Kinds 420 to 439.
#pragma once

#include <variant>

#include "common/base/bytes.hpp"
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

/// Opens an account. Answered as CreateAccount is.
struct Enrol {
  static constexpr std::uint64_t kKind = 420;
  std::string name;
  Password password;
  GAVEL_FIELDS(name, password);
};
/// Logs in: `session` is the id under which the client wants to be known from then on, kSessionKeyBytes from its
/// system's random source. Answered as LogIn is. In all other messages (shop::Caller) the client gives the same id; the
/// gateway puts its digest in the place.
struct Enter {
  static constexpr std::uint64_t kKind = 421;
  std::string name;
  Password password;
  shop::SessionKey session;
  /// The password from now on; all other sessions end. Empty: it stays.
  Password next = {};
  GAVEL_FIELDS(name, password, session, next);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 3 : 4; }
};
/// The house opens an account with a role. Answered as CreateAccount is.
struct AddAccount {
  static constexpr std::uint64_t kKind = 422;
  std::string name;
  Password password;
  shop::AccountRole role = shop::AccountRole::usual;
  GAVEL_FIELDS(name, password, role);
};
/// For who has lost theirs. Answered as ReplacePassword is.
struct ResetPassword {
  static constexpr std::uint64_t kKind = 423;
  std::string name;
  Password password;
  GAVEL_FIELDS(name, password);
};
using Request = std::variant<Enrol, Enter, AddAccount, ResetPassword>;

}  // namespace gavel::desk
