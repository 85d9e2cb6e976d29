// Everything that a node can ask of the world. The program maps it to sockets and a disk, the simulator to virtual
// ones. The vectors are filled by the node and emptied by its caller, who reuses them. Frames are whole and sealed:
// nobody who moves them looks inside. Disk operations take effect in their order; everything else here may go out at
// once, because the core holds back whatever must wait for the disk.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/order/effects.hpp"
#include "common/store/log_store.hpp"
#include "common/wire/alarm.hpp"
#include "common/wire/log_levels.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/services/directory.hpp"
#include "node/host/file_task.hpp"

namespace gavel::host {

/// Numbers what a node asked its disk to keep, over all its groups; grows by one with each.
using DiskTicket = std::uint64_t;

/// PUB/SUB topics: 8 bytes of group id, the highest first, then the lane (PROTOCOL.md §2).
/// A pool has longer topics, which also end with the lane (pool_topics.hpp).
using Topic = Bytes;
Topic topic_of(GroupId group, order::Lane lane);
/// What begins all topics of a group.
Bytes topic_prefix(GroupId group);

struct Publish {
  Topic topic;
  Bytes frame;
};
struct SendPeer {
  Uid to;
  Bytes frame;
};
/// To a node of which only the address is known: "tcp://a.b.c.d:port" of its socket for nodes, or one of
/// NodeSetup::seeds.
struct SendSeed {
  std::string endpoint;
  Bytes frame;
};
struct SendClient {
  Bytes routing_id;
  Bytes frame;
};
struct WriteDisk {
  DiskTicket ticket = 0;
  store::Operation operation;
};
/// Connect to this node, or to its new endpoints. Nothing: disconnect from it.
struct Link {
  Uid peer;
  std::optional<directory::Endpoints> endpoints;
};
/// Wanted once, or no longer wanted.
struct Subscription {
  Bytes prefix;
  bool wanted = true;
};
/// One line of the narration: the core's where it has a kind, otherwise the host's. Group 0: of the node as a whole.
/// The term is what the group's replica had promised when the core said it; otherwise none.
struct NodeNote {
  GroupId group;
  std::optional<order::NoteKind> kind;
  std::string text;
  wire::Term term = {};
  bool warns = false;  ///< somebody should see to it
};
/// Argon2id of a password, or whether it is the one that a hash was made of. It takes long: whoever drives the node
/// does it elsewhere, one after the other, and hands back what came of it (Node::on_hashed).
struct HashPassword {
  std::uint64_t id = 0;
  Bytes password;
  /// Nothing: a new hash is wanted. Empty: there is none to compare with, and that is to take as long.
  std::optional<Bytes> compare_with;
};
struct Hashed {
  std::uint64_t id = 0;
  bool matched = false;
  Bytes hash;  ///< the new one
  /// Why the work could not be done; empty if it was. After a failure, `matched` says nothing about the password.
  std::string failure = {};
};
/// The node has nothing more to do: the program flushes, and ends with this code (tools/docs/reference/node.md).
struct Exit {
  int code = 0;
  std::string reason;
  /// Not the process: it begins anew on the same data directory, as a new node, after an archive was made of what is in
  /// it.
  bool leaves_cluster = false;
  /// The process starts the same node again, with the usual recovery of its log.
  bool restarts = false;
};

struct NodeEffects {
  std::vector<Publish> publishes;
  std::vector<SendPeer> peers;
  std::vector<SendSeed> seeds;
  std::vector<std::string> unused_seeds;  ///< Close the connections that `seeds` has opened to these endpoints.
  std::vector<SendClient> clients;
  std::vector<WriteDisk> writes;
  std::vector<Link> links;
  std::vector<HashPassword> hashing;
  std::vector<FileTask> file_tasks;
  std::vector<Subscription> subscriptions;
  std::vector<NodeNote> notes;
  std::vector<wire::Alarm> alarms;      ///< for the operator, once each; the node also keeps them for its status
  std::optional<Bytes> beacon;          ///< what the UDP beacon says from now on
  std::optional<Duration> sync_delay;   ///< each sync of the disk takes so much longer from now on: a fault
  Duration freeze{};                    ///< the process is to stand still for so long: a fault
  bool kill = false;                    ///< it is to die: a fault
  std::optional<ClusterId> belongs_to;  ///< the node learned of which cluster it is: to be kept for its next life
  std::optional<LogLevel> log_level;    ///< what is logged from now on
  /// This life takes part from now on. To be kept in NodeSetup::lives of the next one, durably, before anything else
  /// that stands here is carried out.
  bool takes_part = false;
  /// The data are an old copy, and why: to be kept too, for they must not be run again under this uid.
  std::optional<std::string> overtaken;
  bool beacon_now = false;                      ///< Send the beacon early, in response to a probe.
  std::optional<std::uint32_t> beacon_stretch;  ///< From now on, the beacon interval is multiplied by this.
  std::optional<Exit> exit;
  /// For the payment service; asked again while the answer is missing, so that none needs to be kept.
  std::vector<payment::Call> payments;

  void clear() {
    publishes.clear();
    peers.clear();
    seeds.clear();
    unused_seeds.clear();
    clients.clear();
    writes.clear();
    links.clear();
    hashing.clear();
    file_tasks.clear();
    subscriptions.clear();
    notes.clear();
    alarms.clear();
    beacon.reset();
    sync_delay.reset();
    freeze = {};
    kill = false;
    belongs_to.reset();
    log_level.reset();
    takes_part = false;
    overtaken.reset();
    beacon_now = false;
    beacon_stretch.reset();
    exit.reset();
    payments.clear();
  }
};

}  // namespace gavel::host
