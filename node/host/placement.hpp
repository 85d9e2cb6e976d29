// Which groups live here. The directory says whose node serves a group (listed_group.hpp), and this node follows: a
// founder runs a durable replica, founded on the directory's word alone, so that all founders start from the same; who
// is called in later starts blank, and waits for the group's leader. A durable replica stays until its group has ended
// and is retired (a standing service's for ever), even without a seat: what it promised and acknowledged is not
// forgotten while the group lives. A node whose clients ask for a group that lives elsewhere observes it for as long as
// they do; what has files of its own, as a database has, is too large for that, and stays where it is.
#pragma once

#include <functional>
#include <map>

#include "node/host/listed_group.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

struct NodeSetup;

class Placement {
 public:
  Placement(const NodeSetup& setup, Replicas& replicas, Counters& counters)
      : setup_(setup), replicas_(replicas), counters_(counters) {}

  /// Null before this node has a directory replica.
  const DirectoryService* directory() const;
  /// All that this node ever knew of the directory is applied again since its start. Until then it sees times that have
  /// passed, with auctions that are over: it must found nothing by them, and do nothing about them.
  bool current();
  /// The directory gave that group out, and knows it no more: what it ran goes on in another one, from a backup.
  bool given_up(GroupId group) const;
  /// This node holds the directory's state and hears its leader.
  bool settled(TimePoint at) const;
  /// Settled and current, and it has applied all of the directory that it has heard of.
  bool caught_up(TimePoint at);
  /// Whether the nodes put archived sales into the file store, and read them from there.
  bool keeps_archives() const;
  /// Whether the group is a stored sale without a working replica here. Its reads then do not wait for the replicas.
  bool reads_from_archive(TimePoint at, GroupId group) const;

  enum class Reach { here, elsewhere, unknown, not_yet };
  /// Makes the group reachable for a client of this node, by observing it if it lives elsewhere. `elsewhere`: it is not
  /// to be observed, and those who serve it are to be asked.
  Reach reach(Now now, GroupId group, NodeEffects& effects);

  /// The directory's state changed, or time passed: starts what is to live here. Returns the groups whose replicas
  /// went; what was submitted to those is never answered.
  std::vector<GroupId> run(Now now, const std::function<bool(GroupId)>& in_use, NodeEffects& effects);
  /// Starts a durable replica of a group that belongs to this node: founds it, or waits for its state.
  void take_seat(Now now, const ListedGroup& listed, NodeEffects& effects);
  /// Call it after the metadata has changed. Returns false if idle groups need no upkeep for that.
  bool concerns_all_groups();

 private:
  void observe(Now now, const ListedGroup& listed, NodeEffects& effects);
  bool is_retired(Now now, const ListedGroup& listed) const;
  bool awaits_store(const ListedGroup& listed, const Hosted& hosted) const;
  bool may_go(Now now, const ListedGroup& listed, const Hosted& hosted);
  bool is_deserted(Now now, const ListedGroup& listed, const Hosted& hosted) const;
  std::vector<GroupId> groups_to_check(const DirectoryService& directory);
  void start_what_is_new(Now now, const DirectoryService& directory, std::vector<GroupId>& gone, NodeEffects& effects);
  void stop_what_is_old(Now now, const DirectoryService& directory, const std::function<bool(GroupId)>& in_use,
                        std::vector<GroupId>& gone, NodeEffects& effects);
  void retire(Now now, const ListedGroup& listed, NodeEffects& effects);
  void set_aside(Now now, GroupId group, NodeEffects& effects);
  void archive(Now now, const Hosted& hosted, const std::string& name, NodeEffects& effects);

  const NodeSetup& setup_;
  Replicas& replicas_;
  Counters& counters_;
  bool current_ = false;
  std::optional<std::uint64_t> general_changes_;  ///< Of the metadata, at the last call of concerns_all_groups().
  std::optional<std::uint64_t> last_checked_;     ///< The groups up to this number have their replicas here.
  std::map<GroupId, TimePoint> deserted_;         ///< since when nobody serves what this node has of an ended group
};

}  // namespace gavel::host
