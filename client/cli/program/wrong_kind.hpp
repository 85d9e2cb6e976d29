// Advice for a command that was given the wrong kind of thing, such as a sale where it needs an auction.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// Runs Context::action for the line that `app` has parsed. If the command fails because its argument is of another
/// kind, the Failure keeps its exit code, and its message names the right command.
void run_action(const args::Command& app, Context& context);

}  // namespace gavel::cli
