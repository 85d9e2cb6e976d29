// This node's own record in the directory: it sees to it that the directory lists it in its present life, with what it
// can do, and tells when the cluster does not want it (any more). Each is said again until the state shows it.
#pragma once

#include "node/directory/directory_service.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {

struct NodeSetup;

class Registration {
 public:
  Registration(const NodeSetup& setup, Replicas& replicas, Proposals& proposals)
      : setup_(setup), replicas_(replicas), proposals_(proposals) {}

  void run(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// The directory shows this node in its present life.
  bool registered(const DirectoryService& directory) const;
  /// It did, and does no more: the operator took the node out of the cluster while it was away.
  bool removed(const DirectoryService& directory) const;
  /// The directory shows a later life of this node.
  bool outdated(const DirectoryService& directory) const;
  /// The operator drains it.
  bool draining(const DirectoryService& directory) const;
  /// The metadata group was recovered, and may have lost this node's record. That is no removal.
  void begin_again() { was_registered_ = false; }

 private:
  const directory::NodeRecord* own_record(const DirectoryService& directory) const;
  void register_with(Now now, std::uint32_t slots, NodeEffects& effects);
  /// The node's label, or nothing while the metadata group's feature level is too low to record it.
  std::string_view domain_to_register() const;
  void update_domain(Now now, const DirectoryService& directory, NodeEffects& effects);
  void give_up_seats(Now now, const DirectoryService& directory, NodeEffects& effects);
  void retire_former_selves(Now now, const DirectoryService& directory, NodeEffects& effects);
  void set_rank(Now now, const DirectoryService& directory, NodeEffects& effects);

  const NodeSetup& setup_;
  Replicas& replicas_;
  Proposals& proposals_;
  bool was_registered_ = false;
  std::uint32_t rank_ = 0;
};

}  // namespace gavel::host
