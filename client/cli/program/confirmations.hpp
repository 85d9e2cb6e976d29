// The commands with which a slip of the hand is costly. At a terminal they prompt first, unless `--yes` is given.
// Doubts (common/wire/services/doubts.hpp) need an answer at the terminal or `--despite`, whatever `--yes` says.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// Adds `--yes` to the command if it may prompt.
void offer_yes(args::Command& command, Context& context);
/// Adds `--despite` to the command if it can raise a doubt.
void offer_despite(args::Command& command, Context& context);
/// After `app` has parsed such a command, Context::action prompts before it runs the command.
void confirm_before_running(args::Command& app, Context& context);

}  // namespace gavel::cli
