// The commands with which a slip of the hand is costly. At a terminal they prompt first, unless `--yes` is given.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// Adds `--yes` to the command if it may prompt.
void offer_yes(args::Command& command, Context& context);
/// After `app` has parsed such a command, Context::action prompts before it runs the command.
void confirm_before_running(args::Command& app, Context& context);

}  // namespace gavel::cli
