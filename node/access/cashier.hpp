// The limits of a cashier, who may bill one buyer and take money, but may not reduce a debt or pay anything out.
#pragma once

#include <string>

#include "common/base/bytes.hpp"

namespace gavel::access {

/// Returns why a cashier may not send this command, or an empty string. Marks a command that the ledger must check.
std::string limit_cashier(Bytes& message);
/// Fills in who records a payment, whatever the sender has claimed. `account` is empty without a login. Below feature
/// level 5, pass an empty one.
void name_cashier(Bytes& message, const std::string& account);

}  // namespace gavel::access
