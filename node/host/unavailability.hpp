// Explains why this node cannot serve a group's requests now: the group has no quorum, or its replica here has failed.
// The result is a message for users. It is empty if there is no such cause, or if it is too early to tell.
#pragma once

#include <string>

#include "node/host/mesh.hpp"
#include "node/host/placement.hpp"

namespace gavel::host {

class Unavailability {
 public:
  Unavailability(const NodeSetup& setup, const Replicas& replicas, const Placement& placement, const Mesh& mesh)
      : setup_(setup), replicas_(replicas), placement_(placement), mesh_(mesh) {}

  /// Costs one lookup while this node has a working replica of the group that knows its leader.
  std::string cause(Now now, GroupId group) const;
  /// Names the slow disks of this node and the group's voters. They delay requests, but are no reason to decline one.
  std::string slow_disks(Now now, GroupId group) const;

 private:
  std::string no_quorum(Now now, GroupId group, const Hosted* hosted) const;
  /// For a node that does not have the group's configuration, and must infer the voters from the metadata.
  std::string no_quorum_by_metadata(Now now, const ListedGroup& listed, const Hosted* hosted) const;
  std::string no_quorum_among(Now now, GroupId group, const std::vector<Uid>& voters) const;
  bool founders_still_vote(Now now, const ListedGroup& listed, const Hosted& hosted) const;
  bool is_down(Now now, Uid uid) const;
  /// The transport saw its process exit. A node that is merely silent may be behind a network partition.
  bool has_exited(Uid uid) const;
  /// "sale winter", "auction lot-7", "group lobby".
  std::string label_of(GroupId group) const;

  const NodeSetup& setup_;
  const Replicas& replicas_;
  const Placement& placement_;
  const Mesh& mesh_;
};

/// "sale winter has no quorum: 2 of 4 replicas are up; start n3 or n4". `down` is at least half of the voters.
std::string no_quorum_message(TimePoint now, const std::string& group, std::size_t voters, const std::vector<Uid>& down,
                              const DirectoryService* directory, const Mesh& mesh);
inline constexpr const char* kMetadataGroupLabel = "the cluster's metadata group";

}  // namespace gavel::host
