#include "client/serve/restic.hpp"

#include "client/serve/run_once.hpp"

namespace gavel::serve {
namespace {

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

std::optional<ResticSnapshots> Restic::snapshots(bool may_be_new) const {
  std::string json;
  std::string messages;
  Program program = restic_program(*this, {"snapshots", "--json", "--no-lock"});
  program.on_line = [&](const std::string& line) {
    if (!json.empty() || line.starts_with('[') || line == "null")
      json += line;  // A long list arrives in pieces.
    else
      messages.append(messages.empty() ? "" : " ").append(line);
  };
  const std::string why = run_within(std::move(program), limit);
  // Before version 0.17, every failure has the same exit code.
  const bool is_missing = messages.find("Is there a repository at") != std::string::npos;
  if (!messages.empty() && !(is_missing && may_be_new)) log("restic", messages);
  if (why.empty()) return read_restic_snapshots(json);
  if (is_missing) return {};
  fail_with(Exit::no_quorum, "restic snapshots " + why);
}

}  // namespace gavel::serve
