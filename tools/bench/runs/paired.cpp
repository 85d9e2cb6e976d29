#include "tools/bench/runs/paired.hpp"

#include <array>

#include "tools/bench/figures/median.hpp"
#include "tools/bench/runs/idle.hpp"

namespace gavel::bench {
namespace {

double median_of_runs(const std::vector<NamedFigures>& runs, std::size_t metric) {
  std::vector<double> values;
  for (const NamedFigures& figures : runs) values.push_back(figures[metric].second);
  return median(values);
}

}  // namespace

NamedFigures measure_basics(const TargetOptions& options, Duration length,
                            const std::function<NamedFigures(BidsRun&)>& more, std::size_t lots, Amounts amounts) {
  Target target(options);
  const Duration warm_up = std::min<Duration>(length, 500ms);
  const Duration settle = std::min<Duration>(2 * length, 6s);  // A new cluster moves leaders and creates files.
  double idle = 0;
  for (const IdleNode& node : measure_idle(target, settle, length)) idle += node.cpu_percent;
  BidsRun run(target, {.bidding = {.amounts = amounts}, .lots = lots});
  const auto full = run.measure({.in_flight = 512, .share = 64, .warm_up = warm_up, .length = length});
  const auto alone = run.measure({.warm_up = warm_up, .length = length}, 1);
  NamedFigures figures{{"bids a second, 512 in flight", full.load.per_second()},
                       {"nodes' processor time a bid, us", full.node_cpu_us().value_or(0)},
                       {"one bid at a time: median, us", micros_of(alone, 50)},
                       {"one bid at a time: 99 %, us", micros_of(alone, 99)},
                       {"idle nodes, % of a core", idle},
                       {"% accepted, 512 in flight", accepted_percent(full)}};
  if (more)
    for (auto& figure : more(run)) figures.push_back(std::move(figure));
  return figures;
}

cli::Section compare_in_turns(const std::string& name, const cli::Column& first, const cli::Column& second,
                              std::size_t runs, const MeasureSide& measure) {
  std::array<std::vector<NamedFigures>, 2> sides;
  for (std::size_t run = 1; run <= runs; ++run)
    for (const std::size_t side : {1 - run % 2, run % 2}) sides[side].push_back(measure(run, side == 1));
  cli::Section section{name, {{"what", "WHAT"}, first, second, {"ratio", "RATIO"}}, {}, ""};
  for (std::size_t i = 0; i < sides[0].front().size(); ++i) {
    const auto middle = [&](std::size_t side) { return median_of_runs(sides[side], i); };
    section.rows.push_back({{"what", sides[0].front()[i].first},
                            {first.key, rounded(middle(0))},
                            {second.key, rounded(middle(1))},
                            {"ratio", middle(0) > 0 ? cli::Row(rounded(middle(1) / middle(0))) : cli::Row()}});
  }
  return section;
}

cli::Section measure_versions(const std::string& name, bool released, std::size_t runs, const MeasureSide& measure) {
  if (released) return compare_in_turns(name, {"released", "RELEASED"}, {"today", "TODAY"}, runs, measure);
  std::vector<NamedFigures> all;
  for (std::size_t run = 1; run <= runs; ++run) all.push_back(measure(run, true));
  auto section = table(name, {{"what", "WHAT"}, {"today", "MEDIAN"}});
  for (std::size_t i = 0; i < all.front().size(); ++i)
    section.rows.push_back({{"what", all.front()[i].first}, {"today", rounded(median_of_runs(all, i))}});
  return section;
}

}  // namespace gavel::bench
