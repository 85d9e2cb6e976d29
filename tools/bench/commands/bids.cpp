// bids: from a bidder's command to the answer that a majority holds it; once, or over a sweep of rates.
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/commands/load_options.hpp"
#include "tools/bench/load/sweep.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kBidsAbout =
    "Measure the end-to-end throughput, latency and CPU time of bids\n\n"
    "Examples:\n"
    "  gavel-bench bids                               three temporary nodes, 512 bids in flight\n"
    "  gavel-bench bids --in-flight 1 --clients 1     one bid at a time\n"
    "  gavel-bench bids --lots 500                    bids on 500 lots of one sale\n"
    "  gavel-bench bids --rate 2000 --for 30s         2,000 bids per second\n"
    "  gavel-bench bids --sweep auto --plot bids.svg  latency at up to 90 % of peak throughput\n"
    "  gavel-bench bids --nodes 5 --durability memory -o json\n"
    "  gavel-bench bids --node 127.0.0.1:7401         a running cluster";

struct BidsTyped {
  TypedLoad load;
  std::string sweep, plot;
};

cli::Row head(const Context& context, const BidsOptions& options, const LoadOptions& load, std::size_t body_size) {
  const bool own = !context.target.given;
  return {{"nodes", own ? cli::Row(context.target.own.nodes) : cli::Row()},
          {"durability", own ? cli::Row(context.target.own.durability) : cli::Row()},
          {"auctions", options.lots == 0 ? options.auctions : 0},
          {"clients", options.clients},
          {"in_flight", load.rate > 0 ? cli::Row() : cli::Row(load.in_flight)},
          {"rate", load.rate > 0 ? cli::Row(load.rate) : cli::Row()},
          {"size", body_size}};
}

/// The rates to measure at; the highest throughput is looked for first if they are to follow from it.
std::vector<double> rates_of(const Context& context, const BidsTyped& typed, const BidsOptions& options, BidsRun& run) {
  const auto parsed = parse_rates(typed.sweep);
  if (!parsed->empty()) return *parsed;
  LoadOptions full = options.load;
  full.rate = 0;
  full.length = std::min<Duration>(full.length, 3s);
  const double highest = run.measure(full).load.per_second();
  context.say("peak throughput: " + short_number(highest) + " per second");
  return rates_up_to(highest);
}

std::vector<SweepPoint> sweep(const Context& context, const BidsTyped& typed, const BidsOptions& options,
                              BidsRun& run) {
  std::vector<SweepPoint> points;
  for (const double rate : rates_of(context, typed, options, run)) {
    LoadOptions load = options.load;
    load.rate = rate;
    load.share = kMostOfOneSession;
    points.push_back({rate, run.measure(load)});
    context.say(short_number(rate) + " per second: p50 " +
                std::to_string(points.back().measured.load.latencies.percentile(50).count()) + " us");
  }
  return points;
}

void check_together(const BidsTyped& typed) {
  if (!typed.plot.empty() && typed.sweep.empty())
    cli::fail_with(cli::Exit::usage, "--plot requires --sweep RATES or --sweep auto");
  if (typed.sweep.empty()) return;
  if (const auto rates = parse_rates(typed.sweep); !rates)
    cli::fail_with(cli::Exit::usage, "--sweep: " + rates.error().message);
  if (typed.load.rate > 0) cli::fail_with(cli::Exit::usage, "--sweep and --rate cannot be combined; choose one");
}

cli::Exit bids(const Context& context, const BidsTyped& typed) {
  check_together(typed);
  const BidsOptions options = understand(typed.load);
  if (!typed.plot.empty()) check_writable("--plot", typed.plot);
  Target target(context.target);
  context.say("the cluster is ready");
  BidsRun run(target, options);
  run.say = context.progress();
  std::vector<cli::Row> rows;
  const auto tell = [&](const LoadOptions& load, const Measured& measured) {
    rows.push_back(head(context, options, load, run.body_size()));
    rows.back().update(row(measured));
    if (options.lots > 0) rows.back()["lots"] = options.lots;
  };
  std::vector<SweepPoint> points;
  if (typed.sweep.empty()) {
    tell(options.load, run.measure(options.load));
    rows.back()["verdicts"] = run.verdicts();
  } else {
    points = sweep(context, typed, options, run);
    for (const SweepPoint& point : points) {
      LoadOptions load = options.load;
      load.rate = point.rate;
      tell(load, point.measured);
    }
  }
  std::vector<cli::Column> columns{{"in_flight", "IN FLIGHT"}, {"rate", "RATE"}};
  for (auto& column : measured_columns()) columns.push_back(column);
  context.show({{"bids", columns, rows, ""}});
  if (points.empty()) return cli::Exit::ok;
  const Plot plot = latency_plot("bids: latency over load", points);
  if (!typed.plot.empty()) write_file(typed.plot, svg(plot));
  context.draw(plot);
  return cli::Exit::ok;
}

}  // namespace

void add_bids_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "bids", kBidsAbout, bids);
  add_load_options(command, typed.load);
  add_bid_options(command, typed.load);
  command.add_option("--sweep", typed.sweep, "Measure at each of these rates (1000,2000,5000), or auto")
      ->type_name("RATES");
  command.add_option("--plot", typed.plot, "Write an SVG chart of latency against load")->type_name("FILE");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
