#include "node/survivor/stored_level.hpp"

#include <algorithm>
#include <limits>

#include "common/hosting/restore.hpp"
#include "common/store/file.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/codec.hpp"

namespace gavel::survivor {
namespace {

Level level_of_snapshot(const Result<wire::SnapshotRecord>& snapshot) {
  return snapshot ? hosting::level_of(*snapshot) : kFirstLevel;
}

Level level_raised_by(const Rope& record) {
  const auto entry = wire::decode<wire::FullEntry>(*record.joined());
  if (!entry) return kFirstLevel;
  std::uint64_t level = kFirstLevel;
  for (const auto& payload : entry->payloads) {
    if (!payload) continue;
    for (const auto& request : wire::decode<wire::RequestViews>(*payload).value_or(wire::RequestViews{}).requests)
      if (request.kind == wire::RequestKind::raise) level = std::max(level, request.number.value);
  }
  return static_cast<Level>(std::min<std::uint64_t>(level, std::numeric_limits<Level>::max()));
}

}  // namespace

Level stored_level(const wire::ArchivedGroup& group) { return level_of_snapshot(wire::snapshot_in(group)); }

Level stored_level(const wire::Archive& archive) {
  Level level = kFirstLevel;
  for (const auto& group : archive.groups) level = std::max(level, stored_level(group));
  return level;
}

Level stored_level(const store::Image& groups) {
  Level level = kFirstLevel;
  for (const auto& [group, kept] : groups) {
    if (!kept.snapshot.empty())
      level = std::max(level, level_of_snapshot(wire::decode<wire::SnapshotRecord>(*kept.snapshot.joined())));
    for (const auto& [slot, record] : kept.records) level = std::max(level, level_raised_by(record));
  }
  return level;
}

Level stored_level_of_backup(const std::string& path) {
  const auto file = store::File::open_to_read(path);
  if (!file) return kFirstLevel;
  std::uint64_t offset = 0;
  const auto archive = wire::read_archive([&](std::size_t size) {
    auto next = file->read(offset, size);
    if (next) offset += next->size();
    return next;
  });
  return archive ? stored_level(*archive) : kFirstLevel;
}

Result<void> require_known_level(Level level, const std::string& place) {
  const auto known = hosting::check_level(level, "upgrade gavel, then retry");
  return known ? known : fail("cannot read " + place + ": it " + known.error().message);
}

Result<void> require_cluster_backup(const wire::Archive& archive, const std::string& place) {
  constexpr std::uint16_t kFirstLibraryKind = 1000;
  if (archive.groups.size() != 1) return {};
  const auto snapshot = wire::snapshot_in(archive.groups.front());
  if (!snapshot || snapshot->service < kFirstLibraryKind) return {};
  return fail("cannot use " + place +
              ": it is the backup of a service that is built on Gavel's library (state machine kind " +
              std::to_string(snapshot->service) +
              "), and not of an auction cluster. Restore it with that service's own program, "
              "which calls group::restore_backup");
}

}  // namespace gavel::survivor
