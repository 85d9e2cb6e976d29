// The help of `gavel`: an overview that fits one screen, and a page for each command.
#pragma once

#include <string>

#include "common/args/args.hpp"

namespace gavel::cli {

std::string help_page(const args::Command& command, const std::string& path);

}  // namespace gavel::cli
