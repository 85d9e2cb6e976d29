// limits: bids beside the raw messages and syncs that they are made of.
#include "tools/bench/limits/limits.hpp"

#include <cmath>

#include "tools/bench/commands/commands.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kLimitsAbout =
    "Compare bids with this machine's raw ZeroMQ round trips, fan-out and disk syncs\n\n"
    "Examples:\n"
    "  gavel-bench limits                             three one-second runs\n"
    "  gavel-bench limits --turns 5 --for 3s --dir DIR -o json";

cli::Row figure(const std::vector<LimitsTurn>& turns, const std::string& what, LimitsFigure LimitsTurn::*which) {
  const auto median = [&](double LimitsFigure::*value) -> cli::Row {
    const double middle = median_of(turns, [&](const LimitsTurn& turn) { return turn.*which.*value; });
    return middle == 0 ? cli::Row() : cli::Row(rounded(middle));
  };
  return {{"what", what},
          {"per_second", median(&LimitsFigure::per_second)},
          {"p50_us", median(&LimitsFigure::p50_us)},
          {"p99_us", median(&LimitsFigure::p99_us)},
          {"cpu_us", median(&LimitsFigure::cpu_us)},
          {"node_cpu_us", median(&LimitsFigure::node_cpu_us)}};
}

cli::Section figures_section(const std::vector<LimitsTurn>& turns, std::size_t deep) {
  const std::string many = std::to_string(deep) + " under way";
  return table(
      "figures",
      {{"what", "WHAT"},
       {"per_second", "A SECOND"},
       {"p50_us", "P50 us"},
       {"p99_us", "P99"},
       {"cpu_us", "CPU us EACH"},
       {"node_cpu_us", "OF THAT NODES"}},
      {figure(turns, "raw round trip, 1 under way", &LimitsTurn::trip),
       figure(turns, "raw round trips, " + many, &LimitsTurn::trips),
       figure(turns, "raw delivery, PUB to 3 SUB", &LimitsTurn::fan_out),
       figure(turns, "fdatasync of 4 KiB, growing file", &LimitsTurn::append),
       figure(turns, "fdatasync of 4 KiB, recycled file", &LimitsTurn::recycle),
       figure(turns, "fdatasync of 4 KiB, three files at once", &LimitsTurn::together),
       figure(turns, "bid, 1 under way", &LimitsTurn::bid), figure(turns, "bids, " + many, &LimitsTurn::bids)});
}

cli::Section ratios_section(const std::vector<LimitsTurn>& turns) {
  const auto ratio = [&](const char* key, const char* what, double (LimitsTurn::*of)() const) {
    return cli::Row{{"ratio", key},
                    {"what", what},
                    {"value", rounded(median_of(turns, [of](const LimitsTurn& turn) { return (turn.*of)(); }))}};
  };
  return table(
      "ratios", {{"what", "RATIO"}, {"value", "MEDIAN OF TURNS"}},
      {ratio("throughput", "bids a second, of raw round trips a second at that depth", &LimitsTurn::throughput_ratio),
       ratio("latency", "one bid at a time, of 2 raw round trips and a sync (medians)", &LimitsTurn::latency_ratio),
       ratio("cpu", "processor time of a bid, of that of a raw round trip at that depth", &LimitsTurn::cpu_ratio)});
}

cli::Exit limits(const Context& context, const LimitsOptions& typed) {
  LimitsOptions options = typed;
  options.directory = context.target.own.place;
  Target target(context.target);
  const auto turns = measure_limits(target, options, context.progress());
  context.show({figures_section(turns, options.deep), ratios_section(turns)});
  return cli::Exit::ok;
}

}  // namespace

void add_limits_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "limits", kLimitsAbout, limits);
  add_repetition_options(command, typed.turns, typed.length, "--turns");
  add_number(command, "--size", typed.size, 1, 65'536, "Send raw messages and bids of N bytes");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
