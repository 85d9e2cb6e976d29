#include "common/bus/listener.hpp"

#include <linux/filter.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <zmq.h>

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/keepalive.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

constexpr int kWatched = ZMQ_EVENT_LISTENING | ZMQ_EVENT_ACCEPTED | ZMQ_EVENT_DISCONNECTED;

std::string fresh_address() {
  static std::atomic<std::uint64_t> last{0};
  return "inproc://listener-" + std::to_string(++last);
}

struct Event {
  std::uint16_t number = 0;
  std::uint32_t descriptor = 0;
};

Event event_in(BytesView frame) {
  Event event;
  GAVEL_CHECK(frame.size() == sizeof event.number + sizeof event.descriptor, "an event is a number and a value");
  std::memcpy(&event.number, frame.data(), sizeof event.number);
  std::memcpy(&event.descriptor, frame.data() + sizeof event.number, sizeof event.descriptor);
  return event;
}

/// The own port of a TCP socket; 0: it is none.
std::uint16_t port_of(int descriptor) {
  sockaddr_in6 own{};  // has its port where a sockaddr_in has it
  static_assert(offsetof(sockaddr_in6, sin6_port) == offsetof(sockaddr_in, sin_port));
  socklen_t length = sizeof own;
  const bool known = ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&own), &length) == 0;
  return known && (own.sin6_family == AF_INET || own.sin6_family == AF_INET6) ? own.sin6_port : std::uint16_t{0};
}

}  // namespace

Listener::Listener(zmq::context_t& context, zmq::socket_t& socket, std::size_t most)
    : watched_(socket), events_(context, zmq::socket_type::pair), most_(most), fd_(events_.get(zmq::sockopt::fd)) {
  const std::string address = fresh_address();
  GAVEL_CHECK(zmq_socket_monitor(socket.handle(), address.c_str(), kWatched) == 0, "a socket can be watched");
  events_.set(zmq::sockopt::linger, 0);
  events_.connect(address);
  take_events();  // a pipe's writer signals only a reader that has found it empty
}

Listener::~Listener() {
  take_events();
  zmq_socket_monitor(watched_.handle(), nullptr, 0);  // before its reader is gone: its writer waits for room
}

void Listener::take_events() {
  Frames frames;
  while (frames.receive(events_) > 0) {
    const Event event = event_in(frames[0]);
    const int descriptor = static_cast<int>(event.descriptor);
    if (event.number == ZMQ_EVENT_LISTENING) listening_.push_back(descriptor);
    if (event.number == ZMQ_EVENT_ACCEPTED) on_accepted(descriptor);
    if (event.number == ZMQ_EVENT_DISCONNECTED) on_ended(descriptor);
    set_shut(connected_.size() >= most_);
  }
}

void Listener::on_accepted(int descriptor) {
  on_ended(descriptor);  // if nobody told
  connected_.emplace(descriptor, Connection{{}, steady_now()});
  if (for_nodes_ && connected_.size() > kCloselyProbed) probe_after(descriptor, kLongProbeSeconds);
  if (connected_.size() > most_) end(descriptor);
}

/// It may be closed by now, and the number another connection's: who is ended then comes back.
void Listener::end(int descriptor) const {
  const bool ours = std::any_of(listening_.begin(), listening_.end(),
                                [port = port_of(descriptor)](int listening) { return port_of(listening) == port; });
  if (ours) ::shutdown(descriptor, SHUT_RDWR);
}

void Listener::end_silent(TimePoint now) {
  if (!shut_ || knows_all() || now < looked_ + 1s) return;
  looked_ = now;
  for (const auto& [descriptor, connection] : connected_)
    if (connection.name.empty() && now > connection.since + kSilence) end(descriptor);
}

void Listener::on_ended(int descriptor) {
  const auto ended = connected_.find(descriptor);
  if (ended == connected_.end()) return;
  if (!ended->second.name.empty()) {
    --named_;
    gone_.push_back(std::move(ended->second.name));
  }
  connected_.erase(ended);
}

void Listener::name(int connection, BytesView name) {
  const auto named = connected_.find(connection);
  if (named == connected_.end() || !named->second.name.empty()) return;
  named->second.name = name;
  ++named_;
}

/// By a filter on the listening socket that lets no packet through: it holds for who begins to connect, and for nobody
/// who is connected. Unbinding would end them all.
void Listener::set_shut(bool shut) {
  if (shut == shut_ || listening_.empty()) return;
  sock_filter nothing = BPF_STMT(BPF_RET | BPF_K, 0);
  const sock_fprog program{1, &nothing};
  const int unused = 0;
  bool done = true;
  for (const int listening : listening_)
    done = (shut ? ::setsockopt(listening, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program)
                 : ::setsockopt(listening, SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused)) == 0 &&
           done;
  if (done) shut_ = shut;
}

}  // namespace gavel::bus
