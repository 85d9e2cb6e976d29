// Lets a long backup yield to the servers on its machine.
#pragma once

#include <sys/resource.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

namespace gavel::cli {

/// A small backup keeps its priority, so that it ends promptly even on a busy machine.
inline constexpr std::uint64_t kBytesAtFullPriority = 16'000'000;

/// The priority for the disk follows that for the CPU. The node reads a file only on request, so it slows down too.
inline void lower_own_priority() {
  constexpr int kNiceness = 10;  // At 19, a backup hardly advances while the machine is busy.
  std::error_code ignored;
  for (const auto& thread : std::filesystem::directory_iterator("/proc/self/task", ignored))
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(std::stoul(thread.path().filename().string())), kNiceness);
  // Linux may first divide the CPU between sessions, and each program of gavel serve has its own. See sched(7).
  if (::getsid(0) == ::getpid()) std::ofstream("/proc/self/autogroup") << kNiceness;
}

}  // namespace gavel::cli
