// The agent's two listeners. One responds to other agents. The other takes webhooks from this machine's web server,
// and sends them to the agent beside the payment service, so that they never cross the network unencrypted.
#pragma once

#include <mutex>
#include <thread>

#include "client/house/serve/alerts.hpp"
#include "client/house/serve/house.hpp"
#include "client/house/serve/peer_calls.hpp"
#include "common/bus/server_socket.hpp"

namespace gavel::serve {

class PeerServer final : private bus::ServerSink {
 public:
  PeerServer(const House& house, const Alerts& alerts);

  /// If `host` is another machine, call this only after the local payment service has stopped.
  void publish(const directory::PaymentHost& host);

 private:
  void on_message(BytesView routing_id, BytesView payload) override;
  void on_reset(const std::string& report) override;
  Bytes respond_to(const AgentRequest& request);
  void relay_webhook();
  directory::PaymentHost payment_host();

  const House& house_;
  const Alerts& alerts_;
  const keys::Key key_;
  std::unique_ptr<bus::ServerSocket> socket_;
  Descriptor webhooks_;
  std::mutex mutex_;
  directory::PaymentHost host_;
  std::jthread peer_thread_;
  std::jthread webhook_thread_;
};

}  // namespace gavel::serve
