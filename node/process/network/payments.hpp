// Connects a running node to its payment service, and reconnects if the service's host name resolves to a new address.
// It does nothing if no service is configured.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/bus/bus.hpp"
#include "common/bus/resolver.hpp"
#include "node/core/node.hpp"
#include "node/process/log.hpp"
#include "node/process/network/payment_client.hpp"

namespace gavel::node {

class Payments {
 public:
  /// `place` is the configured HOST:PORT, or empty if there is no service. `ways` lists the credentials to try.
  Payments(std::string place, std::string cluster, std::vector<std::optional<bus::Pass>> ways, Log& log);

  /// Registers its descriptors with the node's event loop.
  void begin(bus::Bus& bus, Uid self);
  /// With --payment auto, uses this numeric HOST:PORT from now on. An empty one keeps the present address.
  void follow(const std::string& address);
  void add_counters(std::vector<wire::Counter>& counters) const;
  /// Returns false if the descriptor does not belong to this object.
  bool on_fd(int fd);
  /// When turn() is due at the latest.
  TimePoint next() const;
  /// Queues requests for the next turn().
  void ask(TimePoint now, std::vector<PaymentClient::Call> calls);
  /// Sends the requests that are due, and passes responses to the node.
  void turn(Now now, host::Node& node, host::NodeEffects& effects);
  /// Reports problems that block payments, and failed refunds.
  void add_alarms(std::vector<wire::Alarm>& alarms, const host::Node& node) const;

 private:
  void find();
  void connect();
  void log_refunds(const host::Node& node);

  const std::string place_;
  const std::string cluster_;
  const std::vector<std::optional<bus::Pass>> ways_;
  Log& log_;
  bus::Bus* bus_ = nullptr;
  Uid self_;
  std::uint16_t port_ = 0;
  std::optional<bus::Resolver> resolver_;
  std::string address_;                   ///< The service's resolved address, or empty until it is known.
  std::optional<PaymentClient> client_;   ///< The client for address_.
  std::set<std::string> logged_refunds_;  ///< The keys of the failed refunds that the log has reported.
  bool is_test_ = false;                  ///< The service last reported that it moves no money.
  bool was_out_ = false;                  ///< The log last reported the service as unavailable.
  bool came_ = false;                     ///< One of its descriptors has become readable since the last turn().
};

}  // namespace gavel::node
