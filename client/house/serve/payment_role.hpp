// Runs the payment service while the cluster's metadata names this machine, and moves it between machines.
//
// A move has three steps. The operator names the new machine. The old one sees that, stops its service and offers the
// journal. The new one installs the journal, and publishes its address. Only a published address starts a service, so
// at most one runs, and either machine can crash at any step.
#pragma once

#include "client/house/serve/peer_server.hpp"
#include "client/house/serve/supervisor.hpp"

namespace gavel::serve {

class PaymentRole {
 public:
  PaymentRole(const House& house, cli::Cluster& cluster, Supervisor& supervisor, PeerServer& server)
      : house_(house), cluster_(cluster), supervisor_(supervisor), server_(server) {}

  /// Takes the next step. Call it again after a failure.
  void turn();
  bool is_here() const { return host_.node == house_.config["machine.name"]; }

 private:
  void take_over();
  void install_journals();
  void run_service();
  void stand_by();
  void retire_journals();

  const House& house_;
  cli::Cluster& cluster_;
  Supervisor& supervisor_;
  PeerServer& server_;
  directory::PaymentHost host_;
  TimePoint copy_at_ = kLongAgo;
};

/// Returns when `node` has the journal. With `force`, it uses its own copy instead of waiting for the old machine.
directory::PaymentHost move_payment(cli::Cluster& cluster, const std::string& node, bool force);

}  // namespace gavel::serve
