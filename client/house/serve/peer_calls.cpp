#include "client/house/serve/peer_calls.hpp"

#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/watchdog.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kAgentSilence = 8s;

struct PieceCollector final : bus::ClientSink {
  void on_message(BytesView payload) override {
    const auto piece = wire::decode<AgentPiece>(payload);
    error = piece ? cli::harmless(piece->error) : "its response cannot be decoded";
    if (!error.empty()) return;
    complete = bytes.append(piece->bytes).size() == piece->size;
    deadline = bus::steady_now() + kAgentSilence;
  }
  void on_lost() override { deadline = kLongAgo; }

  Bytes bytes;
  std::string error;
  bool complete = false;
  TimePoint deadline = bus::steady_now() + kAgentSilence;
};

}  // namespace

Result<Bytes> ask_agent(const bus::Address& agent, const keys::Key& key, const AgentRequest& request) {
  bus::Pass pass = keys::pass_of(key);
  pass.door = 0;
  bus::ClientSocket socket;
  socket.set_pass(pass);
  PieceCollector response;
  if (socket.connect(bus::to_endpoint(agent)) && socket.send(wire::encode(request)))
    while (!response.complete && response.error.empty() && bus::steady_now() < response.deadline &&
           !cli::interrupted()) {
      socket.poll(bus::steady_now() + 100ms, response);
      bus::Watchdog::feed();
    }
  if (response.complete) return std::move(response.bytes);
  return fail("gavel serve at " + bus::to_text(agent) +
              (response.error.empty() ? " does not respond" : ": " + response.error));
}

bus::Address agent_beside(bus::Address address, Port port) {
  address.port = static_cast<std::uint16_t>(address.port - static_cast<int>(port) + static_cast<int>(Port::agent));
  return address;
}

bus::Address agent_of(cli::Cluster& cluster, const std::string& node) {
  auto nodes = cli::need(cluster.nodes());
  std::erase_if(nodes, [&](const auto& one) { return one.name != node; });
  if (nodes.empty())
    fail_with(Exit::not_found,
              "no node is named " + cli::harmless(node) + "; list the nodes with: gavel cluster nodes");
  const auto best = std::ranges::min_element(nodes, {}, &directory::NodeRecord::life);
  return agent_beside(or_fail(bus::parse_endpoint(best->endpoints.client)), Port::node);
}

directory::PaymentHost read_payment_host(cli::Cluster& cluster) {
  return cli::need(cluster.call(directory::AskDeployment{})).deployment.payment;
}

}  // namespace gavel::serve
