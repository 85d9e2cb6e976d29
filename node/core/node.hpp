// A node without its sockets, its disk and its clock: the replicas of the groups that live here, the gateway that
// serves clients, and what follows from the directory. Every call is one event: it changes the state and
// appends to `effects` what the world is to do. The node composes and decides nothing; replicas.hpp, placement.hpp,
// leader_tasks.hpp, mesh.hpp and node/gateway do. The program (node/process/runtime.hpp) and the simulator drive the
// same class.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/order/options.hpp"
#include "common/order/replica.hpp"
#include "common/wire/archive.hpp"
#include "node/host/counters.hpp"
#include "node/host/node_effects.hpp"
#include "node/host/node_setup.hpp"

namespace gavel {
class AuctionService;
class DirectoryService;
}  // namespace gavel
namespace gavel::gateway {
class Guard;
}

namespace gavel::host {

/// Who else is there, as a node hears it.
struct Company {
  bool member = false;     ///< the node belongs to the cluster
  std::size_t known = 0;   ///< other nodes that it knows of
  std::size_t heard = 0;   ///< those of them that it heard lately
  std::size_t spoken = 0;  ///< those of them that it has spoken with: they get through to it, not only their beacons
  std::string unreached;   ///< "n1 at 10.0.0.1:7400": one that it heard and has not spoken with

  struct Caller {
    Uid uid;
    std::string name;
    std::string address;  ///< The one that it advertises, "10.0.0.1:7400". Empty if another node has claimed it since.
  };
  /// The nodes that have connected to this one and are sending to it now.
  std::vector<Caller> callers = {};
};

class Node {
 public:
  /// Starts every group that the disk holds (`kept`: what the store recovered). Error: a record that cannot be read;
  /// the store's data are damaged then, and must not be served.
  static Result<std::unique_ptr<Node>> start(NodeSetup setup, const store::Image& kept, Now now, NodeEffects& effects);
  ~Node();
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  /// A frame from another node, published or unicast.
  void on_peer_frame(Now now, BytesView frame, NodeEffects& effects);
  /// A UDP datagram, the own ones included.
  void on_datagram(Now now, BytesView datagram, NodeEffects& effects);
  /// A frame from a client; `routing_id` names its connection.
  void on_client_frame(Now now, BytesView routing_id, BytesView frame, NodeEffects& effects);
  /// A frame could not be sent to this client: it is gone, or reads too slowly.
  void on_client_unreachable(Now now, BytesView routing_id, NodeEffects& effects);
  /// Everything up to and including this ticket is on the disk.
  void on_durable(Now now, DiskTicket upto, NodeEffects& effects);
  /// Nothing more will become durable: the node follows from now on, and neither acks nor leads.
  void on_storage_failed(Now now, const std::string& why, NodeEffects& effects);
  /// The same, for a cause that has its own alarm.
  void on_storage_lost(Now now, wire::Alarm alarm, NodeEffects& effects);
  /// The disk has something to say, and goes on.
  void on_storage_note(Now now, const std::string& note, NodeEffects& effects);
  /// Call this about once a second, with the disk's sync time if it is slow, and otherwise with 0.
  void on_sync_time(Now now, Duration sync_time, NodeEffects& effects);
  /// Measures the delays from which `gavel health` finds a slow leader. Returns when to call it again.
  TimePoint measure_delays(TimePoint now, NodeEffects& effects);
  /// What came of NodeEffects::hashing, in any order.
  void on_hashed(Now now, Hashed hashed, NodeEffects& effects);
  /// The result of one of NodeEffects::file_tasks, in any order.
  void on_file_result(Now now, FileResult result, NodeEffects& effects);
  /// The transport's hint that a peer's process is dead.
  void on_peer_lost(Now now, Uid peer, NodeEffects& effects);
  /// next_deadline() was reached.
  void on_tick(Now now, NodeEffects& effects);
  /// The operator wants it gone: it hands over what it leads, and then asks to exit, at the latest after drain_limit.
  void on_drain(Now now, NodeEffects& effects);
  /// The loop has nothing more at hand: what gathered since the last time, requests and answers, leaves together. After
  /// each event, or after several.
  void end_turn(Now now, NodeEffects& effects);
  /// The payment service answered one of NodeEffects::payments.
  void on_payment(Now now, const payment::Outcome& outcome, NodeEffects& effects);
  /// Somebody at the node wants more logged, or less.
  void on_log_level(Now now, LogLevel level, NodeEffects& effects);
  /// The operator names another seed, in the form of NodeSetup::seeds. The node contacts it in its next upkeep.
  void add_seed(const std::string& seed);

  /// When on_tick is due at the latest.
  TimePoint next_deadline() const;

  // ---- for status, tests and checkers
  const NodeSetup& setup() const;
  /// Lets a test check a request without carrying it out.
  gateway::Guard& guard();
  /// The public label of a connected client, or an empty text.
  std::string_view client_label(BytesView routing_id) const;
  /// The groups that live here, observed ones included, ascending.
  std::vector<GroupId> groups() const;
  /// Null if the group does not live here. Not to be kept across events.
  const order::Replica* replica(GroupId group) const;
  bool observes(GroupId group) const;
  /// The directory as applied here; null before this node holds a directory replica.
  const DirectoryService* directory() const;
  /// An auction as applied here; null if its group does not live here or its state has not arrived yet.
  const AuctionService* auction(GroupId group) const;
  const std::vector<wire::Alarm>& alarms() const;
  /// What a pending payment is for, such as "invoice winter-0001". Empty if this node does not know.
  std::string subject_of_payment(const std::string& key) const;
  /// What a client is told that asks for the status, or for the clients.
  wire::StatusReport status(Now now) const;
  wire::ClientList clients(Now now) const;
  /// The same without its groups.
  wire::StatusReport overview(Now now) const;
  /// "directory", the standing service's name, or the auction's id; empty if that is not known here.
  std::string name_of(GroupId group) const;
  /// Replaces the uids in a note of the ordering protocol with node names. Nodes that share a name keep their uids too.
  std::string with_names(std::string_view note) const;
  /// The names for NodeSetup::remembered_names of the next start. Empty while the metadata may be outdated.
  std::map<Uid, std::string> peer_names() const;
  Company company(Now now) const;
  /// The cluster that this node belongs to or is joining; 0 if it has not found one.
  ClusterId cluster_id() const;
  /// The cluster's time; nothing while this node does not know it.
  std::optional<WallTime> time(TimePoint at) const;
  /// The same, or the start of an outage that one of this node's sales or auctions has not declared yet.
  std::optional<WallTime> served(TimePoint at) const;
  /// The machine has slept for this long, which its steady clock does not count.
  void on_sleep(Duration time);
  /// For simulations, in which nobody has the patience: the cluster's time is later by so much, if all its nodes are
  /// told at once.
  void skip(Duration time);
  /// Where the others are that vote in the directory's group, as SendSeed names them: a majority of them has to find
  /// each other before anybody knows more.
  std::vector<std::string> neighbours() const;
  LogLevel log_level() const;
  const Counters& counters() const;
  /// What waits in it now.
  struct Queues {
    std::size_t calls = 0;         ///< of clients, submitted and not answered yet
    std::size_t watches = 0;       ///< a client and a group each
    std::size_t disk_tickets = 0;  ///< writes that a replica waits for
  };
  Queues queues() const;
  /// Why this node should not be sent new clients; empty if it may.
  std::string ailment(Now now) const;
  /// Why this node is not ready, or empty if it is. Unlike ailment(), it ignores single groups once the node has
  /// started.
  std::string unready_reason(Now now) const;
  /// Why somebody may wait for a group that it votes in; empty: all are led.
  std::string leaderless(Now now) const;
  /// Every bounded queue within its bound (invariant 10); empty, or the name of one that is not.
  std::string overfull() const;

 private:
  struct Parts;
  explicit Node(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace gavel::host
