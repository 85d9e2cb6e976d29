// The one list of findings that `gavel health`, the office and the alerts read.
#pragma once

#include "client/health/health_findings.hpp"

namespace gavel::cli {

struct HealthCheck {
  std::uint64_t most_lag = kUsualLag;
  std::size_t expected = 0;
  bool upgrading = false;
  bool production = false;  ///< Needs the operator key or an admin's login.
};

struct HealthReport {
  std::vector<Finding> findings;  ///< The worst first.
  Row summary;
};

/// A cluster that does not respond is a finding, not an error.
ClusterResult<HealthReport> check_health(Cluster& cluster, const HealthCheck& check);

/// The finding's text, after the names of its node and its group.
std::string with_subject(const Finding& finding);

}  // namespace gavel::cli
