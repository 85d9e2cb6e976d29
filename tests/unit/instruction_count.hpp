// Counts machine instructions. Unlike a time, the count does not depend on what else the machine is doing.
#pragma once

#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdint>
#include <functional>
#include <optional>

namespace gavel {

/// Steps through `work` in a child process, so `work` changes nothing in this one. A step takes microseconds.
/// Returns nothing if the system forbids tracing, or is not x86-64.
inline std::optional<std::uint64_t> count_instructions(const std::function<void()>& work) {
#ifndef __x86_64__
  return std::nullopt;  // On arm64, each step makes an atomic operation start again, so it never ends.
#endif
  const pid_t child = ::fork();
  if (child < 0) return std::nullopt;
  if (child == 0) {
    if (::ptrace(PTRACE_TRACEME, 0, nullptr, nullptr) != 0) ::_exit(1);
    ::kill(::getpid(), SIGSTOP);
    work();
    ::kill(::getpid(), SIGSTOP);
    ::_exit(0);
  }
  int status = 0;
  const auto stops = [&] { return ::waitpid(child, &status, 0) == child && WIFSTOPPED(status); };
  if (!stops()) return std::nullopt;
  std::uint64_t steps = 0;
  while (::ptrace(PTRACE_SINGLESTEP, child, nullptr, nullptr) == 0 && stops() && WSTOPSIG(status) == SIGTRAP) ++steps;
  if (WIFSTOPPED(status)) {
    ::kill(child, SIGKILL);
    ::waitpid(child, &status, 0);
  }
  return steps;
}

}  // namespace gavel
