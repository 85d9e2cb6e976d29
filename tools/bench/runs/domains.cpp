#include "tools/bench/runs/domains.hpp"

namespace gavel::bench {

void prepare_domains(OwnClusterOptions& options, std::size_t domains) {
  options.nodes = 2 * domains;
  options.domains.clear();
  for (std::size_t node = 0; node < options.nodes; ++node)
    options.domains.push_back("site-" + std::to_string(node / 2 + 1));
  options.extra.emplace_back("--allow-faults");
}

void delay_between_domains(Target& target, Duration delay) {
  const OwnCluster& own = *target.own();
  const auto nodes = cli::need(target.cluster().nodes_now());
  const auto domain_of = [&](const directory::NodeRecord& node) { return own.domain_of(own.find(node.name).value()); };
  for (const auto& node : nodes) {
    wire::SetFaults faults;
    faults.delay = delay;
    for (const auto& other : nodes)
      if (domain_of(other) == domain_of(node)) faults.undelayed.push_back(other.uid);
    target.inject(target.client_endpoint(node), faults);
  }
}

}  // namespace gavel::bench
