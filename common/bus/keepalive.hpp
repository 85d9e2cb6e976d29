// TCP probes a silent connection every second (socket.cpp). In a large cluster most connections are silent, and the
// probes would grow with the square of its size. A node therefore probes most of them less often. Private to
// common/bus.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "common/base/time.hpp"

namespace gavel::bus {

/// This many connections of each kind keep the short interval.
inline constexpr std::size_t kCloselyProbed = 16;
inline constexpr int kShortProbeSeconds = 1;
inline constexpr int kLongProbeSeconds = 30;

/// Sets the silence after which TCP probes the connection.
void probe_after(int connection, int seconds);

/// Gives the short interval to the connections on which a subscriber currently receives messages. A subscriber sends
/// nothing, so only a probe shows it that the publisher has closed the connection during an outage.
class ActiveSubscriptions {
 public:
  void on_message(int connection);
  /// Gives the long interval to the connections that have become silent.
  void sweep(TimePoint now);

 private:
  struct Connection {
    std::uint64_t cookie = 0;  ///< Identifies the socket, because ZeroMQ may have reused its descriptor.
    bool used = false;         ///< A message has arrived since the last sweep.
  };
  std::map<int, Connection> connections_;
  TimePoint swept_at_ = kLongAgo;
};

}  // namespace gavel::bus
