// The command `library`.
#include <list>
#include <sstream>

#include "tools/bench/cluster/build_warning.hpp"
#include "tools/bench/cluster/folder.hpp"
#include "tools/bench/cluster/ports.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/library/member.hpp"
#include "tools/bench/report/files.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kLibraryAbout =
    "Measure commands through the C++ library, on three members\n\n"
    "Examples:\n"
    "  gavel-bench library                   1,024 commands in flight, and one at a time\n"
    "  gavel-bench library --dir /dev/shm    the same on a memory disk\n"
    "  gavel-bench library --policy raft     the same with another ordering policy";

struct LibraryTyped {
  std::size_t runs = 3;
  std::size_t in_flight = 1024;
  std::size_t size = 128;
  std::size_t megabytes = 0;
  Duration length = 1s;
  wire::Policy policy = wire::Policy::sequencer;
  std::string place;
  std::string program = "/proc/self/exe";
  std::string against;
};

struct LibraryFigures {
  double rate = 0;
  double cpu_us = 0;
  double p50_us = 0;
  double p99_us = 0;
};

LibraryFigures measure_group(const LibraryTyped& typed, const std::string& program, std::size_t in_flight,
                             std::size_t sender) {
  const Folder folder(typed.place);
  const std::string log = folder.path() + "/output";
  const auto addresses = free_member_addresses();
  std::list<Process> members;
  for (const std::size_t i : {(sender + 1) % 3, (sender + 2) % 3, sender}) {
    std::vector<std::string> words{std::filesystem::absolute(program), kLibraryMember,
                                   std::string(wire::words_for(typed.policy)), folder.path() + "/" + std::to_string(i),
                                   addresses[i]};
    words.insert(words.end(), addresses.begin(), addresses.end());
    words.push_back(std::to_string(typed.megabytes));
    if (i == sender)
      words.insert(words.end(),
                   {std::to_string(in_flight), std::to_string(typed.size), std::to_string(typed.length.count()),
                    std::to_string(members.front().pid()), std::to_string(members.back().pid())});
    members.emplace_back(ProcessOptions{words, log});
  }
  wait_until(
      typed.length + 30s, [&] { return !std::ranges::all_of(members, &Process::alive); }, 50ms);
  const std::string output = text_of_file(log);
  LibraryFigures figures;
  if (!(std::istringstream(output) >> figures.rate >> figures.cpu_us >> figures.p50_us >> figures.p99_us))
    cli::fail_with(cli::Exit::internal, "the members have reported no result: " +
                                            (output.empty() ? "check that " + program + " runs" : output));
  return figures;
}

NamedFigures measure_library(const LibraryTyped& typed, const std::string& program) {
  const auto full = measure_group(typed, program, typed.in_flight, 0);
  const auto leader = measure_group(typed, program, 1, 0);
  const auto follower = measure_group(typed, program, 1, 1);
  return {{"commands a second, " + std::to_string(typed.in_flight) + " in flight", full.rate},
          {"at that rate: CPU time a command, us", full.cpu_us},
          {"at that rate: 99 %, us", full.p99_us},
          {"one at a time on the leader: CPU time, us", leader.cpu_us},
          {"one at a time on the leader: median, us", leader.p50_us},
          {"one at a time on a follower: CPU time, us", follower.cpu_us},
          {"one at a time on a follower: median, us", follower.p50_us}};
}

cli::Exit run_library(const Context& context, const LibraryTyped& typed) {
  context.refuse_running_cluster("library starts its own members");
  if (typed.program == LibraryTyped{}.program) warn_of_quick_build({});
  const auto measure = [&](std::size_t run, bool today) {
    context.say(run_of(run, typed.runs));
    return measure_library(typed, today ? typed.program : typed.against);
  };
  context.show({measure_versions("library", !typed.against.empty(), typed.runs, measure)});
  return cli::Exit::ok;
}

}  // namespace

void add_library_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "library", kLibraryAbout, run_library);
  add_repetition_options(command, typed.runs, typed.length);
  add_number(command, "--in-flight", typed.in_flight, 1, 65'536, "Keep N commands in flight");
  add_number(command, "--size", typed.size, 1, 65'536, "Send commands of N bytes");
  add_number(command, "--state", typed.megabytes, 0, 1000, "Write to the example store, with N MB in it");
  add_policy_option(command, typed.policy);
  add_dir_option(command, typed.place);
  command
      .add_option("--member-program", typed.program,
                  "Run this build of tools/bench/library (default: the one in gavel-bench)")
      ->type_name("FILE");
  command.add_option("--against", typed.against, "Compare with this build of it, for an earlier library")
      ->type_name("FILE");
}

}  // namespace gavel::bench
