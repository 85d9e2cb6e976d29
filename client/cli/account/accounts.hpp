// What the commands that log in have in common.
#pragma once

#include "client/cli/shop/shopping.hpp"

namespace gavel::cli {

/// Stores a new login on this machine, and uses it for the requests that follow.
void keep_log_in(Context& context, Shopping& shopping, const shop::Caller& session);

}  // namespace gavel::cli
