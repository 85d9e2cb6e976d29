// Reports the cluster's health for the settings page.
#include "client/health/health_check.hpp"
#include "client/house/staff/readiness.hpp"
#include "client/web/office/tasks.hpp"
#include "common/requests/directory.hpp"

namespace gavel::web {
namespace {

struct NodeCount {
  std::uint32_t nodes = 0;
  std::uint32_t up = 0;
  Level level = 0;  ///< The cluster's feature level.
  GAVEL_FIELDS(nodes, up, level);
};

NodeCount count_nodes(TaskCall& call, const NoFields& /*none*/) {
  NodeCount count;
  count.level = must(call.cluster.level());
  for (const directory::NodeRecord& node : must(call.cluster.nodes_now())) {
    ++count.nodes;
    if (node.life == directory::Life::up) ++count.up;
  }
  return count;
}

struct Readiness {
  std::vector<staff::ProductionGap> gaps;
  std::vector<staff::ProductionGap> problems;  ///< The other findings that fail gavel health --production.
  GAVEL_FIELDS(gaps, problems);
};

Readiness check_readiness(TaskCall& call, const NoFields& /*none*/) {
  must(call.cluster.call(directory::AskDeployment{}));  // Only an admin gets past this, and may start the test reads.
  const cli::HealthReport report = must(cli::check_health(call.cluster, {.production = true}));
  Readiness readiness;
  for (const cli::Finding& one : report.findings)
    if (one.health != cli::Health::healthy || one.kind == "production")
      (one.kind == "production" ? readiness.gaps : readiness.problems).push_back({one.code, cli::with_subject(one)});
  return readiness;
}

}  // namespace

void add_cluster_tasks(Routes& routes) {
  routes.push_back(task<check_readiness>("GET", "/api/settings/readiness", Access::admin,
                                         "List current problems, and what is not ready for real money"));
  routes.push_back(task<count_nodes>("GET", "/api/settings/nodes", Access::clerk,
                                     "Count the cluster's nodes, and those that are up"));
}

}  // namespace gavel::web
