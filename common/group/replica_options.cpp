#include "common/group/replica_options.hpp"

#include <algorithm>
#include <limits>

#include "common/group/calls.hpp"

namespace gavel::group {
namespace {

constexpr order::Options kDefaultOptions;
/// The log may have twice the snapshot's bytes. This gives it as many entries for each byte as the defaults do.
constexpr std::uint64_t kSnapshotBytesPerEntry = kDefaultOptions.compact_bytes / 2 / kDefaultOptions.compact_entries;

}  // namespace

order::Options replica_options(order::Options options) {
  options.reply_window = std::max(options.reply_window, kSessionWindow);
  if (options.compact_entries == kDefaultOptions.compact_entries)
    options.compact_entries = std::numeric_limits<std::uint64_t>::max();
  return options;
}

bool snapshot_due(const order::Options& options, const order::Replica& replica, Uid self,
                  std::uint64_t snapshot_bytes) {
  if (options.compact_entries != kDefaultOptions.compact_entries) return false;
  std::uint64_t limit = std::max(options.compact_entries, snapshot_bytes / kSnapshotBytesPerEntry);
  if (options.stagger_snapshots) {  // As in order::Commitment, each voter is one 16th earlier than the previous one.
    const auto& voters = replica.config().voters;
    limit -= limit / 16 * (static_cast<std::uint64_t>(std::ranges::find(voters, self) - voters.begin()) % 8);
  }
  return replica.commit().since(replica.base()) >= limit;
}

}  // namespace gavel::group
