// The messages between the replicas of one group, one aggregate each (PROTOCOL.md §2 to §8; WIRE.md has the grammar).
// Who sent a message, in which incarnation, and for which group stands in the envelope (envelope.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/rope.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::wire {

// ---- normal operation (§3) --------------------------------------------------------------------------------------

/// Lane `batch`: a publisher's requests, multicast once.
struct Batch {
  static constexpr std::uint64_t kKind = 1;
  static constexpr bool kHot = true;
  BatchRef ref;
  SharedBytes payload;
  GAVEL_FIELDS(ref, payload);
};

/// Lane `order`: the slot owner says which batches come after `previous`.
struct Order {
  static constexpr std::uint64_t kKind = 2;
  static constexpr bool kHot = true;
  Term term;           ///< the sender's, never an entry's
  Slot previous;       ///< the slot before the first of `entries`
  Term previous_term;  ///< the term of the entry there
  std::vector<Entry> entries;
  Slot commit;
  GAVEL_FIELDS(term, previous, previous_term, entries, commit);
};

/// Lane `ack`: how far the sender's log is durable and known to match the log of `term`. Cumulative.
struct Ack {
  static constexpr std::uint64_t kKind = 3;
  static constexpr bool kHot = true;
  Term term;
  Slot durable;
  Slot applied;
  Slot digest_slot;  ///< the last multiple of the digest interval that was applied; 0 if none
  Digest digest;     ///< of the applied state there
  GAVEL_FIELDS(term, durable, applied, digest_slot, digest);
  bool operator==(const Ack&) const = default;
};

/// What the leader knows about one member, for the quiet learners, which receive no heartbeats from that member.
struct RosterEntry {
  Uid uid;
  bool heard = true;
  bool draining = false;
  std::uint32_t load = 0;
  GAVEL_FIELDS(uid, heard, draining, load);
  bool operator==(const RosterEntry&) const = default;
};

/// Lane `beat`: every member to all, at every heartbeat (with nothing new to say, at every other one) and at once when
/// the sender stops hearing its leader.
struct Beat {
  static constexpr std::uint64_t kKind = 4;
  Term promised;  ///< on the sender's disk
  Role role = Role::follower;
  Term following;  ///< the live leader that the sender follows, or the zero term
  Slot last;
  std::vector<Uid> hears;  ///< whom the sender heard within the suspicion time
  Term heard_promise;      ///< the highest promise that the sender heard from a member
  bool draining = false;
  bool eligible = false;
  Slot commit;
  std::optional<Ack> ack;  ///< repeated, so that a lost last ack heals; none while a promise is on its way to disk
  std::vector<StreamMark> held;  ///< per stream: up to where the sender holds every batch
  std::uint32_t load = 0;        ///< clients that the sender serves
  std::uint32_t rank = 0;        ///< who has a higher one is elected first, whatever the uids (idle nodes, §4)
  Slot wanted;                   ///< of a rotation (§5): the leader wants its turn there, though nothing else waits
  Duration rest{};               ///< its group is idle, and its next beat may take so long (§2)
  /// From the leader of a pool (§2): the members that are silent, are draining or have clients, in ascending order.
  std::vector<RosterEntry> roster = {};
  GAVEL_FIELDS(promised, role, following, last, hears, heard_promise, draining, eligible, commit, ack, held, load, rank,
               wanted, rest, roster);
  static constexpr std::size_t fields_at(Level level) {
    return level < 2 ? 13 : has(level, Feature::quiet_learners) ? 16 : 15;
  }
  bool operator==(const Beat&) const = default;
};

/// Lane `beat`: an observer, which has no beat to say so in, needs to hear the members of a group that may rest.
struct Rouse {
  static constexpr std::uint64_t kKind = 7;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};

/// Unicast: the sender lacks batches `from`..`to` of a stream.
struct Missing {
  static constexpr std::uint64_t kKind = 5;
  Uid publisher;
  Incarnation incarnation;
  BatchNumber from;
  BatchNumber to;
  GAVEL_FIELDS(publisher, incarnation, from, to);
};

/// Unicast: the answer to Missing, as far as the sender holds them.
struct Repair {
  static constexpr std::uint64_t kKind = 6;
  std::vector<Batch> batches;
  GAVEL_FIELDS(batches);
};

// ---- reads (§7) -------------------------------------------------------------------------------------------------

/// Unicast to each voter: how far must the sender apply the log before it serves its waiting reads?
struct ReadIndex {
  static constexpr std::uint64_t kKind = 8;
  static constexpr Level kSince = level_of(Feature::quorum_reads);
  static constexpr bool kHot = true;
  std::uint64_t round = 0;  ///< Unique within the sender's incarnation.
  GAVEL_FIELDS(round);
};

struct ReadIndexReply {
  static constexpr std::uint64_t kKind = 9;
  static constexpr Level kSince = level_of(Feature::quorum_reads);
  static constexpr bool kHot = true;
  Incarnation incarnation;  ///< Of the replica that asked.
  std::uint64_t round = 0;
  Term promised;
  Slot last;  ///< The voter's last index, or 0 if that entry does not have the promised term.
  GAVEL_FIELDS(incarnation, round, promised, last);
};

// ---- election (§4) ----------------------------------------------------------------------------------------------

/// Unicast round the ring: LCR's token, which collects the promises. `direct` tokens go to one voter and straight back.
struct Token {
  static constexpr std::uint64_t kKind = 10;
  Term term;  ///< what is to be promised; term.uid is the candidate
  Incarnation candidate_incarnation;
  std::vector<Uid> ring;  ///< the voters of the candidate's configuration, ascending
  std::vector<Vote> votes;
  bool hand_over = false;
  bool direct = false;
  std::uint32_t hops = 0;
  std::uint64_t id = 0;  ///< of this hop; a TokenAck repeats it
  GAVEL_FIELDS(term, candidate_incarnation, ring, votes, hand_over, direct, hops, id);
};
struct TokenAck {
  static constexpr std::uint64_t kKind = 11;
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};
/// To a candidate: I have promised more than you ask for.
struct Rejected {
  static constexpr std::uint64_t kKind = 12;
  Term promised;
  GAVEL_FIELDS(promised);
};
/// From a leader to its successor: start a token, marked as hand-over.
struct HandOver {
  static constexpr std::uint64_t kKind = 13;
  Term term;
  bool appointed = false;  ///< by the operator: it does not give way to a higher uid while its reign lasts
  GAVEL_FIELDS(term, appointed);
};

/// Unicast, in a group that elects by votes (§5): asks for one.
struct AskVote {
  static constexpr std::uint64_t kKind = 14;
  static constexpr Level kSince = 2;
  Term term;           ///< what is to be promised; term.uid is the candidate
  Vote own;            ///< what its log ends with
  bool trial = false;  ///< would you? Nothing is promised yet
  bool hand_over = false;
  GAVEL_FIELDS(term, own, trial, hand_over);
};
/// The answer.
struct Voted {
  static constexpr std::uint64_t kKind = 15;
  static constexpr Level kSince = 2;
  Term term;  ///< of the question
  bool trial = false;
  bool granted = false;
  Vote vote;
  Term promised;  ///< the voter's highest
  GAVEL_FIELDS(term, trial, granted, vote, promised);
};

// ---- repair and recovery of the log (§4, §8) --------------------------------------------------------------------

/// Asks a member of the same term for entries from `from` on; 0: the snapshot first. In a recovery the candidate asks
/// the best voter.
struct Fetch {
  static constexpr std::uint64_t kKind = 20;
  Term term;
  Slot from;
  bool recovery = false;
  GAVEL_FIELDS(term, from, recovery);
};
struct Entries {
  static constexpr std::uint64_t kKind = 21;
  Term term;
  Slot previous;
  Term previous_term;
  std::vector<FullEntry> entries;
  Slot commit;
  bool recovery = false;
  GAVEL_FIELDS(term, previous, previous_term, entries, commit, recovery);
};
/// A piece of the sender's snapshot: the answer to a Fetch from a slot that its log no longer holds, or to
/// SnapshotFetch.
struct SnapshotChunk {
  static constexpr std::uint64_t kKind = 22;
  Term term;
  Slot slot;                 ///< that the snapshot stands for
  std::uint64_t size = 0;    ///< of the whole, in bytes
  std::uint64_t offset = 0;  ///< of this piece
  Digest digest;             ///< of the whole
  SharedBytes bytes;
  bool recovery = false;
  std::uint64_t file = 0;  ///< so many bytes of the whole, its last, are the state machine's own file
  GAVEL_FIELDS(term, slot, size, offset, digest, bytes, recovery, file);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 7 : 8; }
};
struct SnapshotFetch {
  static constexpr std::uint64_t kKind = 23;
  Term term;
  Slot slot;  ///< of the snapshot whose next piece is wanted; 0: whichever the receiver can make newest
  std::uint64_t offset = 0;
  bool recovery = false;
  GAVEL_FIELDS(term, slot, offset, recovery);
};

using OrderMessage =
    std::variant<Batch, Order, Ack, Beat, Missing, Repair, Token, TokenAck, Rejected, HandOver, AskVote, Voted, Fetch,
                 Entries, SnapshotChunk, SnapshotFetch, Rouse, ReadIndex, ReadIndexReply>;

// ---- what batches hold (§7) -------------------------------------------------------------------------------------

enum class RequestKind : std::uint8_t {
  open = 1,      ///< opens a session; the answer names it
  command = 2,   ///< changes the state, once per (session, number)
  query = 3,     ///< reads at its place in the order; only the gateway that published it evaluates it
  proposal = 4,  ///< from a node, not a client: a deadline, an observation; idempotent by what it says
  mark = 5,      ///< changes nothing; every replica keeps the digest of its state at this slot for a while
  raise = 6,     ///< from a node: the group's feature level is at least `number` from now on (level.hpp)
  upgrade = 7    ///< From a library group's leader: the service's version is at least `number` after this entry.
};
constexpr bool is_known(RequestKind kind) { return kind >= RequestKind::open && kind <= RequestKind::upgrade; }

struct Request {
  RequestKind kind = RequestKind::query;
  SessionId session;     ///< commands only
  RequestNumber number;  ///< commands only
  Bytes body;
  GAVEL_FIELDS(kind, session, number, body);
};

/// The same where it lies in a batch's payload.
struct RequestView {
  RequestKind kind = RequestKind::query;
  SessionId session;
  RequestNumber number;
  BytesView body;
  GAVEL_FIELDS(kind, session, number, body);
};

/// The payload of a batch.
struct RequestList {
  static constexpr Limits kLimits{kMaxBatchRequests, 5 * kMaxBatchRequests + 2};
  std::vector<Request> requests;
  GAVEL_FIELDS(requests);
};
struct RequestViews {
  static constexpr Limits kLimits = RequestList::kLimits;
  std::vector<RequestView> requests;
  GAVEL_FIELDS(requests);
};

// ---- what disks hold (§8) ---------------------------------------------------------------------------------------

/// The store's small record of a group.
struct PromiseRecord {
  Term promised;
  std::optional<Uid> copied_from = {};  ///< The source of an installed snapshot that no other voter has confirmed.
  GAVEL_FIELDS(promised, copied_from);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::remembered_copies) ? 2 : 1; }
};

/// Replaces the log up to and including `slot`. At slot 0 it is a group's genesis.
struct SnapshotRecord {
  Slot slot;
  Term term;
  WallTime stamp;
  Config config;
  View view;
  std::vector<StreamMark> last_ordered;
  std::uint16_t service = 0;  ///< which kind of state machine
  Rope state;                 ///< its snapshot, sessions included
  Policy policy = Policy::sequencer;
  GAVEL_FIELDS(slot, term, stamp, config, view, last_ordered, service, state, policy);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 8 : 9; }
};

}  // namespace gavel::wire
