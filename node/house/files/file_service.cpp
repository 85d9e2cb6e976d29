#include "node/house/files/file_service.hpp"

#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#include <array>
#include <mutex>
#include <system_error>
#include <tuple>
#include <utility>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/family.hpp"
#include "node/house/files/task_runner.hpp"

namespace gavel::files {
namespace {

/// A thread mostly waits for S3. There are more than one command uses, so that bidders still get their photographs.
constexpr std::size_t kWorkerThreads = 16;
constexpr int kWorkerNiceness = 5;
constexpr Duration kDirectoryCheckInterval = 2s;
constexpr Duration kS3CheckInterval = 5s;
constexpr Duration kTestWriteInterval = 10s;
constexpr Duration kCheckTimeout = 15s;
constexpr Duration kStopTimeout = 1500ms;
/// A task that has waited longer fails without being tried, so that a store that hangs builds up no backlog.
constexpr Duration kQueueTimeout = 20s;

Bytes failure_response(const std::string& reason) {
  return wire::encode_as<Response>(FileRefused{Problem::failed, reason});
}

}  // namespace

/// A thread that hangs keeps this alive after the service is gone.
struct FileService::Shared {
  Shared(Uid own_uid, NodePaths node_paths)
      : node(own_uid), paths(std::move(node_paths)), uploads(paths.data_directory) {
    GAVEL_CHECK(event >= 0, "an eventfd can be created");
  }
  ~Shared() { ::close(event); }

  /// The calling worker thread's runner. The first call also lowers that thread's priority.
  TaskRunner& runner() {
    auto& own = runners.at(WorkerPool::thread_index());
    if (!own) {
      const auto thread = static_cast<id_t>(::gettid());
      ::setpriority(PRIO_PROCESS, thread, ::getpriority(PRIO_PROCESS, thread) + kWorkerNiceness);
      own = std::make_unique<TaskRunner>(paths, uploads, stop);
    }
    return *own;
  }

  void check() {
    std::unique_lock lock(mutex);
    const auto location = std::exchange(to_check, std::nullopt);
    if (!location) return;
    lock.unlock();
    uploads.drop_idle(bus::steady_now());
    auto result = runner().check(*location);
    if (result && !location->is_s3()) std::ignore = runner().add_reader(*location, node);  // The next check retries.
    lock.lock();
    checked.emplace(*location, std::move(result));
  }

  void run(const host::FileTask& task) {
    host::FileResult result = runner().result_of(task);
    if (auto write = runner().take_failed_write()) {
      const std::lock_guard lock(mutex);
      failed_write = std::move(write);
    }
    deliver(std::move(result));
  }

  void test_write(const FailedWrite& write) {
    const bool succeeded = runner().can_repeat(write);
    const std::lock_guard lock(mutex);
    is_testing_write = false;
    if (succeeded && failed_write && failed_write->hash == write.hash) failed_write.reset();
  }

  void deliver(host::FileResult result) {
    const std::lock_guard lock(mutex);
    results.push_back(std::move(result));
    ::eventfd_write(event, 1);
  }

  const Uid node;
  const NodePaths paths;
  Uploads uploads;
  const int event = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  std::atomic<bool> stop = false;
  std::array<std::unique_ptr<TaskRunner>, kWorkerThreads> runners;

  std::mutex mutex;  ///< Guards the rest, and is never held during I/O on the store.
  std::vector<host::FileResult> results;
  std::optional<Location> to_check;
  std::optional<std::pair<Location, Result<void>>> checked;
  std::optional<FailedWrite> failed_write;
  bool is_testing_write = false;
};

FileService::FileService(Uid node, std::string data_directory, std::string s3_credentials)
    : shared_(std::make_shared<Shared>(node, NodePaths{std::move(data_directory), std::move(s3_credentials)})),
      workers_(kWorkerThreads) {}

FileService::~FileService() {
  shared_->stop = true;
  workers_.stop_within(kStopTimeout);
}

void FileService::give(host::FileTask task) {
  const auto id = task.id;
  const TimePoint deadline = bus::steady_now() + kQueueTimeout;
  try {
    workers_.give([shared = shared_, queued = std::move(task), deadline](const std::stop_token& /*stop*/) {
      if (bus::steady_now() < deadline) return shared->run(queued);
      shared->deliver({queued.id, failure_response("the file store is too slow, or does not respond")});
    });
  } catch (const std::system_error& error) {
    // The node keeps serving bids, and tries again with the next task.
    shared_->deliver({id, failure_response(std::string("cannot start a thread for the file store: ") + error.what())});
  }
}

int FileService::fd() const { return shared_->event; }

std::vector<host::FileResult> FileService::take() {
  eventfd_t count = 0;
  ::eventfd_read(shared_->event, &count);
  const std::lock_guard lock(shared_->mutex);
  return std::exchange(shared_->results, {});
}

std::optional<std::string> FileService::watch(TimePoint now, const Setting& setting) {
  if (!setting.current) return {};
  const Location& location = *setting.current;
  const bool had_problem = !problem_.empty();
  if (watched_ != location) {
    watched_ = location;
    check_began_ = kLongAgo;
    checking_ = was_readable_ = false;
    readable_.reset();
    problem_.clear();
  }
  const std::lock_guard lock(shared_->mutex);
  watch_writes(now, location);
  std::optional<Result<void>> result;
  if (auto checked = std::exchange(shared_->checked, std::nullopt); checked && checked->first == location) {
    checking_ = false;
    result = std::move(checked->second);
  } else if (checking_ && now > check_began_ + kCheckTimeout) {
    result = fail(ErrorCode::io, location.address + " has not responded for 15 s");
  }
  if (result) {
    readable_ = result->has_value();
    was_readable_ = was_readable_ || result->has_value();
    // A node on another machine is not expected to find a directory.
    const bool is_fine =
        *result || (!location.is_s3() && !was_readable_ && result->error().code == ErrorCode::not_found);
    problem_ = is_fine ? ""
                       : "cannot read the file store: " + result->error().message +
                             ". Bids are not affected. Run: gavel files status";
  }
  if (!checking_ && now >= check_began_ + (location.is_s3() ? kS3CheckInterval : kDirectoryCheckInterval)) {
    checking_ = true;
    check_began_ = now;
    shared_->to_check = location;
    try {
      workers_.give_first([shared = shared_](const std::stop_token& /*stop*/) { shared->check(); });
    } catch (const std::system_error& error) {
      shared_->checked.emplace(location, fail(ErrorCode::io, std::string("cannot start a thread: ") + error.what()));
    }
  }
  if (had_problem == !problem_.empty()) return {};
  return had_problem ? "the problem with the file store has ended" : problem_;
}

void FileService::watch_writes(TimePoint now, const Location& location) {
  std::optional<FailedWrite>& write = shared_->failed_write;
  if (write && write->location != location) write.reset();
  if (!write) return write_problem_.clear();
  if (write_problem_.empty()) {
    write_problem_ = "cannot write to the file store, so uploads and new documents fail: " + write->reason +
                     ". Bids are not affected. Check the store's free space and permissions";
    test_write_at_ = now + kTestWriteInterval;
  }
  if (shared_->is_testing_write || now < test_write_at_) return;
  test_write_at_ = now + kTestWriteInterval;
  try {
    workers_.give([shared = shared_, tested = *write](const std::stop_token& /*stop*/) { shared->test_write(tested); });
    shared_->is_testing_write = true;
  } catch (const std::system_error&) {  // No thread is available, so a later call tries again.
  }
}

void FileService::add_counters(std::vector<wire::Counter>& counters) const {
  if (!watched_ || !readable_) return;
  counters.push_back({std::string(kReadableCounter), *readable_ ? 1U : 0U});
  counters.push_back({std::string(kDirectoryCounter), watched_->is_s3() ? 0U : 1U});
}

}  // namespace gavel::files
