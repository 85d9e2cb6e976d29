// Estimates the network round trip to the gateway, from which the client derives its timeouts. A busy gateway must not
// look distant, or failover would slow down just when it is needed. The estimate therefore falls with any faster
// response, and rises only after several slow pings in a row.
#pragma once

#include <algorithm>

#include "common/base/time.hpp"

namespace gavel::client {

/// A new connection needs one round trip for TCP, one for ZeroMQ's greeting, two for CURVE and one for Hello.
inline constexpr int kRoundTripsToConnect = 5;
/// A request needs one round trip, and a session's first command needs two.
inline constexpr int kRoundTripsToRequest = 2;
/// TCP's slow start needs about eight round trips for the largest response, 1 MiB. Pongs queue behind it.
inline constexpr int kRoundTripsToRespond = 8;

class RoundTrip {
 public:
  RoundTrip(Duration initial, Duration limit) : limit_(limit) { reset(initial); }

  /// Zero on a LAN, where the fixed timeouts already include the network.
  Duration value() const { return estimate_ < kLan ? Duration{} : estimate_; }

  void reset(Duration estimate) {
    estimate_ = std::min(estimate, limit_);
    slow_pings_ = 0;
  }
  void at_least(Duration estimate) { reset(std::max(estimate_, estimate)); }
  /// A response's time includes the cluster's work, so it is only an upper bound.
  void on_response(Duration elapsed) {
    if (elapsed <= std::max(estimate_, kLan)) reset(std::min(estimate_, elapsed));
  }
  void on_pong(Duration elapsed) {
    if (elapsed <= estimate_) return reset(elapsed);
    fastest_slow_ping_ = slow_pings_ == 0 ? elapsed : std::min(fastest_slow_ping_, elapsed);
    if (++slow_pings_ == kSlowPingsToRise) reset(fastest_slow_ping_);
  }

 private:
  static constexpr Duration kLan = 25ms;
  static constexpr int kSlowPingsToRise = 4;

  Duration limit_;
  Duration estimate_{};
  Duration fastest_slow_ping_{};
  int slow_pings_ = 0;
};

}  // namespace gavel::client
