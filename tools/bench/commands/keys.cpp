// keys: what a house key costs, and what its limits are worth when others flood.
#include <map>

#include "client/print/options.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/figures/median.hpp"
#include "tools/bench/load/bids_run.hpp"
#include "tools/bench/load/flood.hpp"
#include "tools/bench/runs/idle.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kKeysAbout =
    "Measure clusters without a house key and with one, in turns; and a bidder while a hundred others flood\n\n"
    "Examples:\n"
    "  gavel-bench keys\n"
    "  gavel-bench keys --runs 5 --for 5s -o json";

struct KeysTyped {
  std::size_t runs = 3;
  std::string length = "3s";
};

using KeyFigures = std::vector<std::pair<std::string, double>>;

KeyFigures measure_cluster(TargetOptions options, bool keyed, Duration length) {
  options.own.draws_key = keyed;
  Target target(options);
  const Duration warm_up = std::min<Duration>(length, 500ms);
  double idle = 0;
  for (const IdleNode& node : measure_idle(target, 4 * warm_up, length)) idle += node.cpu_percent;

  BidsRun run(target, {});
  const auto full = run.measure({.in_flight = 512, .share = 64, .warm_up = warm_up, .length = length});
  const auto alone = run.measure({.warm_up = warm_up, .length = length}, 1);
  // A flood has used up what it may send at once within two seconds.
  const LoadOptions calm{.share = 32, .rate = 100, .warm_up = 4 * warm_up, .length = length};
  const auto quiet = run.measure(calm, 3);
  const Flood flood(run.crowd(calm, 0), run.auctions().front().group);
  const auto flooded = run.measure(calm, 3);

  const auto micros = [](const Measured& one, double percent) {
    return static_cast<double>(one.load.latencies.percentile(percent).count());
  };
  return {{"bids a second, 512 in flight", full.load.per_second()},
          {"nodes' processor time a bid, us", full.node_cpu_us().value_or(0)},
          {"one bid at a time: median, us", micros(alone, 50)},
          {"idle nodes, % of a core", idle},
          {"100 bids a second: median, us", micros(quiet, 50)},
          {"100 bids a second: 99 %, us", micros(quiet, 99)},
          {"in a flood: median, us", micros(flooded, 50)},
          {"in a flood: 99 %, us", micros(flooded, 99)},
          {"in a flood: bids that failed", static_cast<double>(flooded.load.failed + flooded.load.unanswered)}};
}

cli::Exit compare_keys(const Context& context, const KeysTyped& typed) {
  const Duration length = length_option("--for", typed.length);
  if (context.target.given || !context.target.settings.key.empty())
    cli::fail_with(cli::Exit::usage,
                   "keys starts clusters of its own, and draws their key: name no cluster, and no --key");
  std::map<bool, std::vector<KeyFigures>> runs;
  for (std::size_t run = 1; run <= typed.runs; ++run)
    for (const bool keyed : {false, true}) {
      context.say("run " + std::to_string(run) + " of " + std::to_string(typed.runs) +
                  (keyed ? ", with a key" : ", without a key"));
      runs[keyed].push_back(measure_cluster(context.target, keyed, length));
    }
  cli::Section section{
      "keys", {{"what", "WHAT"}, {"plain", "WITHOUT"}, {"keyed", "WITH A KEY"}, {"ratio", "RATIO"}}, {}, ""};
  for (std::size_t i = 0; i < runs[false].front().size(); ++i) {
    const auto middle = [&](bool keyed) {
      std::vector<double> values;
      for (const KeyFigures& figures : runs[keyed]) values.push_back(figures[i].second);
      return median(values);
    };
    const double plain = middle(false);
    const double keyed = middle(true);
    section.rows.push_back({{"what", runs[false].front()[i].first},
                            {"plain", rounded(plain)},
                            {"keyed", rounded(keyed)},
                            {"ratio", plain > 0 ? cli::Row(rounded(keyed / plain)) : cli::Row()}});
  }
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_keys_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("keys", kKeysAbout);
  auto typed = std::make_shared<KeysTyped>();
  command->add_option("--runs", typed->runs, "How often each is measured; the medians are compared")
      ->check(CLI::Range(1, 1000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command->add_option("--for", typed->length, "How long each load lasts")->capture_default_str()->type_name("DURATION");
  add_cluster_options(*command, context, 3);
  command->callback(
      [&context, typed] { context.action = [&context, typed] { return compare_keys(context, *typed); }; });
}

}  // namespace gavel::bench
