#include "common/bus/link_watch.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <zmq.h>

#include <array>
#include <atomic>
#include <cstring>
#include <string>

#include "common/base/check.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

constexpr int kWatched = ZMQ_EVENT_CONNECTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED |
                         ZMQ_EVENT_CONNECT_DELAYED | ZMQ_EVENT_CLOSED;
/// A refusal takes one round trip. An attempt that nobody answers is given up later (socket.cpp).
constexpr Duration kLongestRefusal = 500ms;

std::string fresh_address() {
  static std::atomic<std::uint64_t> last{0};
  return "inproc://link-watch-" + std::to_string(++last);
}

}  // namespace

LinkEvent link_event(std::uint16_t event) {
  switch (event) {
    case ZMQ_EVENT_CONNECTED:
      return LinkEvent::reached;
    case ZMQ_EVENT_HANDSHAKE_SUCCEEDED:
      return LinkEvent::up;
    case ZMQ_EVENT_DISCONNECTED:
      return LinkEvent::broken;
    case ZMQ_EVENT_CONNECT_DELAYED:
      return LinkEvent::trying;
    case ZMQ_EVENT_CLOSED:
      return LinkEvent::refused;
    default:
      return LinkEvent::other;
  }
}

bool LossDetector::on_event(LinkEvent event, TimePoint at) {
  if (event == LinkEvent::trying) tried_ = at;
  if (event == LinkEvent::broken) broken_ = true;
  if (event == LinkEvent::up) broken_ = false;
  if (event != LinkEvent::refused || !broken_ || at - tried_ > kLongestRefusal) return false;
  broken_ = false;
  return true;
}

LinkWatch::LinkWatch(zmq::context_t& context, zmq::socket_t& socket)
    : watched_(socket), events_(context, zmq::socket_type::pair), fd_(events_.get(zmq::sockopt::fd)) {
  const std::string address = fresh_address();
  GAVEL_CHECK(zmq_socket_monitor(socket.handle(), address.c_str(), kWatched) == 0, "a socket can be watched");
  events_.set(zmq::sockopt::linger, 0);
  events_.connect(address);
  // A pipe's writer signals only a reader that has found it empty.
  drain([](LinkEvent) {});
}

LinkWatch::~LinkWatch() {
  // Before its reader is gone: ZeroMQ's I/O thread writes events without a time limit.
  zmq_socket_monitor(watched_.handle(), nullptr, 0);
}

void LinkWatch::drain(const std::function<void(LinkEvent)>& on_event) {
  Frames frames;
  while (frames.receive(events_) > 0) {
    std::uint16_t event = 0;
    GAVEL_CHECK(frames[0].size() >= sizeof event, "an event begins with its number");
    std::memcpy(&event, frames[0].data(), sizeof event);
    if (event == ZMQ_EVENT_DISCONNECTED) connection_ = -1;
    if (event == ZMQ_EVENT_CONNECTED && frames[0].size() >= sizeof event + sizeof connection_)
      std::memcpy(&connection_, frames[0].substr(sizeof event).data(), sizeof connection_);
    on_event(link_event(event));
  }
}

std::uint64_t LinkWatch::traffic() const {
  // This is the start of Linux's tcp_info. The C library's lacks these fields, and conflicts with <linux/tcp.h>.
  struct {
    std::array<char, 120> earlier_fields;
    std::uint64_t bytes_acked;
    std::uint64_t bytes_received;
  } info{};
  socklen_t size = sizeof info;
  if (::getsockopt(connection_, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) return 0;
  return info.bytes_acked + info.bytes_received;
}

}  // namespace gavel::bus
