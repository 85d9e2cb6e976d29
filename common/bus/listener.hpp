// Who is connected to a bound socket, counted by what ZeroMQ tells of it (socket monitor); and a door: while there are
// `most`, the kernel answers nobody who wants to connect. ZeroMQ itself accepts until the process has no descriptor
// left, for its disk neither, and then spins. Those who wait at the door get through when somebody leaves, or try
// elsewhere. Private to common/bus.
#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>
#include <zmq.hpp>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"

namespace gavel::bus {

class Listener {
 public:
  /// Watches `socket`, which is not yet bound and outlives this.
  Listener(zmq::context_t& context, zmq::socket_t& socket, std::size_t most);
  ~Listener();
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  /// Readable when somebody came or left.
  int fd() const { return fd_; }
  /// It is bound anew: where it listened before it does no longer.
  void forget_places() {
    take_events();
    listening_.clear();
  }
  /// Its connections come from nodes, so it may probe most of them less often (keepalive.hpp).
  void expect_nodes() { for_nodes_ = true; }
  /// Counts them, and shuts or opens the door.
  void take_events();
  std::size_t connections() const { return connected_.size(); }
  /// Whether newcomers are kept waiting.
  bool shut() const { return shut_; }

  // Where it matters who left: each connection has a name, which a message that came by it tells.
  bool knows_all() const { return named_ == connected_.size(); }
  void name(int connection, BytesView name);
  /// While others wait at the door, connections that have told no name for long make room. At most once a second.
  void end_silent(TimePoint now);
  /// Names of those that ended since the last call.
  std::vector<Bytes> take_gone() { return std::exchange(gone_, {}); }

 private:
  void on_accepted(int descriptor);
  void on_ended(int descriptor);
  void end(int descriptor) const;
  void set_shut(bool shut);

  zmq::socket_t& watched_;
  zmq::socket_t events_;
  const std::size_t most_;
  int fd_;
  std::vector<int> listening_;  ///< descriptors on which the kernel takes connections
  struct Connection {
    Bytes name;  ///< empty: not told yet
    TimePoint since;
  };
  static constexpr Duration kSilence = 10s;

  std::map<int, Connection> connected_;  ///< by descriptor
  TimePoint looked_ = kLongAgo;
  std::size_t named_ = 0;  ///< of them
  std::vector<Bytes> gone_;
  bool shut_ = false;
  bool for_nodes_ = false;
};

}  // namespace gavel::bus
