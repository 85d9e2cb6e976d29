// Who is connected to a bound socket, counted by what ZeroMQ tells of it (socket monitor); and a door: while there are
// `most`, the kernel answers nobody who wants to connect. ZeroMQ itself accepts until the process has no descriptor
// left, for its disk neither, and then spins. Those who wait at the door get through when somebody leaves, or try
// elsewhere. A ROUTER's messages pass through it, so that it can limit each connection's memory. MemoryGuard calls
// check_memory() from another thread. Private to common/bus.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include <zmq.hpp>

#include "common/base/bytes_map.hpp"
#include "common/base/time.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {

class Listener {
 public:
  /// Watches `socket`, which is not yet bound and outlives this. If `plain`, its first port is unencrypted.
  Listener(zmq::context_t& context, zmq::socket_t& socket, std::size_t most, bool plain);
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
  std::size_t connections() const;
  /// Whether newcomers are kept waiting.
  bool shut() const { return shut_; }

  /// The only ways to use a bound ROUTER. See Frames::receive() and send_last() for the results.
  int receive(Frames& frames);
  bool send(BytesView routing_id, BytesView payload);
  /// Call it for each message of a PUB.
  void count_published(std::size_t bytes) { published_ += static_cast<std::int64_t>(bytes) + kMessageOverhead; }
  /// Resets the connections that hold too much memory. Returns whether to call receive(), take_events()
  /// and take_gone().
  bool check_memory();
  /// Whether take_report() has a line for the log. One line covers all resets since the last, so that a flood of
  /// connections cannot fill the log.
  bool has_report() const;
  std::optional<std::string> take_report();

  /// While others wait at the door, connections that have told no name for long make room. At most once a second.
  void end_silent(TimePoint now);
  /// Names of those that ended since the last call.
  std::vector<Bytes> take_gone();

 private:
  struct Connection {
    int descriptor = -1;
    bool encrypted = false;
    bool ended = false;
    std::atomic<bool> is_proven = false;  ///< No orphan can pass for one of its messages any more.
    Bytes name;                           ///< empty: not told yet
    TimePoint since;
    std::atomic<std::int64_t> delivered = 0;  ///< The bytes on the wire of all its received messages.
    std::atomic<std::int64_t> queued = 0;     ///< The bytes sent to it. For a PUB, the published ones that it skipped.
    // Only check_memory() uses the rest.
    std::int64_t delivered_before = 0;
    std::int64_t read = 0;  ///< By ZeroMQ from the kernel.
    std::int64_t unsent = 0;
    bool stuck = false;
    std::int64_t incomplete() const;
  };
  using Connections = std::vector<std::shared_ptr<Connection>>;
  static constexpr Duration kSilence = 10s;
  static constexpr Duration kReportInterval = 5s;
  static constexpr std::int64_t kMessageOverhead = 256;
  static constexpr std::int64_t kLargeFrameBytes = 4096;

  /// Returns whether ZeroMQ holds anything for it. Only this function runs without the mutex.
  bool measure(Connection& connection) const;
  std::int64_t weight(const Connection& connection) const;
  /// The memory that its incomplete messages or its subscriptions may need.
  std::int64_t worst_case(const Connection& connection) const;
  std::int64_t input_budget() const;
  bool is_endless(const Connection& connection) const;
  void reset_largest(Connections& busy, std::int64_t budget, const std::function<std::int64_t(const Connection&)>& cost,
                     const std::function<std::string(const Connection&)>& reason);
  /// Moves complete messages to the backlog if a limit may be exceeded. Returns whether it has used the socket.
  bool set_aside(const Connections& busy);
  void fill_backlog();
  /// Drops the messages of the largest senders, and resets their connections.
  void trim_backlog();
  int read_message(Frames& frames);
  void read_events();
  Connection* find(int descriptor);
  void on_accepted(int descriptor);
  void on_ended(int descriptor);
  bool is_ours(int descriptor) const;
  void end(int descriptor) const;
  void reset(Connection& connection, std::string_view reason);
  void set_shut(bool shut);

  zmq::socket_t& watched_;
  zmq::socket_t events_;
  const std::size_t most_;
  const bool plain_;
  const bool publishes_;
  const std::int64_t max_frame_bytes_;
  int fd_;
  bool for_nodes_ = false;
  std::atomic<bool> shut_ = false;
  std::atomic<std::int64_t> published_ = 0;

  mutable std::mutex mutex_;                              ///< For `events_`, a ROUTER in `watched_`, and what follows.
  std::vector<int> listening_;                            ///< descriptors on which the kernel takes connections
  std::map<int, std::shared_ptr<Connection>> connected_;  ///< by descriptor
  BytesMap<Connection*> named_;                           ///< of them
  std::deque<Frames> backlog_;  ///< The messages that check_memory() has received for a busy loop.
  std::int64_t backlog_bytes_ = 0;
  /// The closed connections whose last messages, the orphans, may still be queued. An orphan names a descriptor that
  /// may belong to a new connection.
  std::size_t orphans_ = 0;
  std::clock_t checked_ = 0;
  TimePoint looked_ = kLongAgo;
  std::vector<Bytes> gone_;
  std::string report_;  ///< The first reset that has not been reported.
  std::size_t unreported_ = 0;
  TimePoint reported_ = kLongAgo;
};

}  // namespace gavel::bus
