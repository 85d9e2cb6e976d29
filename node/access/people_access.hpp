// The gateway's checks that concern people: whose record a message is about, and who may register for a sale.
#pragma once

#include <cstdint>
#include <string>

#include "node/access/permissions.hpp"

namespace gavel::access {

/// Whether messages of this kind go to the people group or the ledger in the name of an account. They need a login even
/// where names are free.
bool is_own_person_message(std::uint64_t kind);

/// Replaces the account in such a message, which is its first field, and the person after it if it has one. Returns
/// why the message is refused, if it is.
std::string attribute_to_account(std::uint64_t kind, Bytes& body, const customers::SessionNow* log_in);

/// Puts the account's person into a sale::Enrol. Returns what the account lacks for registering, if anything.
std::string check_enrolment(Bytes& body, const customers::SessionNow* log_in);

}  // namespace gavel::access
