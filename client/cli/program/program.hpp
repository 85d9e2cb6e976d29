// The program `gavel`: a client of the cluster, for people and for scripts.
#pragma once

namespace gavel::cli {

/// Returns the exit code.
int run_program(int argc, char** argv);

}  // namespace gavel::cli
