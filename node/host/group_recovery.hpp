// Recovers a group that has permanently lost its quorum, from this node's replica and without a restart.
//
// The survivor applies its whole log, because any entry may have been acknowledged. It then restarts its replica from
// that state as the group's only voter, far ahead in terms and log indexes (common/wire/recovery.hpp). This needs no
// other group, so it works for the metadata group too.
//
// Every other replica of the former history is fenced when it first receives a message of the new one: its node
// archives it, and restarts it as a non-member that waits for a snapshot. A fenced replica never votes in the former
// group again.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/return_messages.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

/// Whether the replica is fenced: its state belongs to a history that a recovery has replaced.
bool is_fenced(const order::Replica& replica);

class GroupRecovery {
 public:
  GroupRecovery(const NodeSetup& setup, Replicas& replicas) : setup_(setup), replicas_(replicas) {}

  /// Begins the recovery that an operator requests. A repeated request has no further effect.
  wire::Operated begin(Now now, const wire::RecoverGroup& request, NodeEffects& effects);
  /// Finishes the recoveries that have waited for a database to reach the disk.
  void run(Now now, NodeEffects& effects);

  /// Whether the local replica may receive this message. It must not learn a term of the new history while it is still
  /// a member of the former one, or it could win an election there with a higher term.
  bool admits(Now now, GroupId group, Uid from, const wire::OrderMessage& message, NodeEffects& effects);
  /// Fences what a restarting node has kept, before its replicas take part in anything.
  void on_remembered(Now now, Uid from, const wire::Remembered& answer, NodeEffects& effects);

  /// The groups whose replicas were restarted since the last call. Requests that were submitted to them are lost.
  std::vector<GroupId> take_restarted() { return std::exchange(restarted_, {}); }

 private:
  std::string objection(Now now, const wire::RecoverGroup& request) const;
  void finish(Now now, GroupId group, bool lossless, NodeEffects& effects);
  /// `term` and `last` describe the new history as the member `from` has it.
  void fence(Now now, GroupId group, Uid from, const wire::Term& term, Slot last, NodeEffects& effects);

  const NodeSetup& setup_;
  Replicas& replicas_;
  struct Waiting {
    std::uint64_t life = 0;  ///< Hosted::life of the replica that is being recovered.
    bool lossless = false;
  };
  std::map<GroupId, Waiting> waiting_;
  std::vector<GroupId> restarted_;
};

}  // namespace gavel::host
