// Runs a program as a child process with limits on time, memory and the files that it writes.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace gavel::photo {

struct ProcessLimits {
  std::chrono::seconds cpu_time{};
  std::chrono::seconds wall_time{};
  std::uint64_t memory_bytes = 0;
  std::uint64_t file_bytes = 0;
  const std::atomic<bool>* cancelled = nullptr;
};

enum class ProcessEnd : std::uint8_t { succeeded, failed, crashed, timed_out, cancelled };
struct ProcessResult {
  ProcessEnd end = ProcessEnd::failed;
  std::string output = {};  ///< The beginning of its standard output and standard error.
};

/// Searches the PATH for an executable file.
std::optional<std::filesystem::path> find_program(const std::string& name);

/// Blocks until the program has ended, and may be called from several threads. The program runs in `directory` at a low
/// priority. It inherits no open files, and gets only the variables in `environment`. Error: it could not be started.
Result<ProcessResult> run_limited(const std::filesystem::path& program, std::vector<std::string> arguments,
                                  std::vector<std::string> environment, const std::filesystem::path& directory,
                                  const ProcessLimits& limits);

}  // namespace gavel::photo
