// The screen's tables. Each begins with its heading. If one has more than `rows` lines, the troubled rows are kept.
#pragma once

#include <vector>

#include "client/screen/frame.hpp"
#include "tools/sniffer/screen/state.hpp"

namespace gavel::sniffer {

using ScreenLines = std::vector<screen::Line>;

void append_wrapped(ScreenLines& lines, const std::string& text, std::size_t columns,
                    screen::Ink ink = screen::Ink::plain);

ScreenLines node_table(const ClusterState& cluster, screen::Size room);
/// One row for each group, with its voters.
ScreenLines group_table(const ClusterState& cluster, screen::Size room);
/// One row for each replica.
ScreenLines replica_table(const ClusterState& cluster);
ScreenLines request_table(const ScreenState& state, screen::Size room);
ScreenLines message_table(const ScreenState& state, screen::Size room);
ScreenLines hop_table(const RequestWay& way, const Names& names);

}  // namespace gavel::sniffer
