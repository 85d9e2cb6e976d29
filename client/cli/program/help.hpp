// The help of `gavel`: an overview that fits one screen, and a page for each command.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>

namespace gavel::cli {

std::shared_ptr<CLI::FormatterBase> help_formatter();
/// Whether the overview lists this top-level command. The others are hidden aliases.
bool is_in_overview(const std::string& name);

}  // namespace gavel::cli
