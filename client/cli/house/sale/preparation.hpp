// The commands for a draft's lots and for a consignor's standing terms and bank account.
#pragma once

#include "client/cli/house/sale/command.hpp"

namespace gavel::cli {

/// The values of the argument NUMBER. There must be at least one.
std::vector<std::string> typed_lot_numbers(const TypedWords& typed);

void add_preparation_commands(args::Command& app, Context& context);

}  // namespace gavel::cli
