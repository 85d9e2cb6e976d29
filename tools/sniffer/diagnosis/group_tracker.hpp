// Follows one group through its heartbeats, orders and acks.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <utility>

#include "tools/sniffer/diagnosis/ack_delays.hpp"
#include "tools/sniffer/diagnosis/cluster_state.hpp"
#include "tools/sniffer/diagnosis/message_loss.hpp"
#include "tools/sniffer/diagnosis/replica_logs.hpp"
#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"
#include "tools/sniffer/watch/pace.hpp"

namespace gavel::sniffer {

/// Whether the first node receives from the second. A pair is absent if that is not known.
using Links = std::map<std::pair<Uid, Uid>, bool>;

class GroupTracker {
 public:
  /// `names` outlives this.
  GroupTracker(const Names& names, GroupId id) : names_(names), id_(id) {}

  /// `timely`: the message's arrival time is close to the time when it was sent.
  void take(const Seen& seen, bool timely);
  /// The sniffer has lost or delayed messages since then.
  void distrust(WallTime since);
  /// Forgets the replicas that running nodes have dropped. Returns false if the group has ended.
  bool prune(const std::set<Uid>& silent, WallTime now);

  void add_links(Links& links, const std::set<Uid>& silent, WallTime now) const;
  GroupState state(const std::set<Uid>& silent, WallTime now, bool timely) const;
  /// Adds what each voter has received and lacked since the last call.
  void collect_receptions(Receptions& receptions);
  const ReplicaLogs& logs() const { return logs_; }
  Slot commit() const { return commit_; }
  bool has_backlog() const { return last_ > commit_; }

 private:
  struct Replica {
    wire::Beat beat;
    WallTime beat_at;
    Duration beat_gap{};
    BeatPace pace;
    Slot durable;
    bool sends_acks = false;  ///< A Raft leader reports its durable index only in heartbeats.
    bool catching_up = true;
    Slot due;  ///< The end of the group's log at this replica's previous heartbeat.
    // Its latest repair requests. Repeating one is no evidence of another loss.
    Slot fetched;
    std::map<Uid, BatchNumber> missed;
    Reception reception;

    bool is_fresh(WallTime now) const;
    bool hears(Uid peer) const;
    bool beats_steadily(WallTime now) const;
  };

  void on_beat(const Seen& seen, const wire::Beat& beat);
  void count_heartbeat_gaps(const Seen& seen, const wire::Beat& beat);
  void on_repair_request(const Seen& seen);
  void on_ack(const Seen& seen, const wire::Ack& ack);
  void on_entry(const wire::Entry& entry, Slot index, WallTime at, bool timely);
  void on_term(const wire::Term& term, WallTime at);
  bool is_voter(Uid node) const;
  bool is_quiet(Uid node) const;
  std::optional<bool> receives(Uid receiver, Uid sender) const;
  Quorum quorum(const std::set<Uid>& silent, WallTime now) const;
  void add_delays(std::map<Uid, ReplicaState>& states, WallTime now) const;

  const Names& names_;
  const GroupId id_;
  std::map<Uid, Replica> replicas_;
  std::vector<Uid> voters_;
  std::vector<Uid> listed_voters_;  ///< The metadata group's version, which can be ten seconds old.
  bool voters_from_log_ = false;
  wire::Term term_;
  wire::Term transferred_;  ///< The term that the latest leadership transfer asked for.
  Slot last_;
  Slot ordered_;
  Slot commit_;
  std::uint64_t new_entries_ = 0;
  WallTime led_at_;
  std::deque<WallTime> elections_;
  AckDelays delays_;
  ReplicaLogs logs_;
};

}  // namespace gavel::sniffer
