// released: today's node beside another build of it.
#include <algorithm>
#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/runs/idle.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kReleasedAbout =
    "Compare an older gavel-node with the current one on accepted bids in a sale\n\n"
    "Examples:\n"
    "  gavel-bench released --node-program old/gavel-node\n"
    "  gavel-bench released --node-program old/gavel-node --at-least 0.95     for git bisect run";

struct ReleasedTyped {
  std::size_t runs = 5;
  Duration length = 2s;
  double at_least = 0;
};

constexpr std::size_t kComparedLots = 500;

/// Each load gets a new cluster, because the cost of a snapshot grows with the bids that a sale already has.
Measured measure_accepted(const TargetOptions& options, std::size_t clients, const LoadOptions& load) {
  Target target(options);
  measure_idle(target, std::min<Duration>(load.length, 1s), 1ms);  // The nodes prepare their log files meanwhile.
  return BidsRun(target, {.bidding = {.amounts = Amounts::rising}, .clients = clients, .lots = kComparedLots})
      .measure(load);
}

/// The first call sets `common_rate` to half of its best rate. That call measures the older node.
NamedFigures measure_in_sale(const TargetOptions& options, Duration length, double& common_rate) {
  NamedFigures figures = measure_basics(options, length, {}, kComparedLots, Amounts::rising);
  const Duration warm_up = std::min<Duration>(length, 500ms);
  double best = figures.front().second;
  for (const std::size_t clients : {32U, 128U}) {
    const auto deep = measure_accepted(options, clients,
                                       {.in_flight = 64 * clients, .share = 64, .warm_up = warm_up, .length = length});
    best = std::max(best, deep.load.per_second() * accepted_percent(deep) / 100);
  }
  const auto steady =
      measure_accepted(options, 16, {.share = 64, .rate = 0.4 * best, .warm_up = warm_up, .length = length});
  figures.insert(figures.end(), {{"bids a second, best of 512, 2,048 and 8,192 in flight", best},
                                 {"at 40 % of its best rate: median, us", micros_of(steady, 50)},
                                 {"at 40 % of its best rate: 99 %, us", micros_of(steady, 99)},
                                 {"at 40 % of its best rate: 99 %, in medians",
                                  micros_of(steady, 99) / std::max(micros_of(steady, 50), 1.0)}});
  const auto deep =
      measure_accepted(options, 64, {.in_flight = 4096, .share = 64, .warm_up = warm_up, .length = length});
  const double deep_rate = deep.load.per_second() * accepted_percent(deep) / 100;
  if (common_rate == 0) common_rate = std::max(best, deep_rate) / 2;
  const auto half =
      measure_accepted(options, 16, {.share = 64, .rate = common_rate, .warm_up = warm_up, .length = length});
  figures.insert(figures.end(),
                 {{"bids a second, 4,096 in flight", deep_rate},
                  {"half of the older node's best rate", common_rate},
                  {"at that rate: median, us", micros_of(half, 50)},
                  {"at that rate: 99 %, us", micros_of(half, 99)},
                  {"at that rate: a node's memory, MB", static_cast<double>(half.node_rss.value_or(0)) / 1e6}});
  return figures;
}

cli::Exit compare_released(const Context& context, const ReleasedTyped& typed) {
  context.refuse_running_cluster("released starts temporary clusters");
  if (std::isnan(typed.at_least))
    cli::fail_with(cli::Exit::usage, "--at-least: invalid ratio 'nan': expected a number");
  double common_rate = 0;
  const auto measure = [&](std::size_t run, bool today) {
    context.say(run_of(run, typed.runs) + (today ? ", current version" : ", older version"));
    TargetOptions options = context.target;
    if (today) options.own.program.clear();
    return measure_in_sale(options, typed.length, common_rate);
  };
  const auto section = measure_versions("released", true, typed.runs, measure);
  context.show({section});
  if (section.rows.front()["ratio"] < typed.at_least)
    cli::fail_with(cli::Exit::rejected,
                   "the throughput ratio of the current node to the older one is below --at-least");
  return cli::Exit::ok;
}

}  // namespace

void add_released_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "released", kReleasedAbout, compare_released);
  add_repetition_options(command, typed.runs, typed.length);
  add_number(command, "--at-least", typed.at_least, 0.0, 1000.0, "Exit with code 3 if the throughput ratio is below N");
  add_cluster_options(command, context, 3);
  command.find_option("--node-program")
      ->required()
      ->description("Compare this older gavel-node with the one next to gavel-bench");
}

}  // namespace gavel::bench
