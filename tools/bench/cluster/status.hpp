// Reads a node's status.
#pragma once

#include <algorithm>

#include "client/remote/connection.hpp"

namespace gavel::bench {

inline Result<wire::StatusReport> status_of(cli::Connection& node) {
  const auto outcome = node.status();
  if (outcome.kind != client::OutcomeKind::ok) return fail(outcome.message);
  return wire::decode<wire::StatusReport>(outcome.body);
}

/// Null if the node did not respond, or has no replica of the group.
inline const wire::GroupStatus* group_in(const Result<wire::StatusReport>& report, GroupId group) {
  if (!report) return nullptr;
  const auto found = std::ranges::find(report->groups, group, &wire::GroupStatus::group);
  return found == report->groups.end() ? nullptr : &*found;
}

}  // namespace gavel::bench
