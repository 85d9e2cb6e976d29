#include "client/house/serve/restic.hpp"

#include <algorithm>

#include "client/house/serve/run_once.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kResticOpeningLimit = 1min;

Program restic_program(const Restic& restic, const Words& arguments) {
  Program program{"restic", {}};
  // The long commands yield to the bids. Linux may first divide the CPU between sessions. See sched(7).
  if (const std::string& verb = arguments.front(); verb == "backup" || verb == "check" || verb == "prune")
    program.add({"/bin/sh", "-c", R"(echo 10 2>/dev/null >/proc/self/autogroup; exec nice "$@")", "sh"});
  program.add({find_program("restic", "restic")});
  program.add(arguments);
  program.add(restic.options);
  program.environment = restic.environment;
  return program;
}

}  // namespace

void Restic::run(const Words& arguments, const fs::path& folder) const {
  Program program = restic_program(*this, arguments);
  program.folder = folder;
  if (const std::string why = run_within(std::move(program), limit); !why.empty())
    fail_with(Exit::no_quorum, "restic " + arguments.front() + " " + why);
}

bool Restic::open(bool may_be_new) const {
  std::string fatal_error;  // Restic exits after it, so holding it back delays nothing.
  Program program = restic_program(*this, {"cat", "config", "--no-lock"});
  program.on_line = [&fatal_error](const std::string& line) {
    const bool is_config = line == "{" || line == "}" || line.starts_with("  \"");
    if (!fatal_error.empty() || line.starts_with("Fatal: "))
      fatal_error.append(fatal_error.empty() ? "" : " ").append(line);
    else if (!is_config)
      log("restic", line);
  };
  const Duration allowed = limit > Duration{} ? std::min(limit, kResticOpeningLimit) : kResticOpeningLimit;
  const TimePoint deadline = bus::steady_now() + allowed;
  const std::string why = run_within(std::move(program), allowed);
  if (why.empty()) return true;
  // A restic that is stopped also asks whether there is a repository.
  if (bus::steady_now() >= deadline)
    fail_with(Exit::no_quorum, "restic cannot open the repository within " + cli::print(allowed) +
                                   "; check its address, the storage's keys and the network");
  // Before version 0.17, every failure has the same exit code.
  const bool is_missing = fatal_error.find("Is there a repository at") != std::string::npos;
  if (!fatal_error.empty() && !(is_missing && may_be_new)) log("restic", fatal_error);
  if (!is_missing) fail_with(Exit::no_quorum, "restic cannot open the repository, and " + why);
  return false;
}

ResticSnapshots Restic::snapshots() const {
  std::string json;
  Program program = restic_program(*this, {"snapshots", "--json", "--no-lock"});
  program.on_line = [&json](const std::string& line) {
    if (!json.empty() || line.starts_with('[') || line == "null")
      json += line;  // A long list arrives in pieces.
    else
      log("restic", line);
  };
  if (const std::string why = run_within(std::move(program), limit); !why.empty())
    fail_with(Exit::no_quorum, "restic snapshots " + why);
  return read_restic_snapshots(json);
}

}  // namespace gavel::serve
