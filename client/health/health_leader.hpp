// Finds a leader that delays its group's requests, from the delays that the nodes measure.
#pragma once

#include <optional>

#include "client/health/health_findings.hpp"

namespace gavel::cli {

/// The finding is advice. The group still works, so it does not change the exit code of `gavel health`.
std::optional<Finding> slow_leader_of(const Sight& sight, const GroupView& group);

}  // namespace gavel::cli
