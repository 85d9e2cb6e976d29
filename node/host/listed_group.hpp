// The host's view of a group in the directory: its initial voters, its members and whether it has ended. This one view
// covers all services, so the host needs no knowledge of auctions, lots or rooms.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/wire/order_types.hpp"
#include "common/wire/services/kinds.hpp"
#include "node/directory/directory_service.hpp"

namespace gavel::host {

struct ListedGroup {
  GroupId group;
  ServiceKind service{};
  std::string title;
  Bytes terms;                ///< The input for its initial state (Catalogue::Entry::founded).
  std::vector<Uid> founders;  ///< The initial voters, sorted.
  std::vector<Uid> members;   ///< The nodes that should host it now, sorted.
  WallTime begins;            ///< The earliest time that an entry can have.
  wire::Policy order = wire::Policy::sequencer;
  Level level = kFirstLevel;  ///< The feature level at which it is created.
  bool standing = false;      ///< A built-in group. It never ends, and the directory's voters host it.
  bool restored = false;      ///< It resumes from a backup, whose state only its founder has at first.
  std::optional<WallTime> ended;
  bool recent = true;             ///< False for an ended auction beyond the last directory::kRecentlyEnded.
  std::optional<Slot> led_since;  ///< The index of the last reported view. Absent if leaders are not reported.

  /// Whether that node creates the group, from its terms or from a state that it holds.
  bool is_founded_by(Uid uid) const;
  /// Whether that node must keep a durable replica, or may still have to vote. An initial voter without durable state
  /// has never voted, so it can safely create its replica at any time. It must do so even after the directory has
  /// replaced it, because the group counts it as a voter until it commits the replacement.
  bool belongs_to(Uid uid) const;
};

/// Returns nothing if the directory does not list the group.
std::optional<ListedGroup> listed_group(const DirectoryService& directory, GroupId group);
/// Finds a group by its title, which stays the same when its state moves to a new group ID.
std::optional<ListedGroup> listed_group(const DirectoryService& directory, const std::string& title);
/// The groups that belong to that node.
std::vector<GroupId> groups_of(const DirectoryService& directory, Uid uid);
/// Whether the directory once assigned this group ID, but no longer lists it.
bool is_given_up(const DirectoryService& directory, GroupId group);
/// Whether there is a running auction, or a sale that is not archived.
bool anything_ends(const DirectoryService& directory);
/// The command that reports a group's leader, and the log index of its view, to the directory.
directory::Command leadership(const ListedGroup& listed, Uid leader, Slot since);

}  // namespace gavel::host
