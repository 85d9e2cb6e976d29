// Whom this node knows and where they are: from beacons, from introductions by unicast (for where UDP does not reach),
// and from the directory. Every node links to every other that it knows. A newer incarnation's endpoints replace the
// older's. An address belongs to the node that last said itself that it is there: another that was known there, as when
// a node came back with a new disk, has none until it speaks. What is said here is a hint and never trusted with more
// than a connection; it is bounded (invariant 10).
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "common/wire/client_messages.hpp"
#include "common/wire/node_condition.hpp"
#include "node/host/counters.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::host {

struct NodeSetup;

class Mesh {
 public:
  struct Peer {
    Incarnation incarnation;
    directory::Endpoints endpoints;  ///< empty: another node is there now
    std::string name;
    Level level = 0;                ///< what its program can do, by its own word in this life; 0: it has not spoken yet
    bool returning = false;         ///< it started again, and takes no part yet: a life that does goes before it
    bool member = false;            ///< it says that it belongs to the cluster
    bool listed = false;            ///< the directory knows it
    bool up = false;                ///< The metadata group lists it as up.
    bool introduced = false;        ///< it told by unicast where it is, so it knows where this node is
    bool spoke = false;             ///< that it is at `endpoints` is its own word
    TimePoint lost = kLongAgo;      ///< when the transport said that its process is gone
    TimePoint heard;                ///< a frame or a beacon of its own, or when it became known
    TimePoint told = kLongAgo;      ///< that this node last introduced itself
    TimePoint answered = kLongAgo;  ///< When this node last replied to a rejected incarnation, or listed its peers.
    Duration sync_time{};           ///< From its latest report of a slow disk.
    TimePoint slow_until = kLongAgo;  ///< When that report expires.
  };

  Mesh(const NodeSetup& setup, Counters& counters);

  /// Of which cluster this node is. From then on it believes nothing of a node that has not shown the same (or that it
  /// is new, and of none), and tells the operator of those of another cluster with the same name, as long as they are
  /// heard.
  void belong_to(ClusterId cluster) {
    cluster_ = cluster;
    chosen_at_ = kNever;
  }
  ClusterId cluster() const { return cluster_; }
  /// Whether this node's cluster has never had an auction or a sale. That changes the advice about another cluster.
  void set_unused(bool unused) { unused_ = unused; }
  /// Also of one that is kept out.
  bool has_heard_of(Uid uid) const {
    return peers_.contains(uid) || strangers_.contains(uid) || strangers_.size() >= kMostStrangers;
  }
  /// The progress of the contact with a peer: its incarnation, whether a beacon has come from the peer itself, and
  /// whether one has come by unicast. The value grows with each step.
  std::tuple<Incarnation, bool, bool> contact_with(Uid uid) const;
  /// Whether what that node says in this cluster's groups counts.
  bool believes(Uid uid) const;

  /// This node started again, and does not take part yet: it says so, and the others go on listening to its former
  /// life if that still speaks.
  void set_returning(bool returning) { returning_ = returning; }
  bool returning() const { return returning_; }

  /// The transport's hint that a peer's process is dead.
  void on_lost(Now now, Uid uid);
  /// Another process than this one, which is at `endpoint`, spoke under its uid a moment ago.
  bool hears_twin(Now now, const wire::Member& of, const std::string& endpoint) const;
  /// Introduces this node at once to those who have not answered to that.
  void greet(Now now, NodeEffects& effects);
  /// Adds a seed as if it were in NodeSetup::seeds, and contacts the seeds in the next run().
  void add_seed(const std::string& seed);
  /// To a node that says where it is, and to whom the links may not lead yet.
  void reply(Uid to, const std::string& endpoint, Bytes frame, NodeEffects& effects);
  /// Any valid frame of that node; of an earlier life than the latest known it is no sign of this one.
  void on_heard(Now now, Uid uid, Incarnation incarnation);
  /// From UDP (`unicast_from` is none) or told by that node.
  void on_beacon(Now now, const wire::Beacon& beacon, Uid unicast_from, NodeEffects& effects);
  /// A node that was told of this one by unicast asks who is there.
  void on_probe(Now now, Uid from, NodeEffects& effects);
  /// What the directory says. While its replica is `held` it may be of another history, whose lives would pass for
  /// later ones: then only the addresses count.
  void on_listed(Now now, const std::map<Uid, directory::NodeRecord>& nodes, bool held, NodeEffects& effects);
  /// Introduces this node to those who may not know it, and forgets those who are gone. At least every 200 ms.
  void run(Now now, bool settled, NodeEffects& effects);

  /// `config` is the metadata group's if this node is one of its quiet learners, and otherwise null.
  void set_quiet(const wire::Config* config, NodeEffects& effects);
  /// A quiet learner has received the metadata leader's heartbeat, which stands for all nodes that are listed as up.
  void on_leader_beat(TimePoint at) { vouched_at_ = at; }
  /// A client is looking for nodes. The next announce() updates the number of clients.
  void on_search() { searched_ = true; }
  /// This node is waiting for a live peer to respond to its introduction.
  bool introducing(TimePoint at) const;

  /// What this node says of itself from now on; sent when it changed.
  void announce(Now now, bool member, std::uint32_t clients, NodeEffects& effects);

  /// Call this about once a second, with 0 unless this node's disk is slow. The peers' copy expires otherwise.
  void report_sync_time(Now now, Duration sync_time, NodeEffects& effects);
  /// Returns the sync time of this node or a peer if its disk is slow, and otherwise 0.
  Duration slow_sync_time(TimePoint at, Uid uid) const;
  bool any_disk_is_slow(TimePoint at) const { return sync_time_ > Duration{} || at < any_slow_until_; }

  /// Tells the peers that a web server has just sent something to this node.
  void report_web_server(Now now, NodeEffects& effects) const { report(now, {.has_web_server = true}, effects); }
  /// When a peer last reported that.
  TimePoint web_server_reported() const { return web_server_reported_; }

  const std::map<Uid, Peer>& peers() const { return peers_; }
  /// Returns the name of this node, a peer, or a peer from before the restart. It is empty if the uid is unknown.
  std::string name_of(Uid uid) const;
  /// Whom it keeps out now, and what can be done about it; appends.
  void add_alarms(TimePoint at, std::vector<wire::Alarm>& alarms) const;
  /// The nodes that were heard in the last seconds and are not members of the cluster.
  std::vector<const Peer*> joining(TimePoint at) const;
  /// For clients: the cluster goes on without this node, which belongs to an earlier one of its name, and how it comes
  /// in. Empty: no other is heard, or this one has a leader.
  std::string kept_out(TimePoint at) const;
  /// When the node was last heard, on a quiet learner also through the metadata leader; long ago if never.
  TimePoint heard(Uid uid) const;
  /// What that node's program can do, by its own word in that life; 0 if it has not spoken.
  Level level_of(Uid uid, Incarnation incarnation) const;
  /// By its own word its program can do less.
  bool is_behind(Uid uid, Level level) const;
  /// Where clients reach nodes: this one first, then those heard lately, then the others. None whose program can do
  /// less than `least`.
  std::vector<std::string> gateways(TimePoint at, Level least) const;

 private:
  static constexpr std::size_t kMost = 2 * directory::kMaxNodes;
  static constexpr std::size_t kMostFormer = 16;
  static constexpr std::size_t kMostStrangers = 256;
  static constexpr Duration kIntroduce = 200ms;
  static constexpr Duration kAnswerAgain = kIntroduce / 4;
  static constexpr Duration kReintroduce = 5s;
  static constexpr Duration kForget = 60s;
  static constexpr Duration kSlowReportLasts = 4s;
  /// Until then a node that starts may find its own cluster.
  static constexpr Duration kFindsItsOwn = 3s;
  static constexpr Duration kStrangerGone = 5s;
  /// Each response to a node of another cluster needs a connection, so only this many addresses get one at a time.
  static constexpr std::size_t kMostAnsweredStrangers = 16;
  static constexpr Duration kAnswerStranger = 1s;
  /// How often the seeds are contacted while another cluster responds, so that the alarm does not lapse.
  static constexpr Duration kRecheckStranger = 2s;
  /// So long a new node tries to join the cluster that it heard first.
  static constexpr Duration kTriesAnother = 10s;

  /// A node of another cluster with the same name.
  struct Stranger {
    std::string place;  ///< "n3 at 10.0.0.3:7400"
    ClusterId cluster;
    TimePoint since;
    TimePoint heard;
    bool told = false;
  };

  /// `own_word`: the node itself says so.
  Peer* learn(Now now, Uid uid, Incarnation incarnation, const directory::Endpoints& endpoints, bool own_word,
              NodeEffects& effects);
  void move(Uid uid, Peer& peer, const directory::Endpoints& endpoints, NodeEffects& effects);
  bool is_stranger(Now now, const wire::Beacon& beacon, bool by_unicast);
  void keep_out(Now now, const wire::Beacon& beacon, NodeEffects& effects);
  void answer_stranger(Now now, const std::string& endpoint, NodeEffects& effects);
  Duration seed_interval(TimePoint at, bool settled) const;
  void tell_of_strangers(Now now, NodeEffects& effects);
  std::string words_for(const Stranger& stranger) const;
  void on_twin(const wire::Beacon& beacon, NodeEffects& effects) const;
  bool quiet() const { return !voters_.empty(); }
  bool may_greet(const std::string& endpoint);
  void take_address(Uid uid, const directory::Endpoints& endpoints, NodeEffects& effects);
  bool is_taken(Uid uid, const directory::Endpoints& endpoints) const;
  void tell_former_life(const wire::Beacon& beacon, NodeEffects& effects);
  void introduce(Now now, bool settled, NodeEffects& effects);
  void forget_gone(Now now, NodeEffects& effects);
  void report(Now now, wire::NodeCondition condition, NodeEffects& effects) const;
  Bytes sealed(const wire::Beacon& beacon) const;
  Bytes sealed_probe() const;
  wire::Beacon beacon_of(Uid uid, const Peer& peer) const;

  const NodeSetup& setup_;
  Counters& counters_;
  std::vector<std::string> seeds_;
  std::map<Uid, Peer> peers_;
  ClusterId cluster_;
  TimePoint chosen_at_ = kNever;  ///< when a new node heard of it; kNever: it belongs there
  ClusterId told_cluster_;        ///< in the beacon of now
  std::map<Uid, Stranger> strangers_;
  std::map<std::string, TimePoint> stranger_answered_at_;  ///< By endpoint.
  bool settled_ = false;
  bool unused_ = false;
  bool returning_ = false;
  bool told_returning_ = false;
  std::set<std::string> former_;  ///< endpoints of lives that are over, and were told so
  wire::Beacon own_;
  std::vector<Uid> voters_;  ///< The metadata group's voters. Empty unless this node is a quiet learner.
  std::uint32_t beacon_stretch_ = 1;
  TimePoint vouched_at_ = kLongAgo;
  Duration sync_time_{};
  TimePoint any_slow_until_ = kLongAgo;
  TimePoint web_server_reported_ = kLongAgo;
  bool searched_ = false;
  TimePoint announced_ = kLongAgo;
  TimePoint seeds_told_ = kLongAgo;
};

}  // namespace gavel::host
