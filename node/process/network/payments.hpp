// The way of the running node to its payment service, which it may have been told by a name: found anew if that comes
// to mean another machine. Without a service it does nothing.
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
  /// `place`: "host:port" as it was typed; empty: there is no service. `ways`: how the service may let it in.
  Payments(std::string place, std::string cluster, std::vector<std::optional<bus::Pass>> ways, Log& log);

  /// Watches on the node's loop what it waits for.
  void begin(bus::Bus& bus, Uid self);
  /// With --payment auto, uses this numeric HOST:PORT from now on. An empty one keeps the present address.
  void follow(const std::string& address);
  void add_counters(std::vector<wire::Counter>& counters) const;
  /// False: that descriptor is somebody else's.
  bool on_fd(int fd);
  /// When turn() is due at the latest.
  TimePoint next() const;
  /// What the node wants asked. It leaves with the next turn().
  void ask(TimePoint now, std::vector<PaymentClient::Call> calls);
  /// Sends what is due, and tells the node what was answered.
  void turn(Now now, host::Node& node, host::NodeEffects& effects);
  /// What keeps purchases from being paid, and the refunds that have failed.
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
  std::string address_;                   ///< where the service is; empty: not known yet
  std::optional<PaymentClient> client_;   ///< to that address
  std::set<std::string> logged_refunds_;  ///< The keys of the failed refunds that the log has reported.
  bool is_test_ = false;                  ///< The service last reported that it moves no money.
  bool was_out_ = false;                  ///< as the log has it
  bool came_ = false;                     ///< something, since the last turn
};

}  // namespace gavel::node
