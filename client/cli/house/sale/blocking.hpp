// sale block and sale unblock.
#pragma once

#include "client/cli/house/sale/command.hpp"

namespace gavel::cli {

void add_block_commands(args::Command& sale, Context& context);

}  // namespace gavel::cli
