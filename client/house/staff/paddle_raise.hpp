// A paddle raise: many guests pledge the same amount.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"
#include "common/wire/ledger/pledges.hpp"

namespace gavel::staff {

struct PaddleRaise {
  sale::Amount amount = 0;
  std::vector<sale::Paddle> paddles = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(amount, paddles, despite);
};

struct RaisedPaddle {
  sale::Paddle paddle = 0;
  std::string name = {};
  bool repeated = false;  ///< The guest had already pledged this amount.
  GAVEL_FIELDS(paddle, name, repeated);
};

/// The doubt about an amount that is at least ten times every price, fair value and earlier pledge of its sale.
wire::Doubts pledge_doubts(Money amount, const std::vector<sale::LotEntry>& lots,
                           const std::vector<ledger::Pledge>& earlier);

/// Records nothing if a paddle is unknown or blocked. Repeating an interrupted call completes it.
cli::ClusterResult<std::vector<RaisedPaddle>> record_paddle_raise(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                                  const PaddleRaise& pledged);

}  // namespace gavel::staff
