// Two kinds of cluster under the same loads, in turns, so that what else the machine does meets both.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {

using NamedFigures = std::vector<std::pair<std::string, double>>;

/// Idle, at full load, and one bid at a time. `more` goes on with the same auction, or sale of so many `lots`.
NamedFigures measure_basics(const TargetOptions& options, Duration length,
                            const std::function<NamedFigures(BidsRun&)>& more = {}, std::size_t lots = 0,
                            Amounts amounts = Amounts::race);

/// A row for each figure: the medians of both sides under the keys of their columns, and the second's ratio to the
/// first.
cli::Section compare_in_turns(const std::string& name, const cli::Column& first, const cli::Column& second,
                              std::size_t runs,
                              const std::function<NamedFigures(std::size_t run, bool is_second)>& measure);

inline double accepted_percent(const Measured& one) {
  return one.load.accepted == 0
             ? 0
             : 100 * static_cast<double>(one.load.accepted) / static_cast<double>(one.load.operations());
}

inline double micros_of(const Measured& one, double percent) {
  return static_cast<double>(one.load.latencies.percentile(percent).count());
}

}  // namespace gavel::bench
