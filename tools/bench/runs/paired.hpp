// Compares two kinds of cluster under the same loads. Their runs alternate, so that background noise affects both.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {

using NamedFigures = std::vector<std::pair<std::string, double>>;

/// Measures a cluster when idle, at full load, and with one bid at a time. It uses a sale if `lots` is not 0, and
/// otherwise an auction. `more` adds measurements on the same one.
NamedFigures measure_basics(const TargetOptions& options, Duration length,
                            const std::function<NamedFigures(BidsRun&)>& more = {}, std::size_t lots = 0,
                            Amounts amounts = Amounts::race);

/// Measures one side in one run. Runs are numbered from 1.
using MeasureSide = std::function<NamedFigures(std::size_t run, bool is_second)>;

/// Returns a row for each metric, with the median of each side and the ratio of the second to the first.
cli::Section compare_in_turns(const std::string& name, const cli::Column& first, const cli::Column& second,
                              std::size_t runs, const MeasureSide& measure);
/// Measures today's programs as the second side. If there are `released` ones, they are the first.
cli::Section measure_versions(const std::string& name, bool released, std::size_t runs, const MeasureSide& measure);

inline double accepted_percent(const Measured& one) {
  return one.load.accepted == 0
             ? 0
             : 100 * static_cast<double>(one.load.accepted) / static_cast<double>(one.load.operations());
}

inline double micros_of(const Measured& one, double percent) {
  return static_cast<double>(one.load.latencies.percentile(percent).count());
}

}  // namespace gavel::bench
