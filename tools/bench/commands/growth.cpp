// growth: what a bid costs at once and at ten times the auctions, the clients, the log.
#include "tools/bench/runs/growth.hpp"

#include "tools/bench/commands/commands.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kGrowthAbout =
    "Measure how the CPU time per bid changes with ten times the auctions, clients or log entries\n\n"
    "Examples:\n"
    "  gavel-bench growth\n"
    "  gavel-bench growth --turns 5 --for 5s --rate 2000 -o json";

cli::Exit growth(const Context& context, const GrowthOptions& options) {
  Target target(context.target);
  auto section = table("growth", {{"what", "WHAT"},
                                  {"small", "SMALL"},
                                  {"large", "LARGE"},
                                  {"small_cpu_us", "CPU us A BID"},
                                  {"large_cpu_us", "AT LARGE"},
                                  {"ratio", "RATIO"}});
  for (const Growth& one : measure_growth(target, options, context.progress()))
    section.rows.push_back({{"what", one.what},
                            {"small", one.small},
                            {"large", one.large},
                            {"small_cpu_us", rounded(one.small_cpu_us)},
                            {"large_cpu_us", rounded(one.large_cpu_us)},
                            {"ratio", rounded(one.ratio())}});
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_growth_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "growth", kGrowthAbout, growth);
  add_repetition_options(command, typed.turns, typed.length, "--turns");
  add_number(command, "--rate", typed.rate, 1.0, 1e7, "Send N bids per second");
  add_number(command, "--log", typed.log, 1, 10'000'000, "Fill the shorter log with N bids");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
