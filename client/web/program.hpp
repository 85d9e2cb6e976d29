// Puts the parts of `gavel-web` together, and serves until SIGTERM or SIGINT.
#pragma once

namespace gavel::web {

/// Returns the exit code if the server does not start.
int run_program(int argc, char** argv);

}  // namespace gavel::web
