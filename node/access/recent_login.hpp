// A login can last for days, so it is easier to steal than a password. It must not be enough to take over the
// account with a new e-mail address and a reset link, or to delete the account.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "common/wire/people/messages.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::access {

inline constexpr Duration kRecentLogin = std::chrono::minutes(15);

inline bool is_recent(const customers::SessionNow& login, WallTime now) { return now < login.began + kRecentLogin; }

inline bool changes_own_account(std::uint64_t kind) {
  return kind == people::PutOwnDetails::kKind || kind == people::DeleteOwnAccount::kKind;
}

/// Restricts a command whose login is not recent. Returns why the command is refused, or an empty string.
inline std::string limit_old_login(Bytes& body) {
  auto command = wire::decode_any<people::Command>(body);
  if (!command) return "malformed message";
  if (auto* put = std::get_if<people::PutOwnDetails>(&*command)) {
    put->keeps_email = true;
    body = wire::encode_any(*command);
  }
  const auto* deletion = std::get_if<people::DeleteOwnAccount>(&*command);
  return deletion && !deletion->cancel ? "deleting your account needs a recent login. Log in again, then retry" : "";
}

}  // namespace gavel::access
