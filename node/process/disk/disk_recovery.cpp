#include "node/process/disk/disk_recovery.hpp"

#include <unistd.h>

#include <algorithm>
#include <system_error>
#include <thread>

#include "common/store/durable_store.hpp"

namespace gavel::node {
namespace {

constexpr Duration kFirstRestartDelay = 1s;
constexpr Duration kLongestRestartDelay = 60s;
constexpr Duration kStableAfterRestart = 300s;
constexpr std::uint64_t kRoomToRestart = 64U << 20U;

/// Writes a new file of a log segment's size. With a quota or thin provisioning, reported free space proves nothing.
Result<void> write_test_file(const std::string& directory) {
  const std::string path = directory + "/test-write";
  ::unlink(path.c_str());
  auto file = store::File::open(path, true, nullptr);
  if (!file) return tl::unexpected(file.error());
  auto written = file->write(0, Bytes(store::DurableOptions().segment_bytes, 'x'));
  if (written) written = file->sync();
  ::unlink(path.c_str());
  return written;
}

std::string obstacle_to_restart(const std::string& directory, std::optional<DiskWatch::FileId> mark) {
  if (!disk_has_room(directory, kRoomToRestart) && DiskWatch::missing_path(directory, mark).empty())
    return "the disk of " + directory + " has less than 64 MiB free";
  const auto written = write_test_file(directory + "/log");
  // This check comes last, because the write can take long.
  if (const auto missing = DiskWatch::missing_path(directory, mark); !missing.empty())
    return missing + " was deleted, replaced or unmounted";
  return written ? std::string() : written.error().message;
}

}  // namespace

void DiskRecovery::on_opened() { mark_ = DiskWatch::mark_of(directory_); }

void DiskRecovery::on_failure(TimePoint now) {
  const bool repeated = restarted_at_ && now < *restarted_at_ + kStableAfterRestart;
  delay_ = repeated ? std::min(2 * delay_, kLongestRestartDelay) : kFirstRestartDelay;
  test_from_ = now + delay_;
}

bool DiskRecovery::restart_is_due(TimePoint now) {
  if (now < test_from_) return false;
  if (!test_.valid()) {
    std::packaged_task<std::string()> task(
        [path = directory_, mark = mark_] { return obstacle_to_restart(path, mark); });
    auto outcome = task.get_future();
    try {
      std::thread(std::move(task)).detach();
    } catch (const std::system_error&) {
      return false;  // No thread is available now.
    }
    test_ = std::move(outcome);
  }
  if (test_.wait_for(0s) != std::future_status::ready) return false;
  obstacle_ = test_.get();
  if (!obstacle_.empty()) return false;
  test_from_ = kNever;
  restarted_at_ = now;
  return true;
}

}  // namespace gavel::node
