// Runs the outboxes (node/outbox) of the groups that this node leads. Their payment requests become effects, and their
// commands become proposals, through this node's own replica or else through another node.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "node/host/job_forwarding.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/proposals.hpp"
#include "node/outbox/outbox.hpp"

namespace gavel {
class DirectoryService;
}

namespace gavel::host {

class Outboxes {
 public:
  /// Returns the job sources of a machine that has its state. Most services have none.
  using SourcesOf = outbox::Sources (*)(const ServiceMachine& machine);

  Outboxes(const NodeSetup& setup, const Replicas& replicas, Proposals& proposals, JobForwarding& forwarding,
           SourcesOf sources_of)
      : setup_(setup), replicas_(replicas), proposals_(proposals), forwarding_(forwarding), sources_of_(sources_of) {}

  /// Called in each upkeep.
  void run(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// The group's state or its leader changed.
  void on_changed(Now now, GroupId group, NodeEffects& effects);
  void on_answer(Now now, const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects);
  void on_forwarded_reply(Now now, const wire::ForwardedJobReply& reply, NodeEffects& effects);
  void on_payment(Now now, const payment::Outcome& outcome, NodeEffects& effects);

  /// Adds an alarm for each kind of payment that waits because this node has no payment service.
  void add_alarms(std::vector<wire::Alarm>& alarms) const;
  /// What a pending payment is for, such as "invoice winter-0001". Empty if no job of this node has the key.
  std::string subject_of_payment(const std::string& key) const;

 private:
  struct Led {
    std::uint64_t life = 0;  ///< Of the replica whose machine the sources read.
    std::vector<outbox::Outbox> outboxes;
  };

  void run(Now now, const Hosted& hosted, NodeEffects& effects);
  void on_reply(Now now, std::uint64_t ticket, BytesView reply, NodeEffects& effects);
  /// Forwards a command to a group without a replica on this node, or opens a built-in group that does not exist.
  void send_elsewhere(Now now, const DirectoryService& directory, outbox::Turn::Proposal proposal,
                      NodeEffects& effects);
  /// Returns null unless this node still leads the group with the same replica.
  const Hosted* leader_of(GroupId group, const Led& led) const;
  /// Calls `step` with a turn, unless the leadership is lost, and proposes the commands that it leaves in the turn.
  void take_turn(Now now, GroupId group, const Led& led, NodeEffects& effects,
                 const std::function<void(outbox::Turn&)>& step);
  /// The leader's own replica if it runs `service`, or else this node's replica of that built-in group. May be null.
  const Hosted* replica_of(ServiceKind service, const Hosted& leader, const DirectoryService& directory) const;

  const NodeSetup& setup_;
  const Replicas& replicas_;
  Proposals& proposals_;
  JobForwarding& forwarding_;
  SourcesOf sources_of_;
  std::map<GroupId, Led> led_;
  std::optional<payment::Provider> provider_;
  std::uint64_t last_ticket_ = 0;
};

}  // namespace gavel::host
