#include "common/group/backup.hpp"

#include <filesystem>
#include <utility>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/group/host.hpp"
#include "common/group/replica_options.hpp"
#include "common/group/restored_directory.hpp"
#include "common/hosting/records.hpp"
#include "common/hosting/restore.hpp"
#include "common/order/applier.hpp"
#include "common/order/transfer.hpp"
#include "common/store/file.hpp"
#include "common/store/stopped_node.hpp"
#include "common/store/temporary_directory.hpp"
#include "common/wire/archive_records.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::group {
namespace {

constexpr const char* kNoStateFiles =
    "backups do not support a state machine with an order::StateFile, because its snapshot lacks the state; back up "
    "that file with its own tools";

/// Loads the snapshot into `machine`. A replica would end the process if that failed. `source` begins each error.
Result<void> check_loads(const wire::SnapshotRecord& snapshot, order::StateMachine& machine,
                         const std::string& source) {
  if (!machine.become(snapshot.service))
    return fail(source + " contains a state machine of kind " + std::to_string(snapshot.service) +
                ", but this program's is of kind " + std::to_string(machine.kind()) +
                "; use the program that wrote it");
  if (machine.file() != nullptr) return fail(kNoStateFiles);
  const auto state = wire::decode<order::AppliedState>(*snapshot.state.joined());
  if (!state)
    return fail(source + " has a state that this program cannot read (" + state.error().message +
                "); use the release of Gavel that wrote it");
  if (const auto known = hosting::check_level(state->level, "build this program with a newer release of Gavel"); !known)
    return fail(source + " " + known.error().message);
  if (const auto loaded = order::restore_machine(machine, *state); !loaded)
    return fail(source + " has a state that the state machine refuses: " + loaded.error().message);
  return {};
}

/// A mistyped name must not destroy a key or a data file.
bool may_replace(const std::string& path) {
  std::error_code ignored;
  // Replacing a symbolic link would leave the old backup at its target.
  const auto status = std::filesystem::symlink_status(path, ignored);
  if (!std::filesystem::exists(status)) return true;
  if (!std::filesystem::is_regular_file(status)) return false;
  const auto file = store::File::open_to_read(path);
  if (!file) return false;
  const auto start = file->read(0, wire::archive::kMagic.size());
  return start && wire::archive::kMagic.starts_with(*start);
}

Result<void> write_archive(const Backup& backup, const Rope& snapshot, const std::string& path) {
  auto file = store::File::open(path, true, nullptr);
  if (!file) return tl::unexpected<Error>(file.error());
  std::uint64_t size = 0;
  wire::ArchiveWriter writer(
      [&](BytesView bytes) { return file->write(std::exchange(size, size + bytes.size()), bytes); });
  if (auto written = writer.begin(backup.name, backup.made); !written) return written;
  if (auto written = writer.add({backup.group, backup.snapshot.slot, snapshot.joined()}); !written) return written;
  if (auto written = writer.end(); !written) return written;
  return file->sync();
}

Result<Backup> read_backup(const std::string& path) {
  const auto file = store::File::open_to_read(path);
  if (!file) return tl::unexpected<Error>(file.error());
  std::uint64_t offset = 0;
  const auto archive = wire::read_archive([&](std::size_t most) {
    auto bytes = file->read(offset, most);
    if (bytes) offset += bytes->size();
    return bytes;
  });
  const auto unusable = [&path](const std::string& why) {
    return fail(ErrorCode::corrupt, path + " " + why + "; use another backup");
  };
  if (!archive && archive.error().code == ErrorCode::io) return tl::unexpected<Error>(archive.error());
  if (!archive) return unusable(archive.error().message);
  if (archive->groups.size() != 1 || archive->groups.front().database != 0)
    return unusable("is not the backup of a library's group");
  auto snapshot = wire::snapshot_in(archive->groups.front());
  if (!snapshot) return unusable(snapshot.error().message);
  if (!hosting::can_skip_ahead(*snapshot)) return unusable("has a log index or a term that is too large");
  return Backup{.name = archive->cluster,
                .group = archive->groups.front().group,
                .made = archive->made,
                .snapshot = *std::move(snapshot)};
}

/// The store's own messages advise the operator of a node.
std::string advice_for(const store::Unreadable& unreadable, const std::string& directory) {
  using Why = store::Unreadable::Why;
  switch (unreadable.why) {
    case Why::absent:
      return directory + " contains no group's log; use the data directory of a member that has joined its group";
    case Why::in_use:
      return directory + " is in use by a running member; stop it, or ask that member for a backup";
    case Why::damaged:
      return unreadable.message + "; use another member's directory, or an earlier backup";
    case Why::failed:
      break;
  }
  return unreadable.message;
}

}  // namespace

Result<Backup> backup_of(order::Replica& replica, std::string name, GroupId group) {
  if (replica.file() != nullptr) return fail(kNoStateFiles);
  if (auto known = order::check_version(replica.machine().service_versions(), replica.service_version()); !known)
    return tl::unexpected<Error>(known.error());
  if (replica.retakes_state() || replica.disputed())
    return fail(
        "this member's state differs from another member's, so it may be corrupt; back up another member, or stop "
        "this one and back up its directory");
  return Backup{.name = std::move(name), .group = group, .made = bus::wall_now(), .snapshot = replica.snapshot()};
}

Result<void> write_backup(const Backup& backup, const std::string& file) {
  const auto failed = [&file](ErrorCode code, const std::string& why) {
    return fail(code, "cannot write the backup '" + file + "': " + why);
  };
  const Rope snapshot = wire::encode_shared(backup.snapshot);
  if (snapshot.size() >= order::kMaxSnapshotBytes)
    return failed(ErrorCode::too_large, "the snapshot exceeds the limit of 4 GiB; shrink the state");
  if (file.empty()) return failed(ErrorCode::unspecified, "the name is empty; name a file");
  if (!may_replace(file))
    return failed(ErrorCode::unspecified, "it exists, and is not a backup, or is a symbolic link; choose another name");

  const std::filesystem::path path(file);
  const std::string parent = path.has_parent_path() ? path.parent_path().string() : ".";
  const auto scratch = store::TemporaryDirectory::create(parent);
  if (!scratch) return failed(ErrorCode::io, scratch.error().message);
  const std::string partial = scratch->path() + "/backup";
  if (const auto written = write_archive(backup, snapshot, partial); !written)
    return failed(ErrorCode::io, written.error().message);
  std::error_code error;
  std::filesystem::rename(partial, file, error);
  if (error) return failed(ErrorCode::io, error.message());
  return store::sync_directory(parent);
}

Result<Backup> backup_stopped_member(const Settings& settings, std::unique_ptr<order::StateMachine> machine) {
  GAVEL_CHECK(machine, "a backup needs a state machine");
  auto stopped = store::read_stopped_node(settings.data);
  if (!stopped) return fail(advice_for(stopped.error(), settings.data));
  if (stopped->image.size() != 1)
    return fail(settings.data + " belongs to a gavel-node; use `gavel cluster backup` for it");
  const GroupId group = stopped->image.begin()->first;
  auto recovered = hosting::recovered_from(std::exchange(stopped->image, {}).at(group));
  if (!recovered) return fail(ErrorCode::corrupt, settings.data + ": " + recovered.error().message);
  if (!recovered->snapshot)
    return fail(settings.data + " has not received the group's state yet; use another member's directory");
  if (auto loads = check_loads(*recovered->snapshot, *machine, settings.data); !loads)
    return tl::unexpected<Error>(loads.error());

  const order::Setup setup{.options = replica_options(settings.options),
                           .group = group,
                           .self = {},
                           .participation = order::Participation::observer};
  order::Replica replica(setup, *std::move(recovered), std::move(machine), bus::now());
  replica.apply_all(bus::now());
  return backup_of(replica, stopped->cluster.empty() ? settings.name : stopped->cluster, group);
}

Result<void> restore_backup(const std::string& file, const Settings& settings,
                            std::unique_ptr<order::StateMachine> machine) {
  GAVEL_CHECK(machine, "a restore needs a state machine");
  if (auto name = wire::checked_cluster_name(settings.name); !name) return tl::unexpected<Error>(name.error());
  auto backup = read_backup(file);
  if (!backup) return tl::unexpected<Error>(backup.error());
  if (backup->name == settings.name)
    return fail("cannot restore " + file + " under its own group name '" + settings.name +
                "', because the old members could disturb the new group; give all members a new name");
  if (auto loads = check_loads(backup->snapshot, *machine, file); !loads) return loads;
  machine.reset();
  backup->snapshot.last_ordered.clear();  // No old member publishes in the new group.
  return fill_directory(settings.data, settings.name,
                        hosting::skipped_ahead(std::move(backup->snapshot), bus::wall_now()));
}

}  // namespace gavel::group
