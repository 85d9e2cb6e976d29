#include "client/house/photo/limited_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <sstream>
#include <system_error>
#include <thread>

namespace gavel::photo {
namespace {

constexpr int kCannotStart = 127;
/// vipsheader lists a picture's EXIF fields before its profile.
constexpr std::size_t kMostOutput = std::size_t{1} << 20U;

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

/// Lowers a limit. A process cannot raise one, so a stricter limit that it inherited stays.
bool lower_limit(int resource, rlim_t soft, rlim_t hard) {
  rlimit present{};
  if (::getrlimit(resource, &present) != 0) return false;
  const rlimit lowered{std::min(soft, present.rlim_max), std::min(hard, present.rlim_max)};
  return ::setrlimit(resource, &lowered) == 0;
}

/// Runs between fork() and exec(). Other threads may have held locks at the fork, so it makes system calls only.
[[noreturn]] void become_child(char* const* arguments, char* const* environment, const char* directory, int output,
                               const ProcessLimits& limits) {
  constexpr int kNiceness = 10;
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::setpgid(0, 0);  // The caller decides what Ctrl-C means.
  ::setpriority(PRIO_PROCESS, 0, std::max(kNiceness, ::getpriority(PRIO_PROCESS, 0)));
  const auto seconds = static_cast<rlim_t>(limits.cpu_time.count());
  const bool ready = ::dup2(output, STDOUT_FILENO) >= 0 && ::dup2(output, STDERR_FILENO) >= 0 &&
                     ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO) >= 0 && ::chdir(directory) == 0 &&
                     lower_limit(RLIMIT_CPU, seconds, seconds + 1) && lower_limit(RLIMIT_CORE, 0, 0) &&
                     lower_limit(RLIMIT_FSIZE, limits.file_bytes, limits.file_bytes) &&
                     lower_limit(RLIMIT_DATA, limits.memory_bytes, limits.memory_bytes);
  ::closefrom(STDERR_FILENO + 1);
  if (ready) ::execve(arguments[0], arguments, environment);
  ::_exit(kCannotStart);
}

/// Waits a moment for output, and appends it. Returns false once the child has closed its end of the pipe.
bool read_output(int pipe, std::string& output) {
  constexpr int kMilliseconds = 50;
  pollfd readable{pipe, POLLIN, 0};
  if (::poll(&readable, 1, kMilliseconds) <= 0) return true;
  std::array<char, 4096> buffer{};
  const ssize_t count = ::read(pipe, buffer.data(), buffer.size());
  if (count > 0 && output.size() < kMostOutput) output.append(buffer.data(), static_cast<std::size_t>(count));
  return count > 0 || (count < 0 && errno == EINTR);
}

ProcessEnd end_of(int status) {
  if (WIFEXITED(status)) return WEXITSTATUS(status) == 0 ? ProcessEnd::succeeded : ProcessEnd::failed;
  return WTERMSIG(status) == SIGXCPU ? ProcessEnd::timed_out : ProcessEnd::crashed;
}

ProcessResult wait_for_child(pid_t child, int pipe, const ProcessLimits& limits) {
  const auto deadline = std::chrono::steady_clock::now() + limits.wall_time;
  ProcessResult result;
  int status = 0;
  for (bool open = true;;) {
    if (open) open = read_output(pipe, result.output);
    if (!open) {
      const pid_t ended = ::waitpid(child, &status, WNOHANG);
      if (ended == child) result.end = end_of(status);
      if (ended != 0) return result;
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    const bool cancelled = limits.cancelled != nullptr && limits.cancelled->load();
    if (!cancelled && std::chrono::steady_clock::now() < deadline) continue;
    ::kill(child, SIGKILL);
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    result.end = cancelled ? ProcessEnd::cancelled : ProcessEnd::timed_out;
    return result;
  }
}

}  // namespace

std::optional<std::filesystem::path> find_program(const std::string& name) {
  const char* const path = std::getenv("PATH");
  std::istringstream directories(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string directory; std::getline(directories, directory, ':');) {
    std::error_code error;
    auto program = std::filesystem::absolute(std::filesystem::path(directory) / name, error);
    if (std::filesystem::is_regular_file(program, error) && ::access(program.c_str(), X_OK) == 0) return program;
  }
  return std::nullopt;
}

Result<ProcessResult> run_limited(const std::filesystem::path& program, std::vector<std::string> arguments,
                                  std::vector<std::string> environment, const std::filesystem::path& directory,
                                  const ProcessLimits& limits) {
  const auto cannot_start = [&](int error) {
    return fail(ErrorCode::io, "cannot start " + program.string() + ": " + std::generic_category().message(error));
  };
  arguments.insert(arguments.begin(), program.string());
  const auto argument_pointers = pointers_to(arguments);
  const auto environment_pointers = pointers_to(environment);
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return cannot_start(errno);
  const pid_t child = ::fork();
  if (child == 0)
    become_child(argument_pointers.data(), environment_pointers.data(), directory.c_str(), pipe[1], limits);
  const int error = errno;
  ::close(pipe[1]);
  Result<ProcessResult> result = cannot_start(error);
  if (child > 0) result = wait_for_child(child, pipe[0], limits);
  ::close(pipe[0]);
  return result;
}

}  // namespace gavel::photo
