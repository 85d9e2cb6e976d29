// The node's data directory: who it is, its log, and what it gave up. It decides when a node may go on under its uid
// and when it must not, because it may have forgotten what it promised (PROTOCOL.md §8).
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/hosting/life_record.hpp"
#include "common/store/identity.hpp"
#include "common/store/log_store.hpp"

namespace gavel::node {

struct Settings;

/// Within the data directory: written when the node serves, so that there was a log from then on.
inline constexpr const char* kCardFile = "/node.json";

struct DataDirectory {
  store::NodeIdentity identity;
  std::unique_ptr<store::LogStore> store;  ///< recovered
  store::Image kept;                       ///< what it held
  std::vector<Uid> retired;                ///< uids that this directory's node had before
  ClusterId cluster;                       ///< that this node belongs to; 0: it has not learned of any
  hosting::LifeRecord life;                ///< what the node knows of the lives before
  std::vector<std::string> notes;          ///< for the operator

  /// Opens and locks it. `leaves_cluster`: what it holds is of a cluster that this node leaves, as it is if that is the
  /// one of --leave-cluster: an archive is made of it, and the node is a new one from then on. Errors say what is
  /// wrong, in which file, and what the operator can do.
  /// `after_disk_error`: the node restarts by itself, so a missing directory or an unreadable log is an error, and no
  /// reason to continue as a new node.
  static Result<DataDirectory> open(const Settings& settings, WallTime now = {}, bool leaves_cluster = false,
                                    bool after_disk_error = false);

  /// Keeps it for the next start: without it, another cluster of the same name could not be told apart until this one
  /// has a leader again.
  Result<void> keep_cluster(ClusterId id) const;

  /// This life takes part from now on. Durable on return, before the node says anything to its groups.
  Result<void> keep_life();
  /// The data are an old copy: they are not run again under this uid.
  Result<void> keep_verdict(const std::string& why);

  /// Tells tools on this machine of this node's present life: node.json. The node serves from here on.
  Result<void> publish(const std::string& json) const;
  /// Where that stands, of this life or the one before.
  std::string card_file() const;

  /// Up to where each group is committed, for who reads the data of this node while it is stopped.
  Result<void> keep_committed(std::map<GroupId, Slot> upto) const;
  /// This start came to nothing. What it made of a directory that was no node's before goes again, so that the
  /// directory is bound to no cluster and no priority.
  void take_back();

  std::string path;
  bool is_new = false;           ///< nobody was here before this start
  bool log_was_corrupt = false;  ///< This start has set a corrupt log aside.
};

}  // namespace gavel::node
