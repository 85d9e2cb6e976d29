// A group as a stopped node has it on its disk, made into a state that a backup can hold. A log does not say what of
// its end was committed (PROTOCOL.md §3), and nobody is left who could: so everything in it is applied. No acknowledged
// command that the node held is lost by that; what came last may count although nobody was told of it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/order/state_file.hpp"
#include "common/store/log_store.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/replica_log.hpp"

namespace gavel::survivor {

struct HeldGroup {
  wire::ArchivedGroup state;  ///< up to the last slot of the log
  /// What its database has at that slot; null if its state names none.
  std::shared_ptr<const order::StateCopy> database;
  /// Everything up to here was committed, which follows from the log itself, or the node said so when it was stopped.
  Slot committed;
};

/// Its state is a database, which stands in files of its own beside the log.
bool is_database(const store::Recovered& kept);
/// Copies a group's database from the data directory of a stopped node, which stays as it is, to where it may be
/// changed.
Result<void> copy_database(GroupId group, const std::string& from, const std::string& to);

/// Copies of the node's databases, for its log to be applied to.
struct Databases {
  std::string directory;
  std::function<void()> wait;  ///< a moment, while another thread reads one
};

/// Nothing: the node was about to get the group's state and never had it. Error: it cannot be read; in words.
Result<std::optional<HeldGroup>> held_group(GroupId group, const store::Recovered& kept,
                                            const Databases& databases = {});
/// The same for the log of a running node. A database must be at database_path() in `databases.directory`.
Result<HeldGroup> replay(GroupId group, wire::ReplicaLog log, const Databases& databases);

/// A path in `directory` at which the group's state machine finds its database.
std::string database_path(GroupId group, const std::string& directory);
/// Verifies the integrity, the row digests and the log position of a copy of the group's database. The error's code is
/// `io` if this machine is at fault.
Result<void> check_copy(const wire::ArchivedGroup& group, const std::string& path);

}  // namespace gavel::survivor
