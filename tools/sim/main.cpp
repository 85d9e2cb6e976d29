// gavel-sim: the ordering protocol under virtual time, network and disks, one history a seed, every invariant checked
// after every step. Exit code 0 if all held, 1 if one was violated, 2 for a wrong call.
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <iterator>
#include <string>

#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/hosting/mistakes.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/order/mistakes.hpp"
#include "node/services/mistakes.hpp"
#include "node/services/sql/mistakes.hpp"
#include "tests/sim/cluster/drills.hpp"
#include "tests/sim/scenario.hpp"
#include "tools/sim/report.hpp"

namespace gavel::sim {
namespace {

constexpr const char* kExamples =
    "Examples:\n"
    "  gavel-sim --seeds 1..2000 --jobs 4       simulate 2,000 seeds\n"
    "  gavel-sim --seeds 17..17 --narrate       print the events of one seed\n"
    "  gavel-sim --seeds 1..100 --mode damage   lose disks frequently\n"
    "  gavel-sim --seeds 1..100 --faults none   run without faults\n"
    "  gavel-sim --trace FILE                   play a scenario from tests/trace\n";

struct Arguments {
  std::string seeds = "1..100";
  std::string faults = "all";
  std::string mode = "by seed";
  std::string policy = "by seed";
  std::string mistake;
  std::string output = "table";
  std::size_t nodes = 0;
  std::string trace;
  bool update = false;
  bool list = false;
  Campaign campaign;
};

Result<void> read_seeds(const std::string& text, Campaign& campaign) {
  const auto dots = text.find("..");
  try {
    std::size_t used = 0;
    campaign.first = std::stoull(text, &used);
    campaign.last = campaign.first;
    if (dots == std::string::npos && used == text.size()) return {};
    if (used == dots) {
      campaign.last = std::stoull(text.substr(dots + 2), &used);
      if (used == text.size() - dots - 2 && campaign.last >= campaign.first) return {};
    }
  } catch (const std::exception&) {
  }
  return fail("--seeds: invalid value '" + text + "': expected a number or a range A..B");
}

Result<void> read_mistake([[maybe_unused]] const std::string& name) {
#ifdef GAVEL_MISTAKE_OPTION
#define X(mistake, text) \
  if (name == #mistake) return active_mistake<order::Mistake> = order::Mistake::mistake, Result<void>{};
  GAVEL_MISTAKES(X)
#undef X
#define X(mistake, text) \
  if (name == #mistake) return active_mistake<cluster::Mistake> = cluster::Mistake::mistake, Result<void>{};
  GAVEL_CLUSTER_MISTAKES(X)
#undef X
#define X(mistake, text) \
  if (name == #mistake) return active_mistake<hosting::Mistake> = hosting::Mistake::mistake, Result<void>{};
  GAVEL_HOSTING_MISTAKES(X)
#undef X
#define X(mistake, text) \
  if (name == #mistake) return active_mistake<shop::Mistake> = shop::Mistake::mistake, Result<void>{};
  GAVEL_SHOP_MISTAKES(X)
#undef X
#define X(mistake, text) \
  if (name == #mistake) return active_mistake<sale::Mistake> = sale::Mistake::mistake, Result<void>{};
  GAVEL_SALE_MISTAKES(X)
  GAVEL_BILLING_MISTAKES(X)
#undef X
  return fail("unknown injected bug '" + name + "'; see --list");
#else
  return fail("--mistake requires gavel-sim-mutants; build the CMake target of that name");
#endif
}

Result<void> read(Arguments& arguments) {
  auto& campaign = arguments.campaign;
  if (auto seeds = read_seeds(arguments.seeds, campaign); !seeds) return seeds;
  const auto faults = parse_faults(arguments.faults);
  if (!faults) return tl::unexpected<Error>(faults.error());
  campaign.run.faults = *faults;
  if (arguments.mode != "by seed") {
    const auto mode = parse_mode(arguments.mode);
    if (!mode) return tl::unexpected<Error>(mode.error());
    campaign.run.mode = *mode;
  }
  if (arguments.policy != "by seed") {
    const auto policy = parse_policy(arguments.policy);
    if (!policy) return tl::unexpected<Error>(policy.error());
    campaign.run.policy = *policy;
  }
  if (!campaign.run.drill.empty() && find_drill(campaign.run.drill) == nullptr)
    return fail("unknown drill '" + campaign.run.drill + "'; see --list");
  if (arguments.nodes > 7 && !(campaign.run.mode && is_cluster(*campaign.run.mode)))
    return fail("a group has at most 7 voters; for more nodes, choose a cluster mode, such as --mode house");
  if (arguments.nodes > 0) campaign.run.nodes = arguments.nodes;
  if (campaign.run.narrate) campaign.jobs = 1;
  return arguments.mistake.empty() ? Result<void>{} : read_mistake(arguments.mistake);
}

void list() {
  std::printf("modes\n");
  for (std::size_t i = 0; i < kModes; ++i)
    std::printf("  %-12s %s\n", name_of(static_cast<Mode>(i)), text_of(static_cast<Mode>(i)));
  std::printf("drills\n");
  for (const Drill& drill : all_drills()) std::printf("  %-16s %s\n", drill.name, drill.text);
  std::printf("faults\n");
  for (std::size_t i = 0; i < kFaults; ++i)
    std::printf("  %-12s %s\n", std::string(name_of(static_cast<Fault>(i))).c_str(),
                std::string(text_of(static_cast<Fault>(i))).c_str());
#ifdef GAVEL_MISTAKE_OPTION
  std::printf("mistakes\n");
#define X(mistake, text) std::printf("  %-30s %s\n", #mistake, text);
  GAVEL_MISTAKES(X)
  GAVEL_CLUSTER_MISTAKES(X)
  GAVEL_HOSTING_MISTAKES(X)
  GAVEL_SHOP_MISTAKES(X)
  GAVEL_SALE_MISTAKES(X)
  GAVEL_BILLING_MISTAKES(X)
#undef X
#endif
}

int trace(const Arguments& arguments) {
  std::ifstream in(arguments.trace);
  if (!in) return std::cerr << "gavel-sim: cannot read " << arguments.trace << "\n", 2;
  const auto scenario = parse_scenario({std::istreambuf_iterator<char>(in), {}});
  const auto narration = play_scenario(scenario.script);
  if (!narration) return std::cerr << "gavel-sim: " << narration.error().message << "\n", 1;
  std::cout << *narration;
  if (arguments.update) {
    std::ofstream(arguments.trace) << with_narration(scenario, *narration);
    return 0;
  }
  if (*narration == scenario.expected) return 0;
  std::cerr << "gavel-sim: the output differs from " << arguments.trace << "; pass --update to accept it\n";
  return 1;
}

int run(const Arguments& arguments) {
  const auto begun = std::chrono::steady_clock::now();
  const bool terminal = ::isatty(STDERR_FILENO) != 0;
  const auto total = arguments.campaign.last - arguments.campaign.first + 1;
  const auto result = run_all(arguments.campaign, [&](std::uint64_t done, std::size_t failed) {
    if (terminal && (done % 16 == 0 || done == total))
      std::fprintf(stderr, "\r%llu of %llu runs, %zu violations%s", static_cast<unsigned long long>(done),
                   static_cast<unsigned long long>(total), failed, done == total ? "\n" : "");
  });
  const auto seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
  std::cout << (arguments.output == "json" ? json_of(arguments.campaign, result, seconds)
                                           : table_of(arguments.campaign, result, seconds));
  return result.failures.empty() ? 0 : 1;
}
}  // namespace
}  // namespace gavel::sim

int main(int argc, char** argv) {
  gavel::sim::Arguments arguments;
  gavel::args::Command app("Simulate the ordering protocol under faults, and check its invariants.", "gavel-sim");
  app.set_version_flag("--version", std::string("gavel-sim ") + gavel::kVersion);
  app.footer(gavel::sim::kExamples);
  app.add_option("--seeds", arguments.seeds, "Run the seeds A..B")->capture_default_str();
  app.add_option("--nodes", arguments.nodes, "Start with N nodes, of which up to 7 vote (default: chosen by the seed)")
      ->check(gavel::args::Range(1, 9));
  app.add_option("--faults", arguments.faults, "Inject these faults: all, none, or a comma-separated list (see --list)")
      ->capture_default_str();
  app.add_option("--mode", arguments.mode, "Choose what the faults target (see --list)")->capture_default_str();
  app.add_option("--script", arguments.campaign.run.script, "Play a file from tests/sim/scripts instead of a mode");
  app.add_option("--drill", arguments.campaign.run.drill, "Run scripted cluster faults instead of a mode (see --list)");
  app.add_option("--policy", arguments.policy, "Set the ordering policy: sequencer, rotating or raft")
      ->capture_default_str();
  app.add_option("--jobs", arguments.campaign.jobs, "Run N processes in parallel")
      ->capture_default_str()
      ->check(gavel::args::Range(1, 256));
  app.add_option("--mistake", arguments.mistake, "Enable an injected bug (gavel-sim-mutants only)");
  app.add_flag("--narrate", arguments.campaign.run.narrate, "Print the events of each run");
  app.add_flag("--messages", arguments.campaign.run.show_messages, "Print every message too (with --narrate)");
  app.add_flag("--stop", arguments.campaign.stop, "Stop at the first violation");
  app.add_option("--trace", arguments.trace, "Play a scenario file, and compare the output with the file");
  app.add_flag("--update", arguments.update, "Write the output to the scenario file (with --trace)");
  app.add_flag("--list", arguments.list, "List modes, drills and faults");
  app.add_option("-o,--output", arguments.output, "Set the output format: table or json")
      ->capture_default_str()
      ->check(gavel::args::IsMember({"table", "json"}));
  if (const auto stop = app.parse(argc, argv)) return stop->report();
  if (arguments.list) return gavel::sim::list(), 0;
  if (!arguments.trace.empty()) return gavel::sim::trace(arguments);
  if (const auto ok = gavel::sim::read(arguments); !ok) {
    std::cerr << "gavel-sim: " << ok.error().message << "\n";
    return 2;
  }
  return gavel::sim::run(arguments);
}
