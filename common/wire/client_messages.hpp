// The messages between a client and its gateway (WIRE.md has the grammar). The envelope's `from` is the client's id;
// its group is 0.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/alarm.hpp"
#include "common/wire/discovery_messages.hpp"
#include "common/wire/order_messages.hpp"

namespace gavel::wire {

struct Hello {
  static constexpr std::uint64_t kKind = 60;
  ClientId client;
  std::string name;  ///< who the client says it is; "" if it does not say
  /// It means to stay for a while, and would rather be sent (Redirect) to the gateway with the fewest clients.
  bool stays = false;
  /// Gateways that sent it on before this one did; after a few it is kept.
  std::uint32_t redirected = 0;
  /// It is a web server, and sends VisitorCalls. Where a key is required, that takes the web servers' key.
  bool for_visitors = false;
  GAVEL_FIELDS(client, name, stays, redirected, for_visitors);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 4 : 5; }
};
struct Welcome {
  static constexpr std::uint64_t kKind = 61;
  Uid node;
  std::string name;
  std::vector<std::string> gateways;  ///< client endpoints of all nodes known, this one first
  Level level = kFirstLevel;          ///< of the gateway: what it may be sent
  /// The identity of its cluster; 0: it has not learned it yet, and says hello again when it has. Another one than
  /// before: the cluster was restored from a backup, and what came after that was made is gone.
  ClusterId cluster = {};
  GAVEL_FIELDS(node, name, gateways, level, cluster);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 3 : 5; }
};
/// What makes the sessions that this client opens its own: others know their numbers, and are not to use them. Sent
/// on each connection before the first call, and again when its user logs in or out; not answered, and shown to nobody.
struct Credential {
  static constexpr std::uint64_t kKind = 86;
  static constexpr Level kSince = 2;
  Bytes
      secret{};  ///< drawn at random by the client, kept as long as the sessions are; kLeastSecret to kMostSecret bytes
  /// Who is logged in on this connection, and the id of that log-in (shop::Caller); both empty: nobody.
  std::string account = {};
  Bytes log_in = {};
  GAVEL_FIELDS(secret, account, log_in);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 1 : 3; }
};
inline constexpr std::size_t kLeastSecret = 16;
inline constexpr std::size_t kMostSecret = 64;
/// What a library member accepts as `account` and `log_in`.
inline constexpr std::size_t kMaxAccountBytes = 256;
inline constexpr std::size_t kMaxTokenBytes = 8192;

/// A public name for the client, which anyone who runs a sniffer sees. The client sends it after each Welcome, and
/// gets no response. A gateway ignores a text that is too long or has control characters.
struct Label {
  static constexpr std::uint64_t kKind = 1023;
  static constexpr Level kSince = level_of(Feature::client_labels);
  static constexpr std::size_t kLongest = 32;
  std::string text;
  GAVEL_FIELDS(text);
};

/// For programs, what the reason tells people.
enum class RefusedFor : std::uint8_t {
  unspecified = 0,     ///< by a gateway of the first release
  not_understood = 1,  ///< the frame: malformed, or of another cluster or version
  unknown_client = 2,  ///< say Hello, and send again
  full = 3,            ///< this gateway takes nobody more
  too_much = 4         ///< the frame asks for more than a limit allows
};
constexpr bool is_known(RefusedFor why) { return why <= RefusedFor::too_much; }

/// The gateway cannot understand or serve this client; the reason says what would be right.
struct Refused {
  static constexpr std::uint64_t kKind = 62;
  std::string reason;
  RefusedFor why = RefusedFor::unspecified;
  GAVEL_FIELDS(reason, why);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 1 : 2; }
};

/// Go there instead: this gateway has more clients, is full, or is about to leave. No gateway: all nodes are full, try
/// again after `retry_after`.
struct Redirect {
  static constexpr std::uint64_t kKind = 73;
  std::vector<std::string> gateways;  ///< client endpoints, the best first
  Duration retry_after{};
  std::string reason;
  GAVEL_FIELDS(gateways, retry_after, reason);
};
/// The client goes, and wants nothing more; not answered.
struct Bye {
  static constexpr std::uint64_t kKind = 74;
  GAVEL_FIELDS();
};

enum class CallKind : std::uint8_t {
  open = 1,     ///< a session in the group
  command = 2,  ///< under a session and a number, once
  query = 3,    ///< a linearizable read
  local = 4,    ///< a read of the gateway's own state as it stands, which may be behind
  mark = 5      ///< the answer's slot is one at which every replica keeps its digest for a while (GroupStatus.marks)
};
constexpr bool is_known(CallKind kind) { return kind >= CallKind::open && kind <= CallKind::mark; }

struct Call {
  static constexpr std::uint64_t kKind = 63;
  static constexpr bool kHot = true;
  std::uint64_t id = 0;  ///< chosen by the client, repeated in the answer
  GroupId group;
  CallKind kind = CallKind::query;
  SessionId session;     ///< commands only
  RequestNumber number;  ///< commands only; repeated unchanged when the client tries again
  Bytes body;
  GAVEL_FIELDS(id, group, kind, session, number, body);
};

/// Somebody for whom a web server calls.
struct Visitor {
  Credential credential;
  std::string address;  ///< without a port; at most kMaxVisitorAddress bytes
  GAVEL_FIELDS(credential, address);
};
inline constexpr std::size_t kMaxVisitorAddress = 64;
/// Ends the message of `needs_log_in`. Programs of level 2 have no such status and recognize it by these words.
inline constexpr std::string_view kLacksLogIn = "a log-in, and you have none, or it has ended";
/// A call with the visitor's sessions, log-in and limits, and with none of the connection's rights. Visitors need
/// accounts, whatever the house rules say.
struct VisitorCall {
  static constexpr std::uint64_t kKind = 87;
  static constexpr Level kSince = 2;
  Visitor who;
  Call call;
  GAVEL_FIELDS(who, call);
};

enum class AnswerStatus : std::uint8_t {
  ok = 1,
  expired = 2,  ///< the session is not known (any more): open another
  stale = 3,    ///< the number is below the session's window, and never executed from now on: open another session
  busy = 4,     ///< nothing was done; try again after `retry_after`
  unknown_group = 5,  ///< this node knows of no such group
  malformed = 6,      ///< `message` says what is wrong with the call
  lost = 7,           ///< this gateway cannot tell what became of it: send it again, under the same number
  forbidden = 8,      ///< nothing was done; `message` says who may. A client of the first release is told `malformed`
  needs_log_in = 9    ///< Nothing was done, because the visitor is not logged in. Below level 3 this is `forbidden`.
};
constexpr bool is_known(AnswerStatus status) {
  return status >= AnswerStatus::ok && status <= AnswerStatus::needs_log_in;
}

/// As an event's index in a position: after all events of that log entry.
inline constexpr std::uint32_t kWholeSlot = UINT32_MAX;

struct Answer {
  static constexpr std::uint64_t kKind = 64;
  static constexpr bool kHot = true;
  std::uint64_t id = 0;
  AnswerStatus status = AnswerStatus::ok;
  Slot slot;               ///< at which it was decided; for local reads, up to which the state was applied
  Bytes body;              ///< of the service; for `open`, empty
  SessionId session;       ///< `open` only
  Duration retry_after{};  ///< `busy` only
  std::string message;     ///< for people; empty when ok
  std::string code = {};   ///< See refusal_code.hpp.
  /// Reads only: the reply reflects the events up to (`slot`, `index`), and no later one.
  std::optional<std::uint32_t> index = {};
  GAVEL_FIELDS(id, status, slot, body, session, retry_after, message, code, index);
  static constexpr std::size_t fields_at(Level at) {
    return has(at, Feature::exact_watches) ? 9 : has(at, Feature::refusal_codes) ? 8 : 7;
  }
};

/// Calls that a client had to make at the same time, in their order: as if each came by itself.
struct Calls {
  static constexpr std::uint64_t kKind = 84;
  static constexpr bool kHot = true;
  std::vector<Call> calls;
  GAVEL_FIELDS(calls);
};
/// The same for what a gateway has to answer to one client.
struct Answers {
  static constexpr std::uint64_t kKind = 85;
  static constexpr bool kHot = true;
  std::vector<Answer> answers;
  GAVEL_FIELDS(answers);
};
/// The calls that a web server made for its visitors in one round. Each is checked as if it had arrived alone.
struct VisitorCalls {
  static constexpr std::uint64_t kKind = 88;
  static constexpr Level kSince = level_of(Feature::visitor_batches);
  static constexpr bool kHot = true;
  std::vector<VisitorCall> calls;
  GAVEL_FIELDS(calls);
};
/// In one of these at most; a frame with more is refused.
inline constexpr std::size_t kMostGathered = 512;
/// So many bytes in one of these, as gathered_bytes counts, and the next begins: both fit a client's frame with the
/// largest request that there may be.
inline constexpr std::size_t kGatheredBytes = 32U << 10U;
inline std::size_t gathered_bytes(const Call& call) { return call.body.size() + 48; }
inline std::size_t gathered_bytes(const VisitorCall& visit) {
  const auto& [secret, account, log_in] = visit.who.credential;
  return gathered_bytes(visit.call) + secret.size() + account.size() + log_in.size() + visit.who.address.size() + 16;
}
inline std::size_t gathered_bytes(const Answer& answer) { return answer.body.size() + answer.message.size() + 64; }

/// Asks for the events of a group's topic, from the one after (`slot`, `index`) on; {0, 0}: from now on. Repeat to
/// move. Which topics there are is the service's to say; the main one is empty.
struct Watch {
  static constexpr std::uint64_t kKind = 65;
  GroupId group;
  Slot slot;
  std::uint32_t index = 0;
  Bytes topic = {};
  GAVEL_FIELDS(group, slot, index, topic);
};
struct Unwatch {
  static constexpr std::uint64_t kKind = 66;
  GroupId group;
  Bytes topic = {};
  GAVEL_FIELDS(group, topic);
};
/// One event of a watched topic. `(slot, index)` names it in the group, and grows; index starts at 1 in each slot. Of a
/// topic whose events replace each other, some may be left out: the newest comes.
struct Pushed {
  static constexpr std::uint64_t kKind = 67;
  static constexpr bool kHot = true;
  GroupId group;
  Slot slot;
  std::uint32_t index = 0;
  Bytes body;
  Bytes topic = {};
  GAVEL_FIELDS(group, slot, index, body, topic);
};
/// The gateway holds no events before `slot`: the watcher reads the state anew, and goes on from there. kNoMoreEvents:
/// the group was given up (its auction goes on in another one, from a backup), and there will be no more.
struct PushedGap {
  static constexpr std::uint64_t kKind = 68;
  GroupId group;
  Slot slot;
  Bytes topic = {};
  GAVEL_FIELDS(group, slot, topic);
};
inline constexpr Slot kNoMoreEvents{~std::uint64_t{0}};
/// The gateway cannot get the events of a watched group now, for example because it cannot reach a quorum. While that
/// lasts, it responds with this message to each Watch and Ping. The watch stays in place, and misses no event.
struct WatchStalled {
  static constexpr std::uint64_t kKind = 1030;
  static constexpr Level kSince = 3;
  GroupId group;
  std::string cause;
  GAVEL_FIELDS(group, cause);
};
/// The response to a Watch that lacks nothing: all events of the topic up to (`slot`, `index`) were sent before this.
struct WatchProgress {
  static constexpr std::uint64_t kKind = 1033;
  static constexpr Level kSince = level_of(Feature::exact_watches);
  GroupId group;
  Slot slot;
  std::uint32_t index = 0;
  Bytes topic = {};
  GAVEL_FIELDS(group, slot, index, topic);
};
/// The response to a Watch that gets no events. `status` is `unknown_group` or `forbidden`, as for a Call.
struct WatchRefused {
  static constexpr std::uint64_t kKind = 1034;
  static constexpr Level kSince = level_of(Feature::exact_watches);
  GroupId group;
  Bytes topic = {};
  AnswerStatus status = AnswerStatus::unknown_group;
  std::string message = {};
  GAVEL_FIELDS(group, topic, status, message);
};

struct Ping {
  static constexpr std::uint64_t kKind = 69;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};
struct Pong {
  static constexpr std::uint64_t kKind = 70;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};

// ---- status -----------------------------------------------------------------------------------------------------

/// How one member of a group looks from the node that reports.
struct MemberStatus {
  Uid uid;
  bool voter = false;
  bool heard = false;  ///< within the suspicion time
  Role role = Role::follower;
  Slot durable;  ///< its last ack in the current term
  Slot applied;
  std::uint32_t load = 0;  ///< clients that its node serves
  bool draining = false;
  GAVEL_FIELDS(uid, voter, heard, role, durable, applied, load, draining);
};
/// The digest of a replica's state after it had applied `slot`.
struct DigestMark {
  Slot slot;
  Digest digest;
  GAVEL_FIELDS(slot, digest);
};
struct GroupStatus {
  GroupId group;
  std::uint16_t service = 0;
  Role role = Role::follower;
  bool observer = false;
  Term promised;
  Uid leader;  ///< whom the reporting node follows; 0 if none
  Slot first;  ///< of the log; everything before is in the snapshot
  Slot last;
  Slot commit;
  Slot applied;
  Slot digest_slot;
  Digest digest;
  std::vector<DigestMark> marks;  ///< asked for by CallKind::mark, the last few, ascending
  Config config;
  std::vector<MemberStatus> members;
  /// How the election went that the reporting node won last: whose promises it gathered, in their order. Empty if it
  /// won none in this life.
  std::vector<Uid> way;
  Level level = kFirstLevel;  ///< the group's feature level
  Policy order = Policy::sequencer;
  Term last_term = {};      ///< The term of the entry at `last`.
  WallTime last_time = {};  ///< The timestamp of that entry.
  bool repairing = false;   ///< The replica is corrupt, and waits for a copy from another one.
  GAVEL_FIELDS(group, service, role, observer, promised, leader, first, last, commit, applied, digest_slot, digest,
               marks, config, members, way, level, order, last_term, last_time, repairing);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 16 : at < 3 ? 18 : 21; }
};
struct Counter {
  std::string name;
  std::uint64_t value = 0;
  GAVEL_FIELDS(name, value);
};
struct StatusQuery {
  static constexpr std::uint64_t kKind = 71;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};
struct StatusReport {
  static constexpr std::uint64_t kKind = 72;
  std::uint64_t id = 0;
  Uid node;
  Incarnation incarnation;
  std::string name;
  std::string version;
  Duration uptime{};
  std::uint32_t clients = 0;
  std::uint32_t room = 0;  ///< clients that it serves at most
  std::uint32_t slots = 0;
  bool draining = false;
  std::vector<std::string> alarms;
  std::vector<GroupStatus> groups;
  std::vector<Counter> counters;
  Level level = kFirstLevel;  ///< what this node's program can do
  WallTime time{};            ///< of the cluster, as this node knows it; 0: it does not
  /// The same alarms as `alarms` with their codes, and the notices.
  std::vector<Alarm> coded_alarms = {};
  Duration clock_offset{};                ///< The node's system clock minus `time`.
  std::vector<Uid> former_uids = {};      ///< The uids that this node gave up when it lost their data.
  std::vector<std::string> joining = {};  ///< The client endpoints of nodes that are waiting to join the cluster.
  GAVEL_FIELDS(id, node, incarnation, name, version, uptime, clients, room, slots, draining, alarms, groups, counters,
               level, time, coded_alarms, clock_offset, former_uids, joining);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 13 : at < 3 ? 15 : 19; }
};

// ---- operations -------------------------------------------------------------------------------------------------

/// Whom this node serves.
struct ClientsQuery {
  static constexpr std::uint64_t kKind = 75;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};
/// The cluster key with which a client connected.
enum class KeyUsed : std::uint8_t { unreported = 0, none = 1, current = 2, former = 3 };
constexpr bool is_known(KeyUsed key) { return key <= KeyUsed::former; }
struct ClientRecord {
  ClientId client;
  std::string name;
  bool stays = false;
  Duration idle{};  ///< since it was last heard
  std::uint32_t calls = 0;
  std::vector<GroupId> watches;
  KeyUsed key = KeyUsed::unreported;
  std::string address = {};  ///< Without a port. Empty if the gateway does not know it.
  GAVEL_FIELDS(client, name, stays, idle, calls, watches, key, address);
  static constexpr std::size_t fields_at(Level at) { return at < 3 ? 6 : 8; }
};
struct ClientList {
  static constexpr std::uint64_t kKind = 76;
  std::uint64_t id = 0;
  std::vector<ClientRecord> clients;  ///< At most kMostClients. Those without the current key come first.
  std::uint64_t total = 0;
  GAVEL_FIELDS(id, clients, total);
};
inline constexpr std::size_t kMostClients = 1024;

/// To the node that leads the group: hand over to that member, which then keeps the lead although others rank higher.
struct TransferLead {
  static constexpr std::uint64_t kKind = 77;
  std::uint64_t id = 0;
  GroupId group;
  Uid to;
  GAVEL_FIELDS(id, group, to);
};
/// Asks the leader of the metadata group to correct the cluster's time to the system clocks of a majority of its
/// voters, even while auctions are open. The response is Operated.
struct SyncTime {
  static constexpr std::uint64_t kKind = 1020;
  static constexpr Level kSince = 3;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};
/// From `gavel serve` to every node: the web server or Caddy on the machine of `node` does not respond. The report
/// expires unless it is repeated. The response is Operated.
struct ReportSiteDown {
  static constexpr std::uint64_t kKind = 1021;
  static constexpr Level kSince = level_of(Feature::site_outages);
  static constexpr Duration kValidFor = std::chrono::seconds(3);
  std::uint64_t id = 0;
  Uid node = {};
  GAVEL_FIELDS(id, node);
};
/// From gavel-mail to its node: a PDF was withheld, because no font has one of its characters. The node reports `text`
/// as a notice until `valid_for` has passed or the next report replaces it. The response is Operated.
struct ReportMissingFont {
  static constexpr std::uint64_t kKind = 1022;
  static constexpr Level kSince = level_of(Feature::complete_pdfs);
  static constexpr std::size_t kLongestText = 1000;
  static constexpr Duration kLongestValidity = std::chrono::hours(24);
  std::uint64_t id = 0;
  std::string text = {};  ///< Empty to end the notice.
  Duration valid_for = {};
  GAVEL_FIELDS(id, text, valid_for);
};
/// Faults to inject from now on, all others end; only a node that was started with --allow-faults takes it.
struct SetFaults {
  static constexpr std::uint64_t kKind = 78;
  std::uint64_t id = 0;
  std::vector<Uid> blocked;        ///< nothing from these nodes is heard
  std::uint32_t drop_percent = 0;  ///< of what comes from other nodes, at random
  Duration delay{};                ///< added to everything that comes from other nodes
  Duration sync_delay{};           ///< added to each sync of the disk
  // Once, a moment after the answer:
  Duration freeze{};  ///< the node stands still for so long
  bool kill = false;  ///< it dies of SIGKILL
  /// The nodes to which `delay` does not apply, such as those at the same site.
  std::vector<Uid> undelayed = {};
  GAVEL_FIELDS(id, blocked, drop_percent, delay, sync_delay, freeze, kill, undelayed);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 5 : at < 3 ? 7 : 8; }
};
/// What became of an operation: begun (its effect shows in the status), or refused for the reason given.
struct Operated {
  static constexpr std::uint64_t kKind = 79;
  std::uint64_t id = 0;
  bool done = false;
  std::string message;
  GAVEL_FIELDS(id, done, message);
};

/// A piece of a group's state as this node has it, for a backup: offset 0 first, then one piece after the other.
struct BackupQuery {
  static constexpr std::uint64_t kKind = 80;
  std::uint64_t id = 0;
  GroupId group;
  std::uint64_t offset = 0;
  bool database = false;  ///< the database too, if the group has one: from offset `size` on
  bool tail = false;      ///< Requests a ReplicaLog, which includes the entries that are not applied yet.
  GAVEL_FIELDS(id, group, offset, database, tail);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 3 : at < 3 ? 4 : 5; }
};
/// The pieces make up one encoded SnapshotRecord; `message` says why there is none, and is empty otherwise. Those of a
/// database follow, from offset `size` on; one without bytes says that the copy is still being made.
struct BackupPiece {
  static constexpr std::uint64_t kKind = 81;
  std::uint64_t id = 0;
  GroupId group;
  Slot slot;
  std::uint64_t size = 0;  ///< of the whole, in bytes
  std::uint64_t offset = 0;
  Digest digest;  ///< of the whole
  SharedBytes bytes;
  std::string message;
  std::uint64_t database = 0;  ///< its size, once the copy is made
  Digest database_digest;      ///< of its pieces, each digested after those before it
  GAVEL_FIELDS(id, group, slot, size, offset, digest, bytes, message, database, database_digest);
  static constexpr std::size_t fields_at(Level at) { return at < 2 ? 8 : 10; }
};

/// A piece of an auction's state from a backup, for an auction whose group is lost: offset 0 first, then one piece
/// after the other, each answered by Operated. With the last one this node has the directory give the auction another
/// group, and founds that from the state; said again, the last piece tells how far that is.
struct RestorePiece {
  static constexpr std::uint64_t kKind = 82;
  std::uint64_t id = 0;
  GroupId group;           ///< that is given up: the auction's, as the directory has it
  bool force = false;      ///< even if this node hears a leader of it
  std::uint64_t size = 0;  ///< of the whole, in bytes: one encoded SnapshotRecord
  std::uint64_t offset = 0;
  Digest digest;  ///< of the whole
  SharedBytes bytes;
  GAVEL_FIELDS(id, group, force, size, offset, digest, bytes);
};

/// Makes this node's replica the only voter of a group that has permanently lost its quorum. The node refuses if the
/// group has a leader, or if its log does not end where the operator saw it end. The response is Operated.
struct RecoverGroup {
  static constexpr std::uint64_t kKind = 1010;
  static constexpr Level kSince = 3;
  std::uint64_t id = 0;
  GroupId group;
  Term last_term;
  Slot last;
  bool lossless = false;  ///< Every quorum included a running node. Otherwise, a sale's lots wait for staff.
  GAVEL_FIELDS(id, group, last_term, last, lossless);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::released_lots) ? 5 : 4; }
};

/// What the node logs from now on: "trace", "debug", "info", "warn" or "error".
struct SetLogLevel {
  static constexpr std::uint64_t kKind = 83;
  std::uint64_t id = 0;
  std::string level;
  GAVEL_FIELDS(id, level);
};

using FromClient = std::variant<Hello, Call, Watch, Unwatch, Ping, StatusQuery, Bye, ClientsQuery, TransferLead,
                                SetFaults, BackupQuery, RestorePiece, SetLogLevel, Calls, Credential, VisitorCall,
                                SyncTime, RecoverGroup, VisitorCalls, ReportSiteDown, ReportMissingFont, Label>;
using ToClient = std::variant<Welcome, Refused, Answer, Pushed, PushedGap, Pong, StatusReport, Redirect, ClientList,
                              Operated, BackupPiece, Answers, WatchStalled, WatchProgress, WatchRefused>;

}  // namespace gavel::wire
