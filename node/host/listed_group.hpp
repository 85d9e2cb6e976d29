// What the host needs to know of a group: who founds and serves it, and whether it is over. It is read from the
// directory here and nowhere else, so that the host need not know what the group's service is about, nor how many
// auctions, lots or rooms live in it.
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
  Bytes terms;                ///< with which its machine is founded (Catalogue::Entry::founded)
  std::vector<Uid> founders;  ///< its first voters, ascending
  std::vector<Uid> members;   ///< who is to serve it now, ascending
  WallTime begins;            ///< no entry is earlier
  wire::Policy order = wire::Policy::sequencer;
  Level level = kFirstLevel;      ///< with which it is founded
  bool standing = false;          ///< it never ends, and the directory's voters serve it
  bool restored = false;          ///< it goes on from a backup: its founder alone holds the state
  std::optional<WallTime> ended;  ///< when that happened
  bool recent = true;             ///< it has not ended, or is one of the last that did (directory::kRecentlyEnded)
  std::optional<Slot> led_since;  ///< of the view that the directory knows; nothing: it need not know who leads

  /// Founded by that node, from its terms or from a state that it holds.
  bool is_founded_by(Uid uid) const;
  /// That node is to have a durable replica, or may still be asked to vote: a founder that has nothing durable of the
  /// group has promised nothing in it and may found it at any time, replaced or not; and it must, for the group counts
  /// it as a voter until it agreed on its successor.
  bool belongs_to(Uid uid) const;
};

/// Nothing if the directory knows no such group (any more).
std::optional<ListedGroup> listed_group(const DirectoryService& directory, GroupId group);
/// By its title, which it keeps when it goes on in another group.
std::optional<ListedGroup> listed_group(const DirectoryService& directory, const std::string& title);
/// The groups that belong to that node.
std::vector<GroupId> groups_of(const DirectoryService& directory, Uid uid);
/// The directory gave that group out, and knows it no more.
bool is_given_up(const DirectoryService& directory, GroupId group);
/// Something runs that ends at a time.
bool anything_ends(const DirectoryService& directory);
/// Tells the directory who leads a group, and since which view.
directory::Command leadership(const ListedGroup& listed, Uid leader, Slot since);

}  // namespace gavel::host
