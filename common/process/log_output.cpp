#include "common/process/log_output.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <utility>

namespace gavel {
namespace {

bool is_regular_file(int fd) {
  struct stat status {};
  return ::fstat(fd, &status) == 0 && S_ISREG(status.st_mode);
}

/// Gives up on an error, because a log that cannot be written must not stop the node.
void write_log_text(int fd, std::string_view text) {
  while (!text.empty()) {
    const auto written = ::write(fd, text.data(), text.size());
    pollfd writable{fd, POLLOUT, 0};
    if (written > 0)
      text.remove_prefix(static_cast<std::size_t>(written));
    else if (written < 0 && (errno == EAGAIN || errno == EINTR))
      ::poll(&writable, 1, -1);
    else
      return;
  }
}

}  // namespace

struct LogOutput::Queue {
  std::string pop() {
    std::string text = std::move(texts.front());
    texts.pop_front();
    bytes -= sizeof(std::string) + text.size();
    return text;
  }

  void drain(int fd) {
    std::unique_lock lock(mutex);
    while (!texts.empty()) {
      const std::string text = pop();
      lock.unlock();
      write_log_text(fd, text);
      lock.lock();
    }
    draining = false;
    drained.notify_all();
  }

  bool wait_until_drained(Duration timeout) {
    std::unique_lock lock(mutex);
    return drained.wait_for(lock, timeout, [this] { return !draining; });
  }

  std::mutex mutex;
  std::condition_variable drained;
  std::deque<std::string> texts;
  std::size_t bytes = 0;
  std::uint64_t dropped_lines = 0;
  bool draining = false;
};

LogOutput::LogOutput(int fd) : fd_(fd), is_file_(is_regular_file(fd)), queue_(std::make_shared<Queue>()) {}

LogOutput::~LogOutput() { writer_.stop_within(100ms); }

void LogOutput::write(std::string text) {
  if (is_file_) return write_log_text(fd_, text);
  std::unique_lock lock(queue_->mutex);
  queue_->bytes += sizeof(std::string) + text.size();
  while (queue_->bytes > kQueueBytes && !queue_->texts.empty())
    if (queue_->pop().ends_with('\n')) ++queue_->dropped_lines;
  queue_->texts.push_back(std::move(text));
  if (std::exchange(queue_->draining, true)) return;
  lock.unlock();
  try {
    writer_.give([queue = queue_, fd = fd_](const std::stop_token& /*stop*/) { queue->drain(fd); });
  } catch (const std::system_error&) {
    queue_->drain(fd_);  // The process cannot start a thread.
  }
}

bool LogOutput::flush() {
  if (queue_->wait_until_drained(200ms)) return true;
  // A larger pipe holds the whole queue until its reader returns, even after this process has ended.
  ::fcntl(fd_, F_SETPIPE_SZ, static_cast<int>(2 * kQueueBytes));
  return queue_->wait_until_drained(5s);
}

bool LogOutput::is_idle() const {
  const std::lock_guard lock(queue_->mutex);
  return !queue_->draining;
}

std::uint64_t LogOutput::dropped_lines() const {
  const std::lock_guard lock(queue_->mutex);
  return queue_->dropped_lines;
}

}  // namespace gavel
