// Draws the logs of a group's voters, one below the other. No mark depends on colour.
#pragma once

#include "tools/sniffer/screen/tables.hpp"

namespace gavel::sniffer {

/// A title and a heading come first.
ScreenLines logs_page(const ScreenState& state, std::size_t columns);

}  // namespace gavel::sniffer
