// The command `library`.
#include <array>
#include <fstream>
#include <iterator>
#include <list>
#include <sstream>
#include <thread>

#include "client/remote/connection.hpp"
#include "common/bus/bus.hpp"
#include "tools/bench/cluster/build_warning.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/figures/median.hpp"
#include "tools/bench/library/member.hpp"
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
  std::string length = "1s";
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

/// The first one founds the group.
std::vector<std::string> three_free_addresses() {
  std::array<std::unique_ptr<bus::Bus>, 3> taken;
  std::vector<std::string> addresses;
  for (auto& each : taken) {
    bus::BusOptions options;
    options.beacon.enabled = false;
    auto opened = bus::Bus::open(options);
    if (!opened) cli::fail_with(cli::Exit::internal, opened.error().message);
    each = *std::move(opened);
    addresses.push_back(bus::to_text(*bus::parse_endpoint(each->endpoints().client)));
  }
  std::sort(addresses.begin(), addresses.end());
  return addresses;
}

LibraryFigures measure_group(const LibraryTyped& typed, const std::string& program, std::size_t in_flight,
                             std::size_t sender) {
  const Duration length = length_option("--for", typed.length);
  const struct Folder {
    std::filesystem::path path;
    ~Folder() {
      std::error_code ignored;
      std::filesystem::remove_all(path, ignored);
    }
  } folder{fresh_directory(typed.place)};
  const auto addresses = three_free_addresses();
  std::list<NodeProcess> members;
  for (const std::size_t i : {(sender + 1) % 3, (sender + 2) % 3, sender}) {
    std::vector<std::string> words{program, kLibraryMember, std::string(wire::words_for(typed.policy)),
                                   folder.path / std::to_string(i), addresses[i]};
    words.insert(words.end(), addresses.begin(), addresses.end());
    if (i == sender)
      words.insert(words.end(), {std::to_string(in_flight), std::to_string(typed.size), std::to_string(length.count()),
                                 std::to_string(members.front().pid()), std::to_string(members.back().pid())});
    members.emplace_back(words, folder.path / "output");
  }
  const TimePoint limit = bus::steady_now() + length + 30s;
  while (std::ranges::all_of(members, &NodeProcess::alive) && bus::steady_now() < limit) {
    if (cli::interrupted()) cli::fail_with(cli::Exit::interrupted, "interrupted");
    std::this_thread::sleep_for(50ms);
  }
  std::ifstream file(folder.path / "output");
  const std::string output(std::istreambuf_iterator<char>(file), {});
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
  if (context.target.given)
    cli::fail_with(cli::Exit::usage, "library starts its own members; omit --node, --cluster and the beacon options");
  if (typed.program == LibraryTyped{}.program) warn_of_quick_build({});
  const auto measure = [&](std::size_t run, bool today) {
    context.say("run " + std::to_string(run) + " of " + std::to_string(typed.runs));
    return measure_library(typed, today ? typed.program : typed.against);
  };
  if (!typed.against.empty()) {
    context.show({compare_in_turns("library", {"released", "RELEASED"}, {"today", "TODAY"}, typed.runs, measure)});
    return cli::Exit::ok;
  }
  std::vector<NamedFigures> runs;
  for (std::size_t run = 1; run <= typed.runs; ++run) runs.push_back(measure(run, true));
  cli::Section section{"library", {{"what", "WHAT"}, {"today", "TODAY"}}, {}, ""};
  for (std::size_t i = 0; i < runs.front().size(); ++i) {
    std::vector<double> values;
    for (const NamedFigures& figures : runs) values.push_back(figures[i].second);
    section.rows.push_back({{"what", runs.front()[i].first}, {"today", rounded(median(values))}});
  }
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_library_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("library", kLibraryAbout);
  auto typed = std::make_shared<LibraryTyped>();
  const auto add_count = [command](const char* name, std::size_t& value, int most, const char* help) {
    command->add_option(name, value, help)
        ->check(args::Range(1, most).description(""))
        ->capture_default_str()
        ->type_name("N");
  };
  add_count("--runs", typed->runs, 1000, "Repeat each measurement N times and report the medians");
  add_count("--in-flight", typed->in_flight, 65'536, "Keep N commands in flight");
  add_count("--size", typed->size, 65'536, "Send commands of N bytes");
  command->add_option("--for", typed->length, "Run each measurement for this long")
      ->capture_default_str()
      ->type_name("DURATION");
  add_policy_option(*command, typed->policy);
  command
      ->add_option("--dir", typed->place,
                   "Store the data in this directory (default: the system's temporary directory)")
      ->type_name("DIR");
  command
      ->add_option("--member-program", typed->program,
                   "Run this build of tools/bench/library (default: the one in gavel-bench)")
      ->type_name("FILE");
  command->add_option("--against", typed->against, "Compare with this build of it, for an earlier library")
      ->type_name("FILE");
  command->callback([&context, typed] { context.action = [&context, typed] { return run_library(context, *typed); }; });
}

}  // namespace gavel::bench
