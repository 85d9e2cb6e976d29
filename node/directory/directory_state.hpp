// The state of the directory: nodes, items and auctions, each sorted by its id, and the numbers that are given out
// next. Plain records; what may be done with them is for the service to say (directory_service.hpp).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/wire/services/directory.hpp"
#include "node/services/records.hpp"

namespace gavel {

/// A restore or a recovery skips this many group numbers, so that it reuses none that was lost.
inline constexpr std::uint64_t kGroupsSkipped = std::uint64_t{1} << 20U;

/// Groups numbered above `groups` begin with that feature level.
struct LevelRise {
  Level level = kFirstLevel;
  std::uint64_t groups = 0;
  bool operator==(const LevelRise&) const = default;
  GAVEL_FIELDS(level, groups);
};

struct DirectoryState {
  std::map<Uid, directory::NodeRecord> nodes;
  std::map<std::string, directory::Item> items;
  std::map<std::string, directory::Auction> auctions;
  std::map<std::string, directory::StandingGroup> standing;
  std::map<std::string, directory::Sale> sales;
  /// Nodes that ever joined, lots that were named here, and groups that were given out, the directory's own included.
  std::uint64_t joined = 0;
  std::uint64_t lots = 0;
  std::uint64_t groups = kDirectoryGroup.value;
  /// How the directory's feature level rose, ascending. A group begins with what was reached when it was given out, so
  /// that all who found it, whenever they do, begin from the same.
  std::vector<LevelRise> rises;
  ClusterId cluster;
  /// Voters that the directory has had use for: the most nodes that were fit at a time, of those that are listed.
  /// Whoever is lost holds a seat only where there is nobody else for it. 0 before feature level 2, when the lost kept
  /// theirs.
  std::uint32_t seats = 0;
  directory::HouseRules rules;
  directory::Placement placement;
  WallTime last_backup;  ///< When the last complete backup finished, or 0 if there has been none.
  files::Setting file_store;
  directory::HouseProfile profile;
  directory::Deployment deployment;
  /// A restored sale keeps the record of its former group until it is stored again, so that those files stay protected.
  std::map<GroupId, directory::StoredArchive> archives;
  Duration archive_after{};      ///< See directory::SetArchiving.
  std::set<std::string> drafts;  ///< The IDs of the sales that only staff see.
  Bytes setup_token;             ///< The hash of the token for the first admin account. Empty in an upgraded cluster.

  // Kept in step with `auctions`, so that nobody scans those that ended long ago: the ids of the running ones, and the
  // id of each group's.
  std::set<std::string> running;
  std::map<GroupId, std::string> by_group;
  std::map<GroupId, std::string> sale_by_group;  ///< in step with `sales`
  /// Those that have ended, the first one first.
  std::set<std::pair<WallTime, std::string>> ended;

  /// Feature level with which a group is founded.
  Level level_of_new(GroupId group) const;

  /// To be called when what the nodes can do has changed.
  void count_seats();

  /// Records a node's failure domain. An empty one removes the label.
  void set_domain(Uid node, const std::string& domain);
  /// Records a sale's own number of replicas. 0 removes it.
  void set_replicas(const std::string& sale, std::uint32_t replicas);

  /// A new auction, running.
  void open(const directory::Auction& auction);
  /// It runs no longer; its seats are free.
  void close(directory::Auction& auction, const auction::Outcome& outcome);

  /// Adds a sale. See directory::kMaxSalesKnown for what older feature levels do if there is no room.
  void add(const directory::Sale& sale, Level level = kLevel);

  /// Whether it is one of the last kRecentlyEnded that ended.
  bool is_recent(const directory::Auction& auction) const;
  // Where there is room for no more: each is false if there is none of the kind.
  /// Forgets the item that was sold first, and its auctions.
  bool forget_first_sold();
  /// Forgets the auction that ended first, with its item if that was sold.
  bool forget_first_ended();

  void append_to(Bytes& snapshot) const;
  /// Error: malformed, or over the limits.
  static Result<DirectoryState> read_from(RecordReader& reader);

 private:
  void forget(const directory::Auction& auction);
};

/// Who should be a voter of the directory's group, ascending by uid: seven nodes at most; those that may be relied upon
/// (neither lost nor draining) before others, then those that joined earlier. Of the others only as many as it takes to
/// survive as many failures as `seats` would. Where nodes have failure domains, spread_voters() decides instead.
std::vector<Uid> voters_wanted(const DirectoryState& state);

/// Running auctions that the node is a member of.
std::uint32_t auctions_served_by(const DirectoryState& state, Uid uid);

/// Null if there is no such group.
const directory::Auction* auction_of(const DirectoryState& state, GroupId group);

/// Null if there is no such group.
const directory::StandingGroup* standing_of(const DirectoryState& state, GroupId group);

/// Null if there is no such group.
const directory::Sale* sale_of(const DirectoryState& state, GroupId group);

/// The auction of that id; an item's id means its latest auction, "lot-7.1" its first. Null if there is none.
const directory::Auction* find_auction(const DirectoryState& state, const std::string& id);

/// The id of an item's n-th auction, n >= 1: the item's own id, then "lot-7.2", "lot-7.3", …
std::string auction_id(const std::string& item, std::uint32_t run);

/// Where clients reach the members of an auction, in their order; empty for one that has left.
std::vector<std::string> client_endpoints(const DirectoryState& state, const directory::Auction& auction);

}  // namespace gavel
