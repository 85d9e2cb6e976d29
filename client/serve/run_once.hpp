// Runs a program to its end.
#pragma once

#include "client/remote/interrupts.hpp"
#include "client/serve/supervisor.hpp"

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

}  // namespace gavel::serve
