#include "client/house/serve/liveness.hpp"

#include <poll.h>
#include <sys/fsuid.h>
#include <sys/socket.h>

#include <algorithm>
#include <fstream>
#include <thread>

#include "common/bus/watchdog.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kUsualSilence = 5s;

std::string first_line_of(const fs::path& file) {
  std::string line;
  std::getline(std::ifstream(file), line);
  return line;
}

}  // namespace

std::string wait_channel_of(const fs::path& task, const std::optional<User>& user) {
  if (!user) return first_line_of(task / "wchan");
  // Without CAP_SYS_PTRACE, only the process's own user sees the name. The change of user ends with the thread.
  std::string channel;
  try {
    std::thread([&] {
      ::setfsgid(user->gid);
      ::setfsuid(user->uid);
      channel = first_line_of(task / "wchan");
    }).join();
  } catch (const std::system_error&) {  // No thread is available, so the channel is unknown.
  }
  return channel;
}

DiskWait disk_wait_of(pid_t pid, const std::optional<User>& user) {
  DiskWait wait = DiskWait::none;
  std::error_code gone;
  for (fs::directory_iterator task("/proc/" + std::to_string(pid) + "/task", gone), end; !gone && task != end;
       task.increment(gone)) {
    // A thread that waits for a FUSE file system is not in state D.
    if (first_line_of(task->path() / "stat").find(") D ") == std::string::npos &&
        wait_channel_of(task->path(), user) != "request_wait_answer")
      continue;
    if (task->path().filename() == std::to_string(pid)) return DiskWait::main_thread;
    wait = DiskWait::other_thread;
  }
  return wait;
}

void Liveness::take_signs(std::string& output) {
  const auto is_sign = [](char c) { return c == bus::Watchdog::kAlive || c == bus::Watchdog::kPaused; };
  const auto last = std::find_if(output.rbegin(), output.rend(), is_sign);
  if (last == output.rend()) return;
  is_watched_ = *last == bus::Watchdog::kAlive;
  silence_ = {};
  std::erase_if(output, is_sign);
}

void Liveness::probe(const bus::Address& server, TimePoint now) {
  if (pollfd response{probe_.get(), POLLIN, 0}; probe_ && ::poll(&response, 1, 0) > 0) {
    is_watched_ = true;
    silence_ = {};
    probe_ = Descriptor();
  }
  if (probe_ || now < probe_at_) return;
  probe_at_ = now + kUsualSilence / 2;
  probe_ = connect_to(server);
  constexpr std::string_view kRequest = "HEAD / HTTP/1.0\r\n\r\n";
  if (probe_) ::send(probe_.get(), kRequest.data(), kRequest.size(), MSG_NOSIGNAL);
}

void Liveness::advance(TimePoint now, const std::function<DiskWait()>& disk_wait) {
  // After a longer gap, the supervisor itself was paused, and the child probably with it.
  const Duration step = std::min<Duration>(now - std::exchange(advanced_, now).value_or(now), kUsualSilence);
  if (!is_watched_) return;
  const DiskWait wait = silence_ < kUsualSilence ? DiskWait::none : disk_wait();
  if (wait == DiskWait::none) silence_ += step;
  if (wait == DiskWait::main_thread) silence_ = {};
}

}  // namespace gavel::serve
