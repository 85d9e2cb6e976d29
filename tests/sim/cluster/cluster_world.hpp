// A world in which a whole cluster lives: nodes as in production (node/host), with the directory, auctions and
// gateways, and clients as in production (client/core), under virtual time, network and disks. The programs' part,
// sockets and threads, is what this stands for: connections, subscriptions, beacons, a store in memory.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "client/core/client.hpp"
#include "common/store/memory_store.hpp"
#include "node/core/node.hpp"
#include "tests/sim/cluster/cluster_checks.hpp"
#include "tests/sim/cluster/cluster_plan.hpp"
#include "tests/sim/narrator.hpp"
#include "tests/sim/network.hpp"
#include "tests/sim/plan.hpp"

namespace gavel::sim {

/// The first of the clients sell.
inline constexpr std::size_t kClusterSellers = 2;

inline constexpr std::uint64_t kUidsOfACluster = 1000;

struct ClusterNode {
  std::uint64_t cluster = 0;
  Index index = 0;
  Uid uid;  ///< another one after its disk was lost
  std::uint64_t starts = 0;
  std::uint64_t starts_in_place = 0;  ///< those at the address of before
  Lives took_part;
  std::unique_ptr<host::Node> node;  ///< null while it is down
  std::unique_ptr<store::MemoryStore> disk = std::make_unique<store::MemoryStore>();
  bool syncing = false;
  bool failed = false;  ///< its disk
  bool gone = false;    ///< for good
  std::optional<host::DiskTicket> written;
  host::NodeEffects effects;
  std::map<Uid, std::string> links;  ///< to which endpoint it is connected
  std::multiset<Bytes> subscriptions;
  Bytes beacon;
  std::uint32_t beacon_stretch = 1;
  std::uint64_t beacon_turns = 0;
  wire::Config directory_config;  ///< of the directory's group, the last that it held
  std::vector<Uid> retired;
  ClusterId belongs_to;  ///< as it was told to keep
  TimePoint paused_until = kLongAgo;
  TimePoint slow_until = kLongAgo;
  TimePoint stalled_until = kLongAgo;  ///< No sync completes before then.
  TimePoint tick_at = kNever;
  Duration skew{};      ///< of its machine's clock
  WallTime served;      ///< what it noted of the time, now and then
  bool misled = false;  ///< its clock is hours off

  Incarnation life() const { return Incarnation{starts << 40U | uid.value << 24U}; }
  directory::Endpoints endpoints() const;
  bool subscribes_to(const host::Topic& topic) const;
};

/// A client program: the production core, and what it is connected to.
struct ClusterClient {
  std::size_t index = 0;
  std::unique_ptr<client::Client> core;
  std::optional<Index> gateway;
  std::uint64_t connection = 0;
  Distance distance;
  TimePoint handshake_ends = kLongAgo;  ///< frames leave from then on
  TimePoint tick_at = kNever;
};

class ClusterWorld {
 public:
  ClusterWorld(const Plan& plan, const ClusterPlan& cluster, Random random, Narrator::Line line,
               Statistics& statistics);

  Timeline timeline;
  Statistics& statistics;
  Narrator narrator;
  Plan plan;
  ClusterPlan cluster;
  Random random;
  Network network;
  std::vector<ClusterNode> nodes;
  std::vector<ClusterClient> clients;
  ClusterChecks checks{plan.options};
  /// Called with what a client's core wants its user to know.
  std::function<void(ClusterClient& client, const client::Effect& effect)> on_client_effect;
  /// Called after each event of a node, before what it sends leaves it: whoever dies in it has said nothing.
  std::function<void(ClusterNode& node, const host::NodeEffects& effects)> on_step;
  /// Called before a node learns that its disk has everything up to this ticket.
  std::function<void(ClusterNode& node, host::DiskTicket upto)> on_durable;
  /// Called with what a node sends, for those who hear it beyond this cluster.
  std::function<void(const ClusterNode& node, const host::NodeEffects& effects)> on_sent;
  /// Called with what a node wants asked of the payment service; without it there is none.
  std::function<void(ClusterNode& node, const std::vector<payment::Call>& calls)> on_payments;
  /// Called with what a client sends, before its gateway takes it.
  std::function<void(ClusterNode& node, const Bytes& frame)> on_request;

  void start(ClusterNode& node, bool bootstrap = false);
  void crash(ClusterNode& node);
  void pause(ClusterNode& node, Duration time);
  void fail_disk(ClusterNode& node);
  /// It comes back empty, under another uid: at once, or once it has read what is damaged.
  void lose_disk(ClusterNode& node, bool damaged);
  /// It never comes back.
  void die(ClusterNode& node);
  /// Told to end, as by SIGTERM: it hands over, ends, and is started again.
  void shut_down(ClusterNode& node);
  /// As the operator's program would: to the leader, who is to hand the group over to that member.
  void transfer(GroupId group, Uid to);
  /// Lets the client do something; what follows from it is carried out.
  void use(ClusterClient& client, const std::function<void(client::Client& core)>& what);

  /// The payment service answered.
  void hear_payment(ClusterNode& node, const payment::Outcome& outcome);
  /// A frame of another cluster's node, by unicast or published, or its beacon.
  void hear_from_beyond(ClusterNode& node, const Bytes& frame, bool beacon);

  std::vector<Index> running() const;
  /// Its disk is there, in a running node or in one that will be started again.
  bool exists(Uid uid) const;
  ClusterNode* with_uid(Uid uid);
  /// Who leads the group, at the moment; nobody if none does, the newest if several think so.
  ClusterNode* leader_of(GroupId group);
  /// The directory's group keeps a majority of disks without this node, in every configuration that anybody holds.
  bool directory_survives_without(const ClusterNode& node) const;
  /// The group, as far as anybody knows, has lost the majority of its disks for good, or would have without this node.
  bool is_orphan(const directory::Auction& auction, Uid without = {}) const;
  bool is_orphan(const directory::StandingGroup& standing, Uid without = {}) const;
  bool is_orphan(GroupId group) const;
  /// True for a sale if the ledger has permanently lost its quorum. Its billing requests then get no response.
  bool has_lost_ledger(GroupId group) const;
  /// It is over, and its replicas are to go soon.
  bool is_retired(const directory::Auction& auction) const;
  /// Whoever watches the group hears of everything in the end: it is neither lost for good nor retired.
  bool is_served(GroupId group) const;
  void run_until(TimePoint until);
  void heal();
  /// It is later by so much: whoever is silent now has been silent for that long.
  void skip(Duration time);
  /// All machines sleep for this long. Their steady clocks stand still.
  void sleep(Duration time);
  bool healed() const { return healed_; }
  /// What keeps the cluster from being at rest, but for its clients; empty when nothing does.
  std::string missing() const;

 private:
  enum class Tag : char { peer = 'p', datagram = 'd', to_gateway = 'c', to_client = 'C' };
  using Act = std::function<void(host::Node& node, host::NodeEffects& effects)>;

  Now now_at(const ClusterNode& node) const;
  /// No clock that is wrong has moved the time, forwards or back.
  void check_time(ClusterNode& node);
  WallTime true_time() const;
  void act(ClusterNode& node, const Act& what);
  void act_later(ClusterNode& node, Duration delay, Act what);
  void carry_out(ClusterNode& node);
  /// What the program does: says the beacon again and again.
  void beacon(ClusterNode& node, std::uint64_t life);
  void say_beacon(ClusterNode& node);
  void publish(ClusterNode& node, const host::NodeEffects& effects);
  void write(ClusterNode& node, const host::NodeEffects& effects);
  void sync(ClusterNode& node);
  void plan_tick(ClusterNode& node);
  void stop(ClusterNode& node);
  void lost_to_clients(ClusterNode& node);
  void deliver(Index from, Index to, const SharedBytes& frame);
  void carry_out(ClusterClient& client);
  void connect(ClusterClient& client, const std::string& endpoint);
  void send(ClusterClient& client, const Bytes& frame);
  void receive(ClusterClient& client, const Bytes& frame);
  void plan_tick(ClusterClient& client);
  ClusterNode* at_endpoint(const std::string& endpoint);
  std::string missing_in_groups() const;
  std::string missing_in_auction(const directory::Auction& auction) const;
  std::string missing_in_sale(const directory::Sale& sale) const;
  std::string missing_in_directory() const;
  std::string missing_in_standing(const directory::StandingGroup& standing) const;
  std::string missing_in_rooms(const ClusterNode& node, GroupId group) const;
  bool has_reached(const wire::Config& config, const std::vector<Uid>& wanted) const;
  bool all_exist() const;
  bool has_lost_majority(GroupId group, const std::vector<Uid>& genesis, bool ended, Uid without) const;
  Index client_index(const ClusterClient& client) const { return kClusterNodes + client.index; }
  static SharedBytes tagged(Tag tag, const Bytes& address, const Bytes& frame);
  Duration moment() { return random.between(Duration(50us), Duration(400us)); }

  Duration skipped_{};  ///< by skip(), so far
  bool healed_ = false;
  std::uint64_t next_uid_ = 0;
};

}  // namespace gavel::sim
