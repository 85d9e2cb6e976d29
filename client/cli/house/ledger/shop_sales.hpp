// ledger shop.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

void add_ledger_shop_sales(args::Command& ledger, Context& context);

}  // namespace gavel::cli
