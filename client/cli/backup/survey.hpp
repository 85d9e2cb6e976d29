// Finds the nodes and groups of a cluster, even if its metadata group has no quorum.
#pragma once

#include <string>
#include <vector>

#include "client/remote/node_answers.hpp"
#include "node/survivor/unpacked.hpp"

namespace gavel::cli {

struct KnownGroup {
  GroupId id;
  std::string title;
  std::vector<Uid> assigned = {};  ///< The members that the metadata group wants it to have.
  bool built_in = false;           ///< True for the metadata group too.
};

/// Asks every node for its status. Throws Failure if no node responds.
std::vector<NodeAnswer> survey_nodes(Cluster& cluster);

/// The metadata in the most recent log that a running node has. Throws Failure if there is none.
survivor::UnpackedDirectory newest_metadata(const Settings& settings, const std::vector<NodeAnswer>& nodes);

/// The metadata group, the built-in groups, the running auctions and the sales that are not archived, in that order.
std::vector<KnownGroup> groups_in(const survivor::UnpackedDirectory& metadata);

/// The group that the user means by `typed`. Throws Failure if there is none, or if it has ended.
KnownGroup group_called(const survivor::UnpackedDirectory& metadata, const std::string& typed);

Names names_of(const std::vector<NodeAnswer>& nodes);

}  // namespace gavel::cli
