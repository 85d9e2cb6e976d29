// What a peer is put under, and what comes out. Closed: so many writes in flight, the next one as soon as one is done.
// Open: writes begin at a constant rate whatever happens, and a latency counts from when its write should have begun.
//
// The schedule and the figures are those of bench::Load. Its loop cannot drive a peer, because a peer's client has its
// own threads, and passing each response to the main thread would slow the peer down.
#pragma once

#include "tools/bench/peers/peer.hpp"
#include "tools/bench/report/figures.hpp"

namespace gavel::peers {

struct Load {
  std::size_t in_flight = 1;
  double rate = 0;  ///< writes a second; 0: closed
  Duration warm_up = 1s;
  Duration measured = 5s;
  bool reads = false;  ///< Send reads instead of writes.
};

/// Connects, loads, measures, disconnects. Throws cli::Failure, also if one write failed or the rate cannot be kept.
bench::Measured measure(Peer& peer, const Load& load);

}  // namespace gavel::peers
