// Carries an outbox command to a group of which the leader's node has no replica. A node that has a replica
// proposes the command and returns the reply. Either frame may be lost, because the outbox repeats each command until
// it has the reply.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "common/wire/passed_messages.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {

class JobForwarding {
 public:
  JobForwarding(const NodeSetup& setup, const Replicas& replicas, Proposals& proposals, Counters& counters)
      : setup_(setup), replicas_(replicas), proposals_(proposals), counters_(counters) {}

  /// Sends the command to one of `members`. After kPatience, a repetition goes to the next member.
  void forward(TimePoint now, wire::ForwardedJob job, const std::vector<Uid>& members, NodeEffects& effects);
  /// Whether the reply is for a command that this process forwarded.
  bool accept(const wire::ForwardedJobReply& reply);

  /// Proposes another node's command.
  void on_job(Now now, const wire::Member& from, wire::ForwardedJob job);
  void on_answer(const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects);

  /// Forgets the commands that nobody has repeated lately.
  void run(TimePoint now);

 private:
  static constexpr Duration kPatience = 500ms;
  static constexpr Duration kForget = 10s;
  /// The most commands in flight in each direction. The outbox repeats those that find no room.
  static constexpr std::size_t kMost = 1024;

  struct Sent {
    TimePoint at;
    std::size_t member = 0;  ///< An index into the group's members, modulo their number.
  };
  struct Received {
    TimePoint at;
    wire::Member from;
    std::uint64_t ticket = 0;
  };

  wire::Envelope envelope() const { return {setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation}; }

  const NodeSetup& setup_;
  const Replicas& replicas_;
  Proposals& proposals_;
  Counters& counters_;
  std::map<std::uint64_t, Sent> sent_;          ///< By ticket.
  std::map<std::uint64_t, Received> received_;  ///< By the subject of the proposal.
  std::uint64_t last_subject_ = 0;
  std::size_t responsive_member_ = 0;  ///< The member that replied last. New commands go there first.
};

}  // namespace gavel::host
