// The way of one request through a group, hop by hop: for `--follow` and for the ladder of a bid. The client lane's tap
// names the request's session and number; batches hold it; orders name the batches; acks reach the slot. Where the
// leader carries the payload, entries take the place of orders, one to each member, and bring the batches themselves. A
// request that is sent again, through whatever gateway, is the same one. Messages of different nodes arrive in any
// order: a hop that was seen a little before its cause is told at its cause's time. Bounded: kBatches batches are
// remembered until the request is known, as many orders for batches that come later, kHops hops are kept.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/sniffer/stories/follow.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer {

struct Hop {
  enum class Kind : std::uint8_t { call, batch, missing, repair, order, ack, commit, announced, answer };
  Kind kind = Kind::call;
  WallTime at;
  std::uint64_t number = 0;  ///< of the message
  Actor from;
  Actor to;              ///< Empty for a multicast.
  std::string text;      ///< "batch n1:7 with 3 requests"
  bool again = false;    ///< it was sent before
  bool settles = false;  ///< answers: nothing will become of the request after it
  bool refused = false;  ///< answers: the service said no
  /// For the later commits of a purchase: the command's name, and its group.
  std::string step = {};
  GroupId group = {};

  /// A commit is the sniffer's own conclusion from the acks, so it has no route.
  bool is_message() const { return kind != Kind::commit; }
};
std::string_view name_of(Hop::Kind kind);

class RequestWay {
 public:
  using Picks = std::function<bool(const Seen&)>;

  /// `names` outlives this. `picks`: which calls may be taken for "next"; empty: any.
  RequestWay(const Names& names, FollowRequest request, Duration patience, Picks picks = {});

  /// Traces this batch instead of a client's request. Call it before take().
  void follow_batch(GroupId group, const wire::BatchRef& batch);

  void take(const Seen& seen);
  void tick(WallTime now);
  /// It was answered and all who ack had the time to, or nothing more happened for the patience.
  bool done() const { return done_; }

  bool known() const { return session_ || number_ || !batches_.empty(); }
  GroupId group() const { return group_; }
  SessionId session() const { return session_; }
  RequestNumber number() const { return number_; }
  std::optional<Slot> slot() const { return slot_; }
  /// In the order of time, and no hop before what caused it.
  std::vector<Hop> hops() const;
  /// What should have been there and was not seen, in words.
  std::vector<std::string> not_seen() const;
  /// The answer that settled it, among those hops; null if none was seen.
  static const Hop* answer_in(const std::vector<Hop>& hops);

 private:
  static constexpr std::size_t kBatches = 4096;
  static constexpr std::size_t kHops = 256;
  static constexpr std::size_t kEarly = 256;

  struct Published {
    GroupId group;
    wire::BatchRef ref;
    Hop hop;
    std::vector<std::pair<SessionId, RequestNumber>> commands;
    std::size_t requests = 0;
    bool within_entries = false;  ///< not seen by itself
  };
  using Key = std::pair<GroupId, wire::BatchRef>;
  struct Ordered {
    Hop hop;
    wire::Term term;
    Slot slot;
  };

  void on_client(const Seen& seen, const wire::TappedClient& client);
  void offer_with_command(const std::tuple<GroupId, SessionId, RequestNumber>& request, const Bytes& command);
  void on_batch(const Seen& seen, const wire::Batch& batch, bool within_entries = false);
  void on_order(const Seen& seen, const wire::Order& order);
  void on_entries(const Seen& seen, const wire::Entries& entries);
  void on_place(const Seen& seen, const wire::BatchRef& ref, const wire::Term& term, Slot slot);
  void on_ack(const Seen& seen, const wire::Ack& ack);
  void count_ack(Uid member);
  void on_commit(const Seen& seen, Slot commit);
  void choose(GroupId group, SessionId session, RequestNumber number);
  void mine(const Published& published);
  void ordered(const Ordered& ordered);
  void add(Hop hop);
  bool seen_hop(Hop::Kind kind) const;
  /// The order came to one member after the other, with the payload.
  bool carried_by_leader() const { return !brought_to_.empty(); }
  /// The leader's own log counts without an ack: that it says what is committed tells of it.
  void count_own_log(const Seen& seen);
  /// Whose acks count; nobody if that is not known.
  std::set<Uid> known_voters() const;
  /// The voters whose ack for the request has not been seen.
  std::set<Uid> missing_acks() const;
  std::size_t count_that_ack() const;
  std::size_t acks_that_count() const;

  const Names& names_;
  const FollowRequest request_;
  const Duration patience_;
  const Picks picks_;

  GroupId group_;
  SessionId session_;
  RequestNumber number_;
  std::vector<Hop> hops_;
  std::deque<Published> remembered_;
  /// Requests that `picks_` refused. It judges each again when the batch reveals the command.
  std::map<std::tuple<GroupId, SessionId, RequestNumber>, Seen> unpicked_;
  /// A forwarded request's batch comes from another node, so it can arrive before the call or after the response.
  std::map<std::tuple<GroupId, SessionId, RequestNumber>, Bytes> early_commands_;
  std::map<std::tuple<Uid, ClientId, std::uint64_t>, Seen> early_answers_;
  std::map<Key, Ordered> orders_;  ///< of any batch, for orders that arrive before their batch
  std::deque<Key> orders_in_order_;
  std::set<wire::BatchRef> batches_;    ///< with this request
  std::set<wire::BatchRef> published_;  ///< of them, those that were seen by themselves
  std::set<Uid> brought_to_;            ///< members that the leader sent the slot to
  std::set<std::tuple<Uid, ClientId, std::uint64_t>> calls_;
  std::optional<Slot> slot_;
  wire::Term term_;
  std::map<Uid, bool> acked_;              ///< reached the slot; whether that counts
  std::map<GroupId, std::set<Uid>> ring_;  ///< voters, where a token or a configuration told them
  std::set<Uid> voters_;                   ///< The voters when the request was ordered.
  struct LastAck {
    WallTime at;
    std::uint64_t number = 0;
    Actor to;
    wire::Term term;
    Slot durable;
  };
  std::map<std::pair<GroupId, Uid>, LastAck> acks_;  ///< of whoever acks at all
  WallTime first_at_;
  WallTime last_at_;
  WallTime hop_at_;
  bool tapped_ = false;  ///< something of the client lane was seen
  bool answered_ = false;
  bool committed_ = false;
  bool announced_ = false;
  bool done_ = false;
};

}  // namespace gavel::sniffer
