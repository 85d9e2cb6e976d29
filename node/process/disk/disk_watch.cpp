#include "node/process/disk/disk_watch.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <future>
#include <system_error>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/store/node_id.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/process/log.hpp"

namespace gavel::node {
namespace {

constexpr Duration kProbeInterval = 2s;
/// A write that takes longer than this is a stall. A busy disk needs a fraction of it.
constexpr Duration kStall = 4s;
constexpr const char* kLogMark = "/log/mark";
constexpr const char* kProbeFile = "/probe";

bool is_absent(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) != 0 && (errno == ENOENT || errno == ENOTDIR);
}

/// Returns errno, or 0. It overwrites one byte in place, so the sync does not commit the file system's journal.
int write_and_sync(const std::string& path) {
  const int fd = ::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
  if (fd < 0) return errno;
  const int error = ::pwrite(fd, "\n", 1, 0) == 1 && ::fdatasync(fd) == 0 ? 0 : errno;
  ::close(fd);
  return error;
}

/// A full disk and a lack of file descriptors have their own alarms.
bool is_disk_error(int error) { return error == EIO || error == EROFS || error == EACCES || error == EPERM; }

}  // namespace

bool disk_has_room(const std::string& path, std::uint64_t bytes) {
  constexpr std::uint64_t kInodes = 64;
  struct statvfs disk {};
  return ::statvfs(path.c_str(), &disk) == 0 && disk.f_bavail * disk.f_frsize >= bytes &&
         (disk.f_files == 0 || disk.f_favail >= kInodes);
}

DiskWatch::DiskWatch(std::string directory, Log& log, Duration sync_delay)
    : directory_(std::move(directory)), log_(log), mark_(mark_of(directory_)), sync_delay_(sync_delay), thread_([this] {
        run();
      }) {}

DiskWatch::~DiskWatch() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

std::optional<DiskWatch::FileId> DiskWatch::mark_of(const std::string& directory) {
  struct stat status {};
  if (::stat((directory + kLogMark).c_str(), &status) != 0) return {};
  return FileId{status.st_dev, status.st_ino};
}

std::string DiskWatch::missing_path(const std::string& directory, std::optional<FileId> mark) {
  for (const std::string& path : {directory, directory + "/" + store::kNodeIdFile, directory + "/log"})
    if (is_absent(path)) return path;
  const auto found = mark_of(directory);
  return mark && (found ? found != mark : is_absent(directory + kLogMark)) ? directory + kLogMark : std::string();
}

DiskWatch::Outcome DiskWatch::probe(const std::string& directory, std::optional<FileId> mark, bool write) {
  if (auto missing = missing_path(directory, mark); !missing.empty()) return {std::move(missing)};
  if (!write) return {};
  const TimePoint began = bus::steady_now();
  const int error = write_and_sync(directory + kProbeFile);
  return {{}, true, error, bus::steady_now() - began};
}

void DiskWatch::run() {
  std::future<Outcome> pending;
  std::uint64_t syncs_at_probe = 0;
  std::string logged;  // The code of the problem that was logged last.
  std::unique_lock lock(mutex_);
  while (!wake_.wait_for(lock, kProbeInterval, [this] { return stopping_; })) {
    if (!pending.valid()) {
      // A log that completes its syncs shows that the disk works, and a test write would only delay bids.
      const bool write = std::exchange(syncs_at_probe, syncs_) == syncs_ || write_error_ != 0;
      std::packaged_task<Outcome()> task([path = directory_, mark = mark_, write] { return probe(path, mark, write); });
      auto outcome = task.get_future();
      try {
        std::thread(std::move(task)).detach();
      } catch (const std::system_error&) {
        continue;  // No thread is available now.
      }
      pending = std::move(outcome);
    } else {
      // Counting intervals, not the clock, keeps a pause of the whole process from looking like a stall.
      probe_waited_ += kProbeInterval;
    }
    lock.unlock();
    const bool done = pending.wait_for(100ms) == std::future_status::ready;
    lock.lock();
    if (done) {
      Outcome outcome = pending.get();
      probe_waited_ = {};
      if (outcome.wrote) write_error_ = is_disk_error(outcome.write_error) ? outcome.write_error : 0;
      if (outcome.wrote && outcome.write_error == 0)
        sync_times_.add(bus::steady_now(), outcome.write_time + sync_delay_);
      missing_ = std::move(outcome.missing);
      if (!missing_.empty()) return;
    }
    const auto alarm = problem().value_or(wire::Alarm{});
    const std::string previous = std::exchange(logged, alarm.code);
    if (previous == alarm.code) continue;
    lock.unlock();
    if (alarm.code.empty())
      log_.info(previous == wire::finding::kDiskSlow ? "resolved: the disk is no longer slow"
                                                     : "resolved: the disk accepts writes again");
    else
      log_.warn(wire::with_code(alarm.text, alarm.code));
    lock.lock();
  }
}

void DiskWatch::on_log_progress(TimePoint now, std::uint64_t syncs, bool pending) {
  const std::lock_guard lock(mutex_);
  const bool stuck = pending && log_pending_ && syncs == syncs_;
  log_waited_ = stuck ? log_waited_ + std::min(now - log_seen_at_, kProbeInterval) : Duration{};
  log_seen_at_ = now;
  log_pending_ = pending;
  syncs_ = syncs;
}

void DiskWatch::on_sync(TimePoint now, Duration took) {
  const std::lock_guard lock(mutex_);
  sync_times_.add(now, took);
}

void DiskWatch::set_sync_delay(Duration delay) {
  const std::lock_guard lock(mutex_);
  sync_delay_ = delay;
}

Duration DiskWatch::slow_sync_time() const {
  const std::lock_guard lock(mutex_);
  return sync_times_.slow_sync_time();
}

std::optional<wire::Alarm> DiskWatch::problem() const {
  if (!missing_.empty()) return {};
  if (std::max(probe_waited_, log_waited_) >= kStall)
    return wire::Alarm{wire::finding::kDiskStalled,
                       "the disk of " + directory_ + " has not completed a write for more than " +
                           std::to_string(kStall / 1s) +
                           " s, so this node acknowledges nothing. Check the device, and whether the file system is "
                           "frozen. The node resumes when the disk responds"};
  if (write_error_ != 0)
    return wire::Alarm{wire::finding::kDiskFailed, "cannot write to " + directory_ + ": " +
                                                       std::generic_category().message(write_error_) +
                                                       ". Repair the disk or the directory's permissions"};
  if (const Duration sync_time = sync_times_.slow_sync_time(); sync_time > Duration{})
    return wire::Alarm{wire::finding::kDiskSlow,
                       "the disk of " + directory_ + " is slow (" + std::to_string(sync_time / 1ms) +
                           " ms per sync), which delays requests and elections whenever a quorum needs this node. "
                           "Check whether the disk is throttled, failing or busy with another program"};
  return {};
}

void DiskWatch::add_alarms(std::vector<wire::Alarm>& alarms) const {
  const std::lock_guard lock(mutex_);
  if (auto alarm = problem()) alarms.push_back(*std::move(alarm));
}

std::optional<wire::Alarm> DiskWatch::loss() const {
  const std::lock_guard lock(mutex_);
  if (missing_.empty()) return {};
  return wire::Alarm{wire::finding::kDataDirectoryMissing,
                     missing_ +
                         " was deleted, replaced or unmounted while the node was running, so this node no longer "
                         "acknowledges writes. If the data still exists, stop the node and put it back. Then restart "
                         "the node. Without its data, it joins as a new node"};
}

}  // namespace gavel::node
