// What ZeroMQ tells of one connecting socket's connection (socket monitor). Private to common/bus.
//
// On libzmq 4.3.4 a killed peer shows as DISCONNECTED, CONNECT_RETRIED, then for each refused attempt CONNECT_DELAYED,
// CLOSED, CONNECT_RETRIED; a stopped one shows nothing; a dropped connection to a living one shows as DISCONNECTED,
// CONNECT_RETRIED, CONNECT_DELAYED, CONNECTED, HANDSHAKE_SUCCEEDED. CLOSED comes from failed attempts only.
#pragma once

#include <cstdint>
#include <functional>
#include <zmq.hpp>

#include "common/base/time.hpp"

namespace gavel::bus {

/// `reached`: TCP has connected. `refused` also ends an attempt that nobody answered.
enum class LinkEvent { other, up, broken, trying, refused, reached };

/// `event`: a ZMQ_EVENT_ number.
LinkEvent link_event(std::uint16_t event);

/// Decides when a peer counts as gone: its connection broke and, before another one stood, an attempt was refused, at
/// once as a living host does it. Where nobody answers at all, a network may be down, and the process well.
class LossDetector {
 public:
  /// True once for each loss.
  bool on_event(LinkEvent event, TimePoint at = {});

 private:
  bool broken_ = false;
  TimePoint tried_{};
};

class LinkWatch {
 public:
  /// Watches `socket`, which is not yet connected and outlives this.
  LinkWatch(zmq::context_t& context, zmq::socket_t& socket);
  ~LinkWatch();
  LinkWatch(const LinkWatch&) = delete;
  LinkWatch& operator=(const LinkWatch&) = delete;

  /// Readable when drain() has something to say; stays so until it was called.
  int fd() const { return fd_; }
  void drain(const std::function<void(LinkEvent)>& on_event);
  /// The bytes that TCP has received or delivered on the current connection. Zero without one.
  std::uint64_t traffic() const;

 private:
  zmq::socket_t& watched_;
  zmq::socket_t events_;
  int fd_;
  int connection_ = -1;  ///< ZeroMQ owns this descriptor.
};

}  // namespace gavel::bus
