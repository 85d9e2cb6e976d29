// The program `gavel`: a client of the cluster, for people and for scripts.
#pragma once

namespace gavel::cli {

/// Returns the exit code. It is compiled with the commands, so that the option parser is compiled once.
int run_program(int argc, char** argv);

}  // namespace gavel::cli
