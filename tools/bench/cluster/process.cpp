#include "tools/bench/cluster/process.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <thread>

#include "client/print/failure.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {
namespace {

constexpr int kNotStarted = 127;

/// A user's settings for `gavel` and `gavel-node` must not change what is measured.
std::vector<char*> plain_environment() {
  std::vector<char*> kept;
  for (char** at = environ; *at != nullptr; ++at)
    if (std::strncmp(*at, "GAVEL_", 6) != 0) kept.push_back(*at);
  kept.push_back(nullptr);
  return kept;
}

int open_log(const std::filesystem::path& log) {
  const int fd = log.empty() ? ::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0)
                             : ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (fd < 0) cli::fail_with(cli::Exit::internal, "cannot write " + log.string() + ": " + std::strerror(errno));
  return fd;
}

/// Runs between fork and exec, so it only makes system calls.
bool prepare_child(pid_t parent, int output, int log) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::setsid();
  ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::signal(SIGPIPE, SIG_DFL);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  return ::getppid() == parent;  // The parent may have died before prctl().
}

}  // namespace

Process::Process(const ProcessOptions& options) {
  std::vector<char*> words;
  for (const std::string& word : options.command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  const auto environment = plain_environment();
  const int log = open_log(options.log);
  const int output = open_log(options.output.empty() ? options.log : options.output);
  const pid_t parent = ::getpid();
  pid_ = ::fork();
  if (pid_ == 0) {
    if (prepare_child(parent, output, log) && (!options.prepare || options.prepare()))
      ::execvpe(words[0], words.data(), environment.data());
    ::_exit(kNotStarted);
  }
  const int error = errno;
  ::close(log);
  ::close(output);
  if (pid_ < 0) cli::fail_with(cli::Exit::internal, "cannot start " + options.command[0] + ": " + std::strerror(error));
}

bool Process::alive() {
  if (!has_exited_) has_exited_ = ::waitpid(pid_, &status_, WNOHANG) != 0;
  return !has_exited_;
}

int Process::exit_code() const { return WIFEXITED(status_) ? WEXITSTATUS(status_) : 128 + WTERMSIG(status_); }

void Process::ask_to_end(int signal) {
  if (alive()) ::kill(pid_, signal);
}

void Process::kill(Duration grace) {
  const TimePoint deadline = bus::steady_now() + grace;
  while (alive() && bus::steady_now() < deadline) std::this_thread::sleep_for(2ms);
  if (has_exited_) return;
  ::kill(pid_, SIGKILL);
  TEMP_FAILURE_RETRY(::waitpid(pid_, &status_, 0));
  has_exited_ = true;
}

std::optional<int> run_process(const ProcessOptions& options, Duration limit) {
  struct Child : Process {
    using Process::Process;
    ~Child() {
      ask_to_end();
      kill(10s);
    }
  } child(options);
  if (!wait_until(limit, [&child] { return !child.alive(); })) return std::nullopt;
  return child.exit_code();
}

std::filesystem::path own_directory() { return std::filesystem::read_symlink("/proc/self/exe").parent_path(); }

std::string require_program(const std::filesystem::path& program, const std::string& advice) {
  if (::access(program.c_str(), X_OK) != 0)
    cli::fail_with(cli::Exit::usage, "cannot find " + program.string() + "; " + advice);
  return std::filesystem::absolute(program);
}

}  // namespace gavel::bench
