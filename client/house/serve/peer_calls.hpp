// Requests to the agent of a machine. They are encrypted, and need the operator key (WIRE.md, "Agents").
#pragma once

#include "client/house/serve/config.hpp"
#include "client/remote/cluster.hpp"
#include "common/keys/key.hpp"
#include "common/requests/directory.hpp"

namespace gavel::serve {

struct AgentRequest {
  std::string action = {};  ///< "alerts", "bidding", "mode", "journal" or "webhook".
  Bytes argument = {};      ///< The journal's name, or the HTTP request.
  /// For a journal that is handed over: the revision of the PaymentHost for which the service must have stopped.
  std::uint64_t stopped_for = 0;
  GAVEL_FIELDS(action, argument, stopped_for);
};

/// A response is a series of pieces, which ends when they add up to `size`.
struct AgentPiece {
  std::string error = {};
  std::uint64_t size = 0;
  Bytes bytes = {};
  GAVEL_FIELDS(error, size, bytes);
};

Result<Bytes> ask_agent(const bus::Address& agent, const keys::Key& key, const AgentRequest& request);

/// The agent on the machine where `port` has this address.
bus::Address agent_beside(bus::Address address, Port port);
/// Fails if no node has that name.
bus::Address agent_of(cli::Cluster& cluster, const std::string& node);

directory::PaymentHost read_payment_host(cli::Cluster& cluster);

}  // namespace gavel::serve
