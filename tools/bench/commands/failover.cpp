// failover: from the death of an auction's leader to the next acknowledged bid.
#include "tools/bench/runs/failover.hpp"

#include <cmath>

#include "client/print/options.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/report/figures.hpp"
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
  cli::Section section{
      "runs", {{"run", "RUN"}, {"killed", "KILLED"}, {"gap_ms", "GAP ms"}, {"silence_ms", "SILENCE ms"}}, {}, ""};
  if (options.sync_delay) section.columns.push_back({"slow", "SLOW DISKS"});
  if (options.domains != 0) section.columns.push_back({"slowest_ms", "SLOWEST ms"});
  for (std::size_t i = 0; i < figures.runs.size(); ++i) {
    section.rows.push_back({{"run", i + 1},
                            {"killed", figures.runs[i].killed},
                            {"gap_ms", milliseconds(figures.runs[i].gap)},
                            {"silence_ms", milliseconds(figures.runs[i].silence)},
                            {"slowest_ms", milliseconds(figures.runs[i].slowest)}});
    if (options.sync_delay) section.rows.back()["slow"] = figures.runs[i].slow;
  }
  return section;
}

cli::Section summary_section(const FailoverFigures& figures) {
  return {"summary",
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
            {"doubled", figures.doubled}}},
          ""};
}

FailoverFigures run_failovers(Context& context, const FailoverOptions& options) {
  const auto say = [&](const std::string& text) { context.say(text); };
  if (options.sync_delay) return measure_slow_failover(context.target, options, say);
  prepare_for_failover(context.target.own);
  if (options.domains != 0) prepare_domains(context.target.own, options.domains);
  Target target(context.target);
  return measure_failover(target, options, say);
}

cli::Exit failover(Context& context, const FailoverOptions& options) {
  if (context.target.given)
    cli::fail_with(
        cli::Exit::usage,
        "failover kills nodes, so it requires a temporary cluster; omit --node, --cluster and the beacon options");
  const auto figures = run_failovers(context, options);
  context.show({runs_section(figures, options), summary_section(figures)});
  return figures.lost + figures.doubled == 0 ? cli::Exit::ok : cli::Exit::internal;
}

}  // namespace

void add_failover_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("failover", kFailoverAbout);
  auto options = std::make_shared<FailoverOptions>();
  command->add_option("--runs", options->runs, "Kill the leader N times")
      ->check(args::Range(1, 10'000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command
      ->add_option("--rate", options->rate,
                   "Send N bids per second (default: half of peak throughput, or 100 with --sync-delay)")
      ->check(args::Range(1.0, 1e7).description(""))
      ->type_name("R");
  command->add_option("--lots", options->lots, "Bid in a sale of N lots (1 to 5000) instead of an auction")
      ->check(args::Range(1, 5000).description(""))
      ->type_name("N");
  auto* domains =
      command
          ->add_option("--domains", options->domains,
                       "Start two nodes in each of N failure domains (3 to 7), and freeze the leader's whole domain")
          ->check(args::Range(3, 7).description(""))
          ->type_name("N");
  auto* delay = app.keep<std::string>();
  command->add_option("--delay", *delay, "Delay each message between two domains by this long (default: 70ms)")
      ->needs(domains)
      ->type_name("TIME");
  auto* sync_delay = app.keep<std::string>();
  auto* slow =
      command
          ->add_option(
              "--sync-delay", *sync_delay,
              "Start three nodes with default timing, and add this long (up to 2s) to each disk sync of a survivor")
          ->excludes(domains)
          ->type_name("TIME");
  command->add_option("--slow-survivors", options->slow_survivors, "Delay the syncs of N survivors (1 or 2)")
      ->check(args::Range(1, 2).description(""))
      ->needs(slow)
      ->capture_default_str()
      ->type_name("N");
  add_cluster_options(*command, context, 5);
  for (args::Option* option : command->get_options()) {
    if (option->check_lname("nodes")) domains->excludes(option);
    if (option->check_lname("nodes") || option->check_lname("durability")) slow->excludes(option);
  }
  command->callback([&context, options, delay, sync_delay] {
    context.action = [&context, options, delay, sync_delay] {
      if (!sync_delay->empty()) options->sync_delay = sync_delay_option(*sync_delay);
      if (!delay->empty()) options->delay = cli::duration_option("--delay", *delay);
      return failover(context, *options);
    };
  });
}

}  // namespace gavel::bench
