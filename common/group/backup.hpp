// Backup and recovery of a group. A backup comes from Host::backup_within or from a stopped member's directory.
//
// The functions here block on the disk, so never call them on a host's thread: the others would replace that member as
// their leader. They do not support a state machine that has an order::StateFile.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.hpp"
#include "common/order/replica.hpp"

namespace gavel::group {

struct Settings;

/// A group's state at one log index. It shares the immutable pieces of the state machine's snapshot, so any thread may
/// use it, also after the host is destroyed.
struct Backup {
  std::string name;  ///< Settings::name
  GroupId group;
  WallTime made;
  wire::SnapshotRecord snapshot;  ///< Its `slot` is the log index.
};
using BackupThen = std::function<void(Result<Backup> backup)>;

/// Writes a file with a checksum. It appears atomically, and replaces only an earlier backup or an empty file.
Result<void> write_backup(const Backup& backup, const std::string& file);

/// Replays the whole log in `settings.data` on a new state machine, and changes no file. Pass the service's own
/// settings, because its session options decide which commands run.
///
/// The result lacks the commands that had not reached this member's disk. It can include commands that were never
/// acknowledged.
Result<Backup> backup_stopped_member(const Settings& settings, std::unique_ptr<order::StateMachine> machine);

/// Makes the empty directory `settings.data` the only voter of a new group with the backup's state. Start the other
/// members with empty directories. `settings.name` must differ from the backup's name, so that the new group ignores
/// the old members. `machine` is a new state machine, which checks that the state loads. An error changes nothing.
Result<void> restore_backup(const std::string& file, const Settings& settings,
                            std::unique_ptr<order::StateMachine> machine);

/// For hosts: the state that a replica has applied.
Result<Backup> backup_of(order::Replica& replica, std::string name, GroupId group);

}  // namespace gavel::group
