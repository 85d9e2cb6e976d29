// The commands that move lots to another sale, recall them, and list their moves.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// `gavel sale` and `gavel lot` must exist.
void add_move_commands(args::Command& app, Context& context);

}  // namespace gavel::cli
