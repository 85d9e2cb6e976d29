// A complete program for any state machine: it runs a member, and has the operator's commands. Link gavel::server.
//
//   int main(int argc, char** argv) {
//     return gavel::server::main(argc, argv, {.name = "jobqueue", .machine = [] { return std::make_unique<Jobs>(); }});
//   }
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/group/host.hpp"

namespace gavel::server {

struct Service {
  /// The program's name in its help and its errors.
  std::string name;
  /// Returns a new, empty state machine.
  std::function<std::unique_ptr<order::StateMachine>()> machine;
  /// Adjusts the settings that the options have given, such as `clients->authorize`, `order` or `options`. It runs
  /// before a member starts, and before a stopped member's backup or a restore. An exception ends the program.
  std::function<void(group::Settings& settings)> configure = {};
  /// `send` makes a query of a request that starts with this prefix, which it removes. So does `send --query`.
  std::string query_prefix = {};
};

/// Runs the command line, and returns the exit code: 0, 1 for a failure, or 2 for wrong arguments. Call it before any
/// thread starts, because it blocks the signals that it handles.
int main(int argc, const char* const* argv, const Service& service);

}  // namespace gavel::server
