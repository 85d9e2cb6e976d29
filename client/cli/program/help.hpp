// The help of `gavel`: an overview that fits one screen, and a page for each command.
#pragma once

#include <string>

#include "common/args/args.hpp"

namespace gavel::cli {

std::string help_page(const args::Command& command, const std::string& path);
/// Whether the overview lists this top-level command. The others are hidden aliases.
bool is_in_overview(const std::string& name);

}  // namespace gavel::cli
