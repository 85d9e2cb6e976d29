// A cluster founded from a backup: the directory and the auctions that it says are running, each with this node as its
// only voter, far above the slot of its snapshot: slots that the former life went on to, and the sessions and places
// that they name, are not given a second time. Nodes that join fill them up. The new cluster has an identity of its
// own, so that former nodes stay out until they leave theirs (restart_check.hpp).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/order/replica.hpp"
#include "common/wire/archive.hpp"
#include "node/host/catalogue.hpp"

namespace gavel::host {

/// From this feature level on, a sale records that it was restored.
inline constexpr Level kMarksRestores = 3;

struct RestoredGroup {
  GroupId group;
  order::Recovered recovered;  ///< a promise and a snapshot
  Slot filed;                  ///< of the backup
};

struct RestoredCluster {
  std::vector<RestoredGroup> groups;  ///< the directory's last: without it, the others are leftovers
  std::vector<std::string> notes;     ///< for the operator
  ClusterId cluster;                  ///< 0: the backup is of a release that knew none; the directory's leader draws it
};

/// A single group's state, as an encoded SnapshotRecord, to be founded on by this node as the only voter of a new
/// group.
struct HandedOverGroup {
  Bytes terms;  ///< with which it was founded (ServiceMachine::terms)
  std::string title;
  RestoredGroup group;      ///< its number is yet to be given
  std::vector<Uid> voters;  ///< when the backup was made
  WallTime archived = {};   ///< Set if the state is that of an archived sale.
};
/// Error: it cannot be read, or is another service's; in words, to be put after what it is.
/// `identity`: a random number that names this restore. Pass none while the cluster is below kMarksRestores.
/// With Feature::stored_archives, an archived sale accepts commands again.
Result<HandedOverGroup> restored_group(const Catalogue& services, ServiceKind kind, BytesView state, Uid self,
                                       WallTime now, std::optional<std::uint64_t> identity = {},
                                       Level cluster_level = kMarksRestores);

/// `cluster`: the identity of what is founded. Error: the archive is damaged, or holds no directory; in words, to be
/// put after the file's name.
Result<RestoredCluster> restored_cluster(const Catalogue& services, const wire::Archive& archive, Uid self,
                                         ClusterId cluster, WallTime now, Level node_level = kLevel);

}  // namespace gavel::host
