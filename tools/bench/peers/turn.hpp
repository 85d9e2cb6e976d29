// One round of one peer: ours under its loads, then the peer under the same. It runs in a process of its own
// (rounds.hpp): the peers' client libraries have threads, signals and a heap in common otherwise, and what one of them
// damages would show in another's figures.
#pragma once

#include <iostream>
#include <string>
#include <vector>

#include "tools/bench/peers/comparison.hpp"
#include "tools/bench/peers/known.hpp"
#include "tools/bench/peers/load.hpp"

namespace gavel::peers {

struct RunOptions {
  std::vector<std::string> only;  ///< peers; empty: all that can be measured here
  std::size_t rounds = 5;
  std::size_t in_flight = 512;
  Duration measured = 8s;
  Duration warm_up = 1s;
  std::string bench;  ///< gavel-bench
};

/// Prints a line about the progress.
inline void tell(const std::string& line) { std::cerr << line << std::endl; }

/// Appends an object with "theirs" and "ours" to `loads` for each of loads_for(peer), in order. If it throws
/// cli::Failure, the completed ones remain.
void measure_turn(const Known& peer, const RunOptions& options, const Place& place, cli::Row& loads);

/// One peer alone under one load, after what warming up it needs.
cli::Row measure_alone(const Known& peer, const Place& place, const Load& load);

}  // namespace gavel::peers
