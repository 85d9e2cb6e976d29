// Runs a program to its end.
#pragma once

#include "client/house/serve/supervisor.hpp"
#include "client/print/times.hpp"
#include "client/remote/interrupts.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {

/// Returns the exit code, or the negated signal. If the user interrupts, it stops the program and throws Failure.
inline int run_once(Program program) {
  int code = 0;
  const std::string name = program.name;
  program.on_exit = [&code](int status) {
    code = status;
    return false;
  };
  Supervisor supervisor;
  supervisor.start(std::move(program));
  while (supervisor.has(name) && !cli::interrupted()) supervisor.turn(50ms);
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  return code;
}

inline std::string describe_exit(int code) {
  return code < 0 ? "was killed by signal " + std::to_string(-code) : "exited with code " + std::to_string(code);
}

/// Returns how the program failed, or an empty string. After `limit`, unless that is zero, it stops the program and the
/// processes that the program has started.
inline std::string run_within(Program program, Duration limit) {
  program.command.insert(program.command.begin(), {find_program("timeout", "coreutils"), "--kill-after=10",
                                                   std::to_string((limit + 999ms) / 1s)});
  const TimePoint deadline = bus::steady_now() + limit;
  const int code = run_once(std::move(program));
  if (code == 0) return {};
  const bool is_late = limit > Duration() && bus::steady_now() >= deadline;
  return is_late ? "did not finish within " + cli::print(limit) : describe_exit(code);
}

}  // namespace gavel::serve
