// A child process. It is killed with its object, or by the kernel if this program dies first. It has a session of its
// own, so that Ctrl-C reaches only this program, which then stops its children in order.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"

namespace gavel::bench {

struct ProcessOptions {
  std::vector<std::string> command;   ///< A program without a slash is found in PATH.
  std::filesystem::path log = {};     ///< Receives all that it prints. Empty: this program's standard error.
  std::filesystem::path output = {};  ///< If set, this receives the standard output instead.
  /// Runs in the child before exec, so it may only make system calls. If it returns false, the child exits.
  std::function<bool()> prepare = {};
};

class Process {
 public:
  /// Call this only from the main thread, because the child dies with the thread that started it. Throws cli::Failure.
  explicit Process(const ProcessOptions& options);
  ~Process() { kill(); }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  pid_t pid() const { return pid_; }
  bool alive();
  /// After it has exited: its exit code, or 128 plus the signal that ended it.
  int exit_code() const;
  void ask_to_end(int signal = SIGTERM);
  /// Sends SIGKILL unless it exits within `grace`. Returns when it is dead, even after Ctrl-C.
  void kill(Duration grace = {});

 private:
  pid_t pid_ = -1;
  bool has_exited_ = false;
  int status_ = 0;
};

/// Returns the exit code, or nothing if the program took longer than `limit`. In that case, and on Ctrl-C, it first
/// gets time to stop its own children.
std::optional<int> run_process(const ProcessOptions& options, Duration limit);

/// The directory that contains this program.
std::filesystem::path own_directory();
/// Returns the program's absolute path. Throws cli::Failure{usage} with the advice if it cannot be run.
std::string require_program(const std::filesystem::path& program, const std::string& advice);

}  // namespace gavel::bench
