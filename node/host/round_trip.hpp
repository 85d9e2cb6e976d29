// Adapts the ordering protocol's timeouts, which suit a local network, to nodes that are far apart.
#pragma once

#include "common/order/options.hpp"

namespace gavel::host {

/// What a node with a failure domain allows for, unless it is configured otherwise.
inline constexpr Duration kRoundTripBetweenDomains = 150ms;

/// Returns the options with each timeout extended by the round trips that it waits for. Heartbeats need no extension,
/// because a constant delay does not widen the gaps between them.
inline order::Options allowing_round_trip(order::Options options, Duration round_trip) {
  options.hop_timeout += round_trip;
  // A candidate waits three hop timeouts for its token, and then asks the voters directly.
  options.election_timeout += 4 * round_trip;
  // A candidate gives up on a voter's log after three unanswered fetches.
  options.fetch_interval += round_trip / 2;
  options.stall += 2 * round_trip;
  options.catch_up_round += 2 * round_trip;
  return options;
}

}  // namespace gavel::host
