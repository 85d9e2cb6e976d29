// keys: measures the cost of encryption with a cluster key, and how well rate limits protect bids during a flood.
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/load/flood.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kKeysAbout =
    "Compare clusters with and without encryption, and measure bid latency while 100 clients flood them\n\n"
    "Examples:\n"
    "  gavel-bench keys\n"
    "  gavel-bench keys --lots 500\n"
    "  gavel-bench keys --runs 5 --for 5s -o json";

struct KeysTyped {
  std::size_t runs = 3;
  std::size_t lots = 0;
  Duration length = 3s;
};

NamedFigures measure_flood(BidsRun& run, Duration length) {
  const Duration warm_up = std::min<Duration>(length, 500ms);
  // The longer warm-up lets the flood use up its burst allowance, which lasts up to two seconds.
  const LoadOptions calm{.share = 32, .rate = 100, .warm_up = 4 * warm_up, .length = length};
  const auto quiet = run.measure(calm, 3);
  const Flood flood(run.crowd(calm, 0), run.group());
  const auto flooded = run.measure(calm, 3);

  return {{"100 bids a second: median, us", micros_of(quiet, 50)},
          {"100 bids a second: 99 %, us", micros_of(quiet, 99)},
          {"in a flood: median, us", micros_of(flooded, 50)},
          {"in a flood: 99 %, us", micros_of(flooded, 99)},
          {"in a flood: bids that failed", static_cast<double>(flooded.load.failed + flooded.load.unanswered)}};
}

cli::Exit compare_keys(const Context& context, const KeysTyped& typed) {
  if (context.target.given || !context.target.settings.key.empty())
    cli::fail_with(
        cli::Exit::usage,
        "keys starts temporary clusters with a new key; omit --key, --node, --cluster and the beacon options");
  const auto measure = [&](std::size_t run, bool keyed) {
    context.say(run_of(run, typed.runs) + (keyed ? ", with a key" : ", without a key"));
    TargetOptions options = context.target;
    options.own.draws_key = keyed;
    return measure_basics(
        options, typed.length, [&](BidsRun& bids) { return measure_flood(bids, typed.length); }, typed.lots);
  };
  context.show({compare_in_turns("keys", {"plain", "WITHOUT"}, {"keyed", "WITH A KEY"}, typed.runs, measure)});
  return cli::Exit::ok;
}

}  // namespace

void add_keys_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "keys", kKeysAbout, compare_keys);
  add_repetition_options(command, typed.runs, typed.length);
  add_number(command, "--lots", typed.lots, 1, 5000, "Bid in a sale of N lots (1 to 5000) instead of an auction");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
