// Applies spread() to all groups of a cluster in which at least one node has a failure domain. A node without a label
// counts as a domain of its own.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "node/directory/directory_staff.hpp"
#include "node/directory/spread.hpp"

namespace gavel {

/// How many groups of one kind a node hosts, and how many it may host.
struct NodeLoad {
  std::uint32_t used = 0;
  std::uint32_t capacity = 0;
};

/// A plan for either the auctions or the sales. It tracks the load that its own changes cause.
class DomainPlan {
 public:
  /// `loads` has an entry for each node of the state. `gone` counts as a node that was removed.
  DomainPlan(const DirectoryState& state, const std::map<Uid, NodeLoad>& loads, Uid gone);

  /// Returns the members of a new group. The result is empty if no node has capacity.
  std::vector<Uid> new_group(std::uint32_t chosen) const;
  /// Returns the groups whose members should change. If capacity is short, groups with a lost member get it first, and
  /// then groups with a draining member.
  Seats changes(const Seats& present);

 private:
  struct Host {
    Candidate candidate;
    NodeLoad load;
  };

  std::vector<Candidate> candidates_for(const std::vector<Uid>& members) const;
  Candidate::Condition worst_of(const std::vector<Uid>& members) const;
  void move_load(const std::vector<Uid>& from, const std::vector<Uid>& to);
  void sort_hosts();

  const directory::Placement& placement_;
  std::vector<Host> hosts_;  ///< The least loaded first, and among equals the highest uid.
};

/// Returns the voters that the metadata group should have: as many as the domains allow, up to kMaxVoters.
std::vector<Uid> spread_voters(const DirectoryState& state);

}  // namespace gavel
