// Copies one group's state, and its database if it has one, from one running node.
#pragma once

#include <memory>
#include <string>

#include "client/cli/backup/live_replicas.hpp"
#include "common/order/state_file.hpp"
#include "common/wire/archive.hpp"

namespace gavel::cli {

struct GroupCopy {
  wire::ArchivedGroup state;
  /// A verified copy in the scratch directory. Null if the group has no database.
  std::shared_ptr<const order::StateCopy> database = {};
};

struct CopyRequest {
  GroupId group;
  std::string title;
  /// A directory with room for the group's database. It must outlive the copy.
  std::string scratch = {};
  bool leaves_room = false;  ///< See disk_room.hpp.
};

/// A failure of this machine, such as a full disk. Trying another replica does not help.
struct LocalFailure {
  std::string message;
};

/// The state after the node has applied the log index `at_least`. Throws Failure or LocalFailure.
GroupCopy copy_committed(const Settings& settings, const NodeAnswer& node, const CopyRequest& request, Slot at_least);
/// The state after the node's whole log, including the entries that it has not applied because it cannot tell whether
/// they were committed. Throws Failure or LocalFailure.
/// A node reuses an export for a second. To reject an outdated one, pass a log index that the node has applied.
GroupCopy copy_whole_log(const Settings& settings, const NodeAnswer& node, const CopyRequest& request,
                         Slot at_least = {});

}  // namespace gavel::cli
