#include "common/group/inbox.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

#include <string>
#include <utility>

namespace gavel::group {

TaskInbox::TaskInbox() : fd_(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {}
TaskInbox::~TaskInbox() { ::close(fd_); }

Result<void> TaskInbox::push(PostedTask task) {
  const std::lock_guard lock(mutex_);
  if (closed_) return tl::unexpected<Error>(*closed_);
  if (tasks_.size() >= kCapacity)
    return fail("busy"_code,
                "busy: " + std::to_string(kCapacity) + " tasks are already queued: nothing was done, so retry later");
  tasks_.push_back(std::move(task));
  if (tasks_.size() == 1) ::eventfd_write(fd_, 1);
  return {};
}

std::deque<PostedTask> TaskInbox::take() {
  const std::lock_guard lock(mutex_);
  eventfd_t count = 0;
  if (!tasks_.empty()) ::eventfd_read(fd_, &count);
  return std::exchange(tasks_, {});
}

void TaskInbox::close(const Error& why) {
  const std::lock_guard lock(mutex_);
  closed_ = why;
}

}  // namespace gavel::group
