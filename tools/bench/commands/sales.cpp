// sales: compares bidding on many lots and on one, and measures how fast a large sale loads among many sales.
#include <array>

#include "common/bus/clock.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/figures/median.hpp"
#include "tools/bench/load/bids_run.hpp"
#include "tools/bench/runs/idle.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kSalesAbout =
    "Compare bids on an auction, one lot and 500 lots, and measure a cluster with many sales\n\n"
    "Examples:\n"
    "  gavel-bench sales\n"
    "  gavel-bench sales --runs 5 --sales 200 -o json";

struct SalesTyped {
  std::size_t runs = 3;
  std::size_t sales = 100;
  Duration length = 3s;
};

void compare_lots(const Context& context, const SalesTyped& typed, Amounts amounts, cli::Section& section) {
  constexpr std::array<std::size_t, 3> kLots{0, 1, 500};
  constexpr std::array<const char*, 3> kFigures{"bids a second", "nodes' processor time a bid, us", "% accepted"};
  const std::string how = amounts == Amounts::race ? "race: " : "rising: ";
  BidsOptions options;
  options.bidding.amounts = amounts;
  if (amounts == Amounts::rising) options.clients = 1;  // Bids of several clients would arrive out of order.
  std::array<std::array<std::vector<double>, kLots.size()>, kFigures.size()> values;
  for (std::size_t run = 1; run <= typed.runs; ++run) {
    context.say(how + run_of(run, typed.runs));
    for (std::size_t i = 0; i < kLots.size(); ++i) {
      options.lots = kLots[i];
      Target target(context.target);
      const auto measured = BidsRun(target, options)
                                .measure({.in_flight = 512,
                                          .share = 512 / options.clients,
                                          .warm_up = std::min<Duration>(typed.length, 500ms),
                                          .length = typed.length});
      values[0][i].push_back(measured.load.per_second());
      values[1][i].push_back(measured.node_cpu_us().value_or(0));
      values[2][i].push_back(accepted_percent(measured));
    }
  }
  for (std::size_t i = 0; i < kFigures.size(); ++i) {
    const double one = median(values[i][1]);
    const double many = median(values[i][2]);
    section.rows.push_back({{"what", how + kFigures[i]},
                            {"auction", rounded(median(values[i][0]))},
                            {"one", rounded(one)},
                            {"many", rounded(many)},
                            {"ratio", i < 2 && one > 0 ? cli::Row(rounded(many / one)) : cli::Row()}});
  }
}

/// 2,000 bids in flight on five nodes.
NamedFigures measure_on_five(const Context& context, Duration length, BidsOptions options, const std::string& what) {
  TargetOptions five = context.target;
  five.own.nodes = directory::kMaxMembers + 1;
  Target target(five);
  options.clients = 40;
  const auto measured =
      BidsRun(target, options)
          .measure({.in_flight = 2000, .share = 50, .warm_up = std::min<Duration>(length, 1s), .length = length});
  return {{"2,000 " + what + " in flight: bids a second", measured.load.per_second()},
          {"nodes' processor time a bid, us", measured.node_cpu_us().value_or(0)},
          {"% accepted", accepted_percent(measured)}};
}

cli::Section compare_sales(const Context& context, const SalesTyped& typed) {
  return compare_in_turns("sales", {"one", "1 LOT"}, {"many", "20 SALES"}, typed.runs, [&](std::size_t run, bool many) {
    context.say("20 sales: " + run_of(run, typed.runs));
    return measure_on_five(context, typed.length,
                           {.bidding = {.with_maxima = 100}, .lots = many ? 300U : 1U, .sales = many ? 20U : 1U},
                           "maxima");
  });
}

/// Both sides accept every bid, and every sale has 500 lots.
cli::Section compare_equal_sales(const Context& context, const SalesTyped& typed) {
  return compare_in_turns(
      "equal_sales", {"one", "1 SALE"}, {"many", "20 SALES"}, typed.runs, [&](std::size_t run, bool many) {
        context.say("20 sales, rising bids: " + run_of(run, typed.runs));
        return measure_on_five(context, typed.length,
                               {.bidding = {.amounts = Amounts::rising}, .lots = 500, .sales = many ? 20U : 1U},
                               "rising bids");
      });
}

/// The time to connect to the gateway and load all lots, in milliseconds.
double first_sight(cli::Settings settings, const std::string& gateway, const std::string& id) {
  settings.nodes = {gateway.substr(gateway.rfind('/') + 1)};
  const TimePoint begun = bus::steady_now();
  auto cluster = cli::need(cli::Cluster::at(settings));
  auto remote = cli::need(cli::RemoteSale::open(cluster, id));
  cli::need(remote.view());
  cli::need(remote.lots());
  return static_cast<double>((bus::steady_now() - begun).count()) / 1e3;
}

cli::Section measure_many_sales(const Context& context, const SalesTyped& typed) {
  TargetOptions options = context.target;
  options.own.nodes = directory::kMaxMembers + 1;  // One node then has no replica of the sale.
  Target target(options);
  for (std::size_t i = 1; i < typed.sales; ++i) {
    if (i % 20 == 1) context.say("sale " + std::to_string(i) + " of " + std::to_string(typed.sales));
    make_sale(target.cluster(), 300, 0, {}, 48h);
  }
  const auto large = make_sale(target.cluster(), sale::kMaxLots, 0, {}, 48h);
  double idle = 0;
  for (const IdleNode& node : measure_idle(target, typed.length, typed.length)) idle += node.cpu_percent;
  std::vector<double> sights;
  for (const std::string& gateway : target.gateways())
    sights.push_back(first_sight(target.settings(), gateway, large.id));
  return table("house",
               {{"sales", "SALES"},
                {"lots", "LOTS OF ONE"},
                {"sight_ms", "FIRST SIGHT ms"},
                {"worst_sight_ms", "WORST ms"},
                {"idle_percent", "IDLE, % OF A CORE"}},
               {{{"sales", typed.sales},
                 {"lots", sale::kMaxLots},
                 {"sight_ms", rounded(median(sights))},
                 {"worst_sight_ms", rounded(std::ranges::max(sights))},
                 {"idle_percent", rounded(idle)}}});
}

cli::Exit measure_sales(const Context& context, const SalesTyped& typed) {
  context.refuse_running_cluster("sales starts temporary clusters");
  auto lots =
      table("lots",
            {{"what", "WHAT"}, {"auction", "AUCTION"}, {"one", "1 LOT"}, {"many", "500 LOTS"}, {"ratio", "OF 1 LOT"}});
  for (const Amounts amounts : {Amounts::race, Amounts::rising}) compare_lots(context, typed, amounts, lots);
  context.show(
      {lots, compare_sales(context, typed), measure_many_sales(context, typed), compare_equal_sales(context, typed)});
  return cli::Exit::ok;
}

}  // namespace

void add_sales_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "sales", kSalesAbout, measure_sales);
  add_repetition_options(command, typed.runs, typed.length);
  add_number(command, "--sales", typed.sales, 1, 256,
             "Create N sales on five nodes: one with 5,000 lots, the others with 300");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
