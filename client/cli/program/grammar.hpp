// The grammar `gavel NOUN VERB`.
#pragma once

#include <string>
#include <vector>

#include "common/args/args.hpp"

namespace gavel::cli {

/// Without the name of the program: "auction item add".
std::string path_of(const args::Command& command);
/// The value of the command's first argument; empty if it has none.
std::string first_argument(const args::Command& command);
/// The command at that path below `app`, or null.
const args::Command* find_command(const args::Command& app, const std::vector<std::string>& path);

}  // namespace gavel::cli
