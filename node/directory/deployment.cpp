#include "node/directory/deployment.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"

namespace gavel {
namespace {

bool has_node_named(const DirectoryState& state, const std::string& name) {
  return std::ranges::any_of(state.nodes, [&](const auto& entry) { return entry.second.name == name; });
}

directory::Refused no_node_of_that_name() {
  return {directory::Refusal::unknown_node, "no node has that name; list the nodes with: gavel cluster nodes"};
}

}  // namespace

directory::Reply record_machine(DirectoryState& state, const directory::MachineSetup& machine) {
  if (!machine.node.empty() && !has_node_named(state, machine.node)) return no_node_of_that_name();
  state.deployment = current_deployment(state);
  auto& machines = state.deployment.machines;
  const auto earlier = std::ranges::find(machines, machine.node, &directory::MachineSetup::node);
  if (earlier != machines.end()) return directory::Done{std::exchange(*earlier, machine) != machine};
  machines.push_back(machine);
  return directory::Done{true};
}

directory::Reply set_payment_host(DirectoryState& state, const directory::PaymentHost& host) {
  using directory::Refusal;
  if (host.revision != state.deployment.payment.revision)
    return directory::Refused{Refusal::conflict, "the payment service was moved at the same time; try again"};
  if (!has_node_named(state, host.node)) return no_node_of_that_name();
  if (!is_plain_text(host.address, 0, directory::kMaxText) || !is_plain_text(host.from, 0, directory::kMaxText))
    return directory::Refused{Refusal::bad_text, "the address or the former node is not a short line of plain text"};
  state.deployment.payment = host;
  ++state.deployment.payment.revision;
  return directory::Done{true};
}

directory::Deployment current_deployment(const DirectoryState& state) {
  directory::Deployment deployment = state.deployment;
  std::erase_if(deployment.machines,
                [&](const auto& machine) { return !machine.node.empty() && !has_node_named(state, machine.node); });
  return deployment;
}

}  // namespace gavel
