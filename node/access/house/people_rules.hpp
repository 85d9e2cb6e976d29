// The gateway's rules for the people group (kPeopleRules), and those of them that other code uses.
#pragma once

#include <cstdint>
#include <string>

#include "node/access/permissions.hpp"

namespace gavel::access {

/// A login can last for days, so it is easier to steal than a password. It must not be enough to take over the
/// account with a new e-mail address and a reset link, or to delete the account.
inline constexpr Duration kRecentLogin = std::chrono::minutes(15);

/// Whether messages of this kind go to the people group or the ledger in the name of an account. They need a login even
/// if the cluster does not require accounts.
bool is_own_person_message(std::uint64_t kind);

/// Replaces the account in such a message, which is its first field, and the person after it if it has one. Returns
/// why the message is refused, if it is.
std::string attribute_to_account(std::uint64_t kind, Bytes& body, const customers::SessionNow* log_in);

}  // namespace gavel::access
