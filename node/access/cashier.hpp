// The limits of a cashier, who may bill one buyer and take money, but may not reduce a debt or pay anything out.
#pragma once

#include <string>

#include "common/base/bytes.hpp"

namespace gavel::access {

/// Returns why a cashier may not send this command, or an empty string. Marks a command that the ledger must check.
std::string limit_cashier(Bytes& message);

}  // namespace gavel::access
