// Reports the cluster's health for the settings page.
#include "client/staff/readiness.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct NodeCount {
  std::uint32_t nodes = 0;
  std::uint32_t up = 0;
  GAVEL_FIELDS(nodes, up);
};

NodeCount count_nodes(TaskCall& call, const NoFields& /*none*/) {
  NodeCount count;
  for (const directory::NodeRecord& node : must(call.cluster.nodes_now())) {
    ++count.nodes;
    if (node.life == directory::Life::up) ++count.up;
  }
  return count;
}

struct Readiness {
  std::vector<staff::ProductionGap> gaps;
  GAVEL_FIELDS(gaps);
};

Readiness check_readiness(TaskCall& call, const NoFields& /*none*/) {
  auto nodes = must(call.cluster.nodes());
  std::erase_if(nodes, [](const auto& node) { return node.life != directory::Life::up; });
  return {must(staff::production_gaps(call.cluster, cli::ask_nodes(call.cluster, nodes)))};
}

}  // namespace

void add_cluster_tasks(Routes& routes) {
  routes.push_back(
      task<check_readiness>("GET", "/api/settings/readiness", Access::admin, "List what is not ready for real money"));
  routes.push_back(task<count_nodes>("GET", "/api/settings/nodes", Access::clerk,
                                     "Count the cluster's nodes, and those that are up"));
}

}  // namespace gavel::web
