// What a node does for the groups that it leads. As the directory's leader (the idle node manager) it says who lives
// and who is to be a voter; as any group's it sees to the members, proposes what is due, and tells the directory who
// leads and that the group has ended. Each is said again until the state shows it.
#pragma once

#include <map>

#include "node/host/faults.hpp"
#include "node/host/mesh.hpp"
#include "node/host/placement.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {

/// An identity for a cluster that has none.
ClusterId drawn_cluster(const NodeSetup& setup);

class LeaderTasks {
 public:
  LeaderTasks(const NodeSetup& setup, Replicas& replicas, const Mesh& mesh, const Faults& faults, Proposals& proposals)
      : setup_(setup), replicas_(replicas), mesh_(mesh), faults_(faults), proposals_(proposals) {}

  void run(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// When run is due at the latest.
  TimePoint next_deadline(Now now, Duration interval) const;

 private:
  void identify_cluster(Now now, const DirectoryService& directory, NodeEffects& effects);
  void call_the_roll(Now now, const DirectoryService& directory, NodeEffects& effects);
  directory::Life life_of(Now now, const directory::NodeRecord& node) const;
  void set_goal(Now now, GroupId group, wire::Config goal, NodeEffects& effects);
  void see_to(Now now, const std::optional<ListedGroup>& listed, const Hosted& hosted, NodeEffects& effects);
  void propose_deadline(Now now, const Hosted& hosted, NodeEffects& effects);
  void report(Now now, const ListedGroup& listed, const Hosted& hosted, NodeEffects& effects);

  /// A node that was not heard for so many suspicion times is marked as down.
  static constexpr int kDownAfter = 3;

  const NodeSetup& setup_;
  Replicas& replicas_;
  const Mesh& mesh_;
  const Faults& faults_;
  Proposals& proposals_;
  /// The directory, with all that was committed before applied; and without standing still.
  TimePoint leading_since_ = kNever;
  TimePoint ran_at_ = kLongAgo;
  mutable std::map<Uid, TimePoint> kept_until_;  ///< For NodeSetup::keep_isolated.
};

}  // namespace gavel::host
