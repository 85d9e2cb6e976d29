// Reconstructs the log of each replica of one group. Published entries show which indexes each term covers, and which
// term precedes it. An ack shows which leader's log a replica has. Two logs that share an entry also share all earlier
// ones, so these two facts determine the term of each entry.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

class ReplicaLogs {
 public:
  struct Replica {
    wire::Role role = wire::Role::follower;
    bool has_leader = false;
    Slot last;
    Slot stored;  ///< It exceeds `last` while new entries replace acknowledged ones.
    Slot commit;
    wire::Term source;  ///< The replica has the log of this term's leader, up to `matched`.
    Slot matched;
    WallTime explained_at;  ///< Of its latest ack that depends on no unknown leader.
  };
  struct Entry {
    wire::Term term = {};   ///< Zero if it is unknown.
    bool was_seen = false;  ///< Otherwise only a heartbeat shows that it exists.
  };
  /// A replica has dropped uncommitted entries, and taken those of a newer leader.
  struct Replacement {
    WallTime at;
    Uid node;
    Slots indexes;
    wire::Term before;
    wire::Term after;
  };

  void take(const Seen& seen);
  void forget(Uid node) { replicas_.erase(node); }

  const std::map<Uid, Replica>& replicas() const { return replicas_; }
  /// The highest index that any replica knows to be committed.
  Slot commit() const;
  /// These two require an index that the replica has. An entry counts as committed only if the messages prove it.
  Entry entry(const Replica& replica, Slot index) const;
  bool is_committed(const Replica& replica, Slot index) const;
  /// The replica's first entry at whose index the group has provably committed another one, or 0.
  Slot first_conflict(const Replica& replica) const;
  /// The last few, oldest first.
  const std::deque<Replacement>& replacements() const { return replacements_; }

 private:
  /// The entries of one term, as far as they are known.
  struct Run {
    Slots indexes;
    std::optional<wire::Term> previous = {};  ///< Set once the term's first entry is known.
    std::vector<Slots> seen = {};
  };

  Run& extend(const wire::Term& term, Slot index);
  void on_entry(const wire::Term& term, Slot index, std::optional<wire::Term> previous);
  void on_ack(const Seen& seen, Replica& replica, const wire::Ack& ack, bool leads);
  void note_replacement(const Seen& seen, const Replica& before, const Replica& after);

  std::map<wire::Term, Run> runs_;
  std::map<Uid, Replica> replicas_;
  std::deque<Replacement> replacements_;
};

}  // namespace gavel::sniffer
