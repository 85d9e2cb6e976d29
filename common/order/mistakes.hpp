// Deliberate mistakes, for proving that the checkers of the simulator can fail. `broken(m)` is a constant false in
// every build but the mutants' (GAVEL_MUTANTS, used by tests/sim only), where it asks a switch: production code carries
// none of it.
#pragma once

#include "common/base/injected_bugs.hpp"

namespace gavel::order {

#define GAVEL_MISTAKES(X)                                                                                \
  X(lose_promise, "promises are not written to disk")                                                    \
  X(no_recheck, "the quorum is not checked again after adopting a log in a recovery")                    \
  X(ack_last, "an ack names the last slot, not the match index")                                         \
  X(old_term, "entries of older terms are committed by counting")                                        \
  X(ack_early, "an ack leaves before the entry is durable")                                              \
  X(duplicate_votes, "the same voter's vote counts twice")                                               \
  X(config_before_view, "a configuration changes before an entry of the own term is committed")          \
  X(config_two, "a second configuration change starts before the first is committed")                    \
  X(config_committed, "a configuration counts from its commit, not from the log")                        \
  X(keep_last_ordered, "last_ordered is not rolled back when the tail is cut")                           \
  X(last_ordered_applied, "last_ordered is taken from the applied state, not from the log")              \
  X(swallow_keeps_votes, "a swallowing node keeps the votes of the swallowed token")                     \
  X(stale_fetch, "a recovery fetch is answered and applied although the promise has moved on")           \
  X(no_restore, "the winner leads with its own log")                                                     \
  X(best_slot, "the best log is the one with the greatest last slot, its term ignored")                  \
  X(take_lower, "entries of a term below the promise are accepted")                                      \
  X(ack_any_term, "acks of other terms are counted")                                                     \
  X(count_learners, "learners' acks and votes count")                                                    \
  X(count_unlisted, "acks of replicas that are in no configuration count")                               \
  X(query_chained, "the reply to a query, which only its gateway evaluates, goes into the digest")       \
  X(no_dedup, "a session's repeated request is executed again")                                          \
  X(keep_uid, "a node with a lost disk goes on under its uid")                                           \
  X(snapshot_without_sessions, "session replies are forgotten in a snapshot")                            \
  X(snapshot_without_last_ordered, "a snapshot forgets last_ordered: a batch is ordered twice")          \
  X(any_owner, "a member that does not own the next slot fills it")                                      \
  X(no_previous, "the previous slot and term are not compared")                                          \
  X(promise_early, "the token goes on before the promise is durable")                                    \
  X(match_kept, "the match index is kept across a promise")                                              \
  X(match_restart, "after a restart the match index is the last slot")                                   \
  X(cut_always, "an order message cuts whatever follows it, conflict or not")                            \
  X(half, "half of the voters is taken for a majority")                                                  \
  X(snapshot_without_config, "a snapshot forgets the configuration")                                     \
  X(cut_before_file, "the log is cut before the state machine's file holds as much")                     \
  X(rot_tail, "a damaged last record, synced and acked, is taken for a torn write and cut")              \
  X(stands_outside, "who is outside every connected majority stands for election all the same")          \
  X(entry_term, "the term of the entry instead of the term of the message is compared with the promise") \
  X(votes_kept, "votes of an earlier round are counted")                                                 \
  X(round_only, "a promise for the same round and a lower uid is given")                                 \
  X(clock_back, "entry times are not clamped")                                                           \
  X(order_twice, "a batch that was ordered is ordered again")                                            \
  X(wild_state, "a replica's state machine computes something else")                                     \
  X(former_owner, "a restarted owner fills the slots of its former life")                                \
  X(old_log_elected, "a vote is given to a log that is older than the voter's")                          \
  X(votes_while_led, "a vote is given although a live leader is heard")                                  \
  X(unbounded_queue, "a gateway takes requests without a bound")                                         \
  X(asks_nobody, "a node that starts again takes part at once, on whatever data it has")                 \
  X(heeds_nobody, "a node that starts again takes part whatever the others know of its past")            \
  X(heeds_copies, "the word of a node on an old copy lets another one in")                               \
  X(last_life_only, "only the last life counts: a copy passes once it has started often enough")         \
  X(ends_for_anybody, "a node that serves ends on the word of one who hears no leader")                  \
  X(serves_diverged, "a replica whose digest differs from the majority's keeps serving")                 \
  X(idle_uncompared, "the replicas of an idle group do not compare their digests")                       \
  X(stalls_unnoticed, "a leader that commits nothing counts as serving")                                 \
  X(floods_thin_links, "each repeated request for missing data gets another full response")              \
  X(fixed_limits, "an election has a fixed time, however slow the voters are")                           \
  X(read_without_quorum, "a leader serves a read without a quorum, although it may have been deposed")   \
  X(read_before_applying, "a follower serves a read before it has applied the quorum's last index")      \
  X(read_trusts_leader, "a leader serves a read at its own last index, behind a rotating owner")         \
  X(changes_go_first, "a request waits behind a whole series of membership changes")

// Of timers: tests/property/group_timers.cpp looks for them.
#define GAVEL_TIMER_MISTAKES(X)                                                               \
  X(deadline_early, "the leader proposes a deadline's command before the deadline")           \
  X(deadline_floods, "the leader proposes a deadline's command again while one is in flight") \
  X(deadline_always_pauses, "the leader pauses after each deadline, so dense timers run late")

// tests/unit/common/order/order_versions_test.cpp looks for these.
#define GAVEL_VERSION_MISTAKES(X)                                                       \
  X(applies_newest_rules, "a command is applied under the program's newest version")    \
  X(snapshot_without_version, "a snapshot forgets the service's version")               \
  X(upgrades_within_entry, "the version rises before the rest of its entry is applied") \
  X(applies_unknown_version, "a replica continues after a version that its program lacks")

enum class Mistake {
#define X(name, text) name,
  GAVEL_MISTAKES(X) GAVEL_TIMER_MISTAKES(X) GAVEL_VERSION_MISTAKES(X)
#undef X
      none
};

using gavel::broken;

/// Some assertions are skipped while a bug is injected, so that the simulator's checkers have to find it.
#ifdef GAVEL_MUTANTS
inline bool has_injected_bug() { return active_mistake<Mistake> != Mistake::none; }
#else
constexpr bool has_injected_bug() { return false; }
#endif

}  // namespace gavel::order
