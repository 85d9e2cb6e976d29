// What a member is to its group at present, with what only such a member knows: that lives and dies with the role. A
// promise of a higher term ends every role but that of a follower.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <variant>
#include <vector>

#include "common/order/alarm.hpp"
#include "common/order/membership.hpp"
#include "common/order/options.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::order {

/// Why an election is held.
enum class Cause : std::uint8_t {
  vacancy,     ///< nobody leads
  hand_over,   ///< a leader asked for it, or takes a higher term itself
  appointment  ///< the same, by the operator's word
};

struct Following {};

/// A candidate's: the election that it holds, for the term that it has promised.
struct Ballot {
  Ballot(Alarms& alarms, wire::Term of, Cause why) : term(of), cause(why), ends(alarms), ask(alarms), fetch(alarms) {}
  void lasts_until(TimePoint at) {
    until = at;
    ends.set(at);
  }

  const wire::Term term;
  const Cause cause;
  std::map<Uid, wire::Vote> votes;
  std::vector<Uid> way;  ///< whose votes came, in their order
  TimePoint until = kNever;
  Alarm ends;  ///< looks whether it is to be given up
  Alarm ask;   ///< the voters whose votes are missing
  bool won = false;
  TimePoint limit = kNever;  ///< The candidate gives up then, even if a quorum could still vote for it.

  // Of a ring (PROTOCOL.md §4).
  bool home = false;  ///< its token is, and the newest log is being restored
  std::vector<Uid> ring;
  bool asked = false;    ///< those who are missing, directly
  std::set<Uid> silent;  ///< voters that do not answer the recovery, or that refuse a vote under Raft
  Uid best;              ///< from whom the newest log comes
  Slot got;
  int tries = 0;
  Alarm fetch;
  std::size_t extra_votes = 0;  ///< only for the mistake duplicate_votes
};

/// A leader's.
struct Reign {
  Reign(const Options& options, TimePoint now, bool by_appointment)
      : since(now),
        majority_at(now),
        hand_over_not_before(now + options.hold_down),
        appointed(by_appointment),
        rounds(options.catch_up_round) {}

  const TimePoint since;
  TimePoint majority_at;            ///< when a majority was last seen to follow
  TimePoint higher_since = kNever;  ///< a higher promise is seen
  TimePoint hand_over_not_before;
  bool appointed;  ///< by the operator's word: it gives way to nobody for a higher rank
  Uid appointee;   ///< the operator wants it, and it has not caught up yet
  TimePoint appointee_until = kNever;
  Rounds rounds;

  /// How long a voter takes to acknowledge an entry, measured once per heartbeat.
  struct AckTime {
    Slot awaited;
    TimePoint since;
    Duration waited{};
    Duration last{};
  };
  std::map<Uid, AckTime> ack_times;

  /// An empty entry that a preferred voter must acknowledge in time before it gets the leadership.
  struct Probe {
    Uid to;
    Slot slot = {};  ///< 0 until the entry is in the log.
    TimePoint until = kNever;
  };
  std::optional<Probe> probe;
  struct ProbeBackoff {
    Duration wait{};
    TimePoint until = kLongAgo;
  };
  std::map<Uid, ProbeBackoff> late_probes;

  struct HandOver {
    HandOver(Alarms& alarms, Uid successor, bool by_appointment, TimePoint limit)
        : to(successor), appoints(by_appointment), until(limit), look(alarms) {}
    const Uid to;
    const bool appoints;  ///< it is the operator's choice
    bool asked = false;   ///< the successor holds the whole log, and was told to start
    TimePoint until;
    Alarm look;
  };
  std::optional<HandOver> hand_over;  ///< under way: the leader orders nothing meanwhile

  // In a rotation (§5).
  Slot wanted;   ///< the next slot of its own, which it has something for that only a leader may order
  Slot awaited;  ///< the slot that nobody fills though its owner could
  TimePoint awaited_since = kLongAgo;
};

using RoleState = std::variant<Following, Ballot, Reign>;

}  // namespace gavel::order
