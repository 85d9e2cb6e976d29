// Deliberate mistakes of a cluster, as common/order/mistakes.hpp has them of the ordering core: for proving that the
// checkers of the simulator can fail. `broken(m)` is a constant false in every build but the mutants' (GAVEL_MUTANTS,
// used by tests/sim only), where it asks a switch: production code carries none of it.
#pragma once

#include "common/base/injected_bugs.hpp"

namespace gavel::cluster {

#define GAVEL_CLUSTER_MISTAKES(X)                                                                            \
  X(seats_twice, "a node without a free slot is given a seat")                                               \
  X(staffs_draining, "a draining node is given seats")                                                       \
  X(shrinks_quietly, "a group of any size drops a member that no node can replace")                          \
  X(crowds_a_domain, "one failure domain gets half of a group's replicas")                                   \
  X(never_moves_back, "replicas do not move to a failure domain that has returned")                          \
  X(keeps_forerunner, "a node stays listed as up when a new one has come to its address")                    \
  X(forgets_sold, "a sold item counts as unsold, and is offered again")                                      \
  X(keeps_slots, "an auction that ends gives its slots back to nobody")                                      \
  X(forgets_drain, "a drained node that is started again is back in the pool")                               \
  X(never_lost, "the manager calls nobody lost")                                                             \
  X(wipes_unseated, "a node without a seat wipes its replica while the auction runs")                        \
  X(acts_on_the_past, "a node that starts acts on what its disk knows of the directory, which may be over")  \
  X(late_founder_stays_away, "a founder that was replaced before it founded the group never does")           \
  X(founds_with_members, "a group is founded with the members of the moment, not with its founders")         \
  X(goal_of_former_reign, "a leader of an auction keeps the goal that it had, whatever the directory wants") \
  X(closes_unproposed, "nobody proposes an auction's end")                                                   \
  X(archives_anything, "an archive is made of a replica that has not seen the end")                          \
  X(likes_maxima, "a count is the highest that anybody has seen, not the sum")                               \
  X(names_twice, "a name is given out in a room that has it already")                                        \
  X(lines_renumbered, "a line gets the number of the one before")                                            \
  X(lapses_nobody, "who fell silent stays in the room for ever")                                             \
  X(calls_twice, "the auctioneer calls going once at every call that is proposed")                           \
  X(founds_with_voters, "a standing group is founded with the voters of the moment, not with its founders")  \
  X(standing_without_goal, "who leads a standing group leaves its members as they are")                      \
  X(own_clock, "a node stamps by its machine's clock")                                                       \
  X(outage_counts, "an auction ends when it was told, though nobody could bid")                              \
  X(takes_namesakes, "a node takes whoever calls its cluster by the same name for one of its own")           \
  X(holds_waiting_clients, "a node that is cut off tells only new requests")                                 \
  X(declines_pending_bids, "a node that is cut off tells a waiting bid that nothing was done")               \
  X(expires_pending_bids, "a node that is cut off makes a client send its waiting bid under a new number")   \
  X(charges_under_new_keys, "a charge that is asked for again has another key")                              \
  X(records_unpaid, "a purchase is recorded with the customers before it is paid")                           \
  X(silence_declines, "a payment service that cannot answer now is taken to have declined")                  \
  X(books_failed_refund, "a refund that the payment service refused is booked as refunded")                  \
  X(expires_unrefunded, "a purchase that took too long is over, and nobody asked for a refund")

// Of who may do what: tests/property/access_model.cpp looks for them.
#define GAVEL_ACCESS_MISTAKES(X)                                            \
  X(any_role_will_do, "whoever is logged in may do what needs a role")      \
  X(believes_names, "a bid is ordered under the name that the client sent") \
  X(knows_no_limit, "a bid above the account's limit is ordered")           \
  X(asks_once, "a gateway keeps to what it first heard of a log-in")

// Of the recovery of a lost quorum.
#define GAVEL_RECOVERY_MISTAKES(X)                                                   \
  X(recovers_applied_only, "a recovery drops the entries that were not applied yet") \
  X(fences_nobody, "a former member keeps its replica after a recovery")

// Of draft sales: tests/property/access_drafts.cpp looks for them.
#define GAVEL_DRAFT_MISTAKES(X)                                        \
  X(lists_drafts, "everybody's list of sales has the drafts")          \
  X(answers_for_drafts, "a draft answers anybody who knows its group") \
  X(pushes_draft_events, "a draft's events go to every watcher")

// Of e-mail: tests/sim/mail_test.cpp looks for them.
#define GAVEL_MAIL_MISTAKES(X)                                                      \
  X(mail_leaves_when_taken, "a job leaves the mail queue when an adapter takes it") \
  X(mail_hurries_wins, "a buyer's later wins do not wait for each other")           \
  X(mail_skips_a_notice, "a sale counts the last notice of a batch as queued without sending it")

// Of the pool of idle nodes: tests/sim/pool_test.cpp looks for them.
#define GAVEL_POOL_MISTAKES(X)                                                     \
  X(spares_receive_all, "a spare stays subscribed to the heartbeats of all nodes") \
  X(partners_unwatched, "a pool's nodes do not detect failures for their resting groups")

// Of archived sales: tests/property/archive_model.cpp looks for them.
#define GAVEL_ARCHIVE_MISTAKES(X)                                                    \
  X(retires_unstored, "the replicas of an archived sale retire before it is stored") \
  X(keeps_outdated_card, "a sale that was restored keeps the card of its former archive")

enum class Mistake {
#define X(name, text) name,
  GAVEL_CLUSTER_MISTAKES(X) GAVEL_ACCESS_MISTAKES(X) GAVEL_RECOVERY_MISTAKES(X) GAVEL_DRAFT_MISTAKES(X)
      GAVEL_MAIL_MISTAKES(X) GAVEL_ARCHIVE_MISTAKES(X) GAVEL_POOL_MISTAKES(X)
#undef X
          none
};

using gavel::broken;

}  // namespace gavel::cluster
