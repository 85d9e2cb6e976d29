// Reports the cluster's health for the settings page.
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

}  // namespace

void add_cluster_tasks(Routes& routes) {
  routes.push_back(task<count_nodes>("GET", "/api/settings/nodes", Access::clerk,
                                     "Count the cluster's nodes, and those that are up"));
}

}  // namespace gavel::web
