// failover: from the death of an auction's leader to the next acknowledged bid.
#include "tools/bench/runs/failover.hpp"

#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/runs/domains.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kFailoverAbout =
    "Kill an auction's leader repeatedly, and measure the time until a new bid is acknowledged\n\n"
    "Examples:\n"
    "  gavel-bench failover                           50 failovers at half of peak throughput\n"
    "  gavel-bench failover --runs 10 --rate 1000 -o json\n"
    "  gavel-bench failover --sync-delay 400ms --runs 6   one of the two survivors has a slow disk\n"
    "  gavel-bench failover --domains 3 --lots 20     lose a whole site, with 70 ms between sites";

double milliseconds(Duration duration) { return rounded(static_cast<double>(duration.count()) / 1e3); }

cli::Section runs_section(const FailoverFigures& figures, const FailoverOptions& options) {
  auto section =
      table("runs", {{"run", "RUN"}, {"killed", "KILLED"}, {"gap_ms", "GAP ms"}, {"silence_ms", "SILENCE ms"}});
  if (options.sync_delay > 0s) section.columns.push_back({"slow", "SLOW DISKS"});
  if (options.domains != 0) section.columns.push_back({"slowest_ms", "SLOWEST ms"});
  for (std::size_t i = 0; i < figures.runs.size(); ++i) {
    section.rows.push_back({{"run", i + 1},
                            {"killed", figures.runs[i].killed},
                            {"gap_ms", milliseconds(figures.runs[i].gap)},
                            {"silence_ms", milliseconds(figures.runs[i].silence)},
                            {"slowest_ms", milliseconds(figures.runs[i].slowest)}});
    if (options.sync_delay > 0s) section.rows.back()["slow"] = figures.runs[i].slow;
  }
  return section;
}

cli::Section summary_section(const FailoverFigures& figures) {
  return table("summary",
               {{"runs", "RUNS"},
                {"rate", "BIDS/S"},
                {"median_ms", "MEDIAN ms"},
                {"worst_ms", "WORST ms"},
                {"acknowledged", "ACCEPTED"},
                {"lost", "LOST"},
                {"doubled", "DOUBLED"}},
               {{{"runs", figures.runs.size()},
                 {"rate", std::llround(figures.rate)},
                 {"median_ms", rounded(figures.median_ms())},
                 {"worst_ms", rounded(figures.worst_ms())},
                 {"acknowledged", figures.acknowledged},
                 {"lost", figures.lost},
                 {"doubled", figures.doubled}}});
}

FailoverFigures run_failovers(const Context& context, const FailoverOptions& options) {
  TargetOptions cluster = context.target;
  if (options.sync_delay > 0s) return measure_slow_failover(cluster, options, context.progress());
  prepare_for_failover(cluster.own);
  if (options.domains != 0) prepare_domains(cluster.own, options.domains);
  Target target(cluster);
  return measure_failover(target, options, context.progress());
}

cli::Exit failover(const Context& context, const FailoverOptions& options) {
  context.refuse_running_cluster("failover kills nodes, so it requires a temporary cluster");
  const auto figures = run_failovers(context, options);
  context.show({runs_section(figures, options), summary_section(figures)});
  return figures.lost + figures.doubled == 0 ? cli::Exit::ok : cli::Exit::internal;
}

}  // namespace

void add_failover_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "failover", kFailoverAbout, failover);
  add_number(command, "--runs", typed.runs, 1, 10'000, "Kill the leader N times");
  add_number(command, "--rate", typed.rate, 1.0, 1e7,
             "Send N bids per second (default: half of peak throughput, or 100 with --sync-delay)");
  add_number(command, "--lots", typed.lots, 1, 5000, "Bid in a sale of N lots (1 to 5000) instead of an auction");
  auto* domains =
      add_number(command, "--domains", typed.domains, 3, 7,
                 "Start two nodes in each of N failure domains (3 to 7), and freeze the leader's whole domain");
  add_duration(command, "--delay", typed.delay, "Delay each message between two domains by this long", 0s)
      ->needs(domains);
  auto* slow = add_duration(
      command, "--sync-delay", typed.sync_delay,
      "Start three nodes with default timing, and add this long (up to 2s) to each disk sync of a survivor", 1us,
      kLongestSyncDelay);
  add_number(command, "--slow-survivors", typed.slow_survivors, 1, 2, "Delay the syncs of N survivors (1 or 2)")
      ->needs(slow);
  add_cluster_options(command, context, 5);
  domains->excludes(command.find_option("--nodes"));
  for (const char* other : {"--domains", "--nodes", "--durability"}) slow->excludes(command.find_option(other));
}

}  // namespace gavel::bench
