// The socket of a service that is no node: one ROUTER, to which whoever asks it connects. It moves bytes and knows no
// message. Nothing here blocks except poll(), and every queue has a bound. Also waits for other descriptors. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/bus/lock.hpp"

namespace gavel::bus {

struct ServerOptions {
  /// "a.b.c.d:port" as parse_address() reads it; without a port, at a free one.
  std::string listen = "127.0.0.1";
  /// Connections that are taken; who comes beyond them waits until another one leaves.
  std::size_t most_connections = 256;
  /// A longer message closes the connection that it came on, and only that one.
  std::int64_t max_message_bytes = 128 * 1024;
  /// Messages that may wait for one connection, each way; beyond it send() says false.
  int queue = 10'000;
  /// Where only `listeners` of the lock get in, whoever has its key apart; none: everybody does.
  std::optional<Lock> lock = std::nullopt;
  /// How long the destructor may wait for answers to leave.
  Duration linger = 200ms;
};

/// Views live until the call returns. Handlers may call any function of the socket except poll().
struct ServerSink {
  virtual ~ServerSink() = default;
  /// `routing_id` names the connection that it came by, and where the answer goes.
  virtual void on_message(BytesView routing_id, BytesView payload) = 0;
  virtual void on_fd(int /*fd*/) {}
  /// See Sink::on_reset in bus.hpp.
  virtual void on_reset(const std::string& /*report*/) {}
};

class ServerSocket {
 public:
  /// Binds. Fails with a message that names the address that could not be had.
  static Result<std::unique_ptr<ServerSocket>> open(const ServerOptions& options);
  ~ServerSocket();
  ServerSocket(const ServerSocket&) = delete;
  ServerSocket& operator=(const ServerSocket&) = delete;

  /// Where it listens: "tcp://a.b.c.d:port".
  const std::string& endpoint() const;
  /// False: that connection is gone, or its queue is full.
  bool send(BytesView routing_id, BytesView payload);

  void watch_fd(int fd);
  /// Waits until something arrives, the deadline comes or a signal interrupts, then hands over what is there: about a
  /// thousand messages at most.
  void poll(TimePoint deadline, ServerSink& sink);

 private:
  class Impl;
  explicit ServerSocket(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace gavel::bus
