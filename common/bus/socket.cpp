#include "common/bus/socket.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <zmq.h>

#include <algorithm>
#include <cerrno>
#include <chrono>

#include "common/base/check.hpp"
#include "common/bus/keepalive.hpp"

#ifdef __SANITIZE_THREAD__
/// ZeroMQ is not built for the thread sanitizer, which therefore does not see how its threads hand over to each other.
extern "C" const char* __tsan_default_suppressions() { return "called_from_lib:libzmq.so\n"; }
#endif

namespace gavel::bus {
namespace {

/// A connection whose far end answers nothing, or takes nothing, for so long is closed by the kernel, and its queue is
/// freed: both ends find out, each for itself, when a network, a port or a host is silent, and a stopped process costs
/// the others no more than that. One lost packet is no silence.
constexpr int kUnansweredMs = 3'000;
/// A connection on which nothing comes is probed so often; without that, who only listens never learns of a dead end.
constexpr int kProbeS = kShortProbeSeconds;
/// What encryption adds to a message, at most.
constexpr std::int64_t kSealBytes = 64;
constexpr int kHandshakeMs = 10'000;
constexpr int kLongestReconnectMs = 250;
/// An attempt to connect is abandoned after this long, and repeated. The kernel's own backoff would notice a returning
/// network up to half a minute late. This allows a round trip of 1 s. The kernel resends its SYN after 1 s, so a SYN
/// still leaves at least once a second.
constexpr int kConnectMs = 1400;

int milliseconds(Duration d) {
  return static_cast<int>(std::chrono::duration_cast<std::chrono::milliseconds>(d).count());
}

bool send_frame(zmq::socket_t& socket, BytesView frame, int flags) {
  int sent = 0;
  do {
    sent = zmq_send(socket.handle(), frame.data(), frame.size(), flags | ZMQ_DONTWAIT);
  } while (sent < 0 && zmq_errno() == EINTR);
  if (sent >= 0) return true;
  GAVEL_CHECK(zmq_errno() == EAGAIN || zmq_errno() == EHOSTUNREACH,
              "a send fails for want of room or of a receiver only");
  return false;
}

bool receive_frame(zmq::socket_t& socket, zmq::message_t& frame) {
  int got = 0;
  do {
    got = zmq_msg_recv(frame.handle(), socket.handle(), ZMQ_DONTWAIT);
  } while (got < 0 && zmq_errno() == EINTR);
  GAVEL_CHECK(got >= 0 || zmq_errno() == EAGAIN, "a receive fails for want of a message only");
  return got >= 0;
}

}  // namespace

zmq::socket_t make_socket(zmq::context_t& context, zmq::socket_type type, const SocketLimits& limits) {
  // With zero copy, a part of 34 bytes can pin a buffer of 18 KB. zmq.h names this option only for its draft API.
  constexpr int kZeroCopyReceive = 10;
  zmq_ctx_set(context.handle(), kZeroCopyReceive, 0);
  zmq::socket_t socket(context, type);
  socket.set(zmq::sockopt::linger, milliseconds(limits.linger));
  socket.set(zmq::sockopt::sndhwm, limits.queue);
  socket.set(zmq::sockopt::rcvhwm, limits.queue);
  socket.set(zmq::sockopt::maxmsgsize, limits.max_message_bytes + (limits.locked ? kSealBytes : 0));
  socket.set(zmq::sockopt::handshake_ivl, kHandshakeMs);
  socket.set(zmq::sockopt::tcp_maxrt, kUnansweredMs);
  socket.set(zmq::sockopt::tcp_keepalive, 1);
  socket.set(zmq::sockopt::tcp_keepalive_idle, kProbeS);
  socket.set(zmq::sockopt::tcp_keepalive_intvl, kProbeS);
  return socket;
}

bool send_last(zmq::socket_t& socket, BytesView frame) { return send_frame(socket, frame, 0); }
bool send_more(zmq::socket_t& socket, BytesView frame) { return send_frame(socket, frame, ZMQ_SNDMORE); }

namespace {

/// Holds for what is bound and connected next. Where it is set without need, IPv4 goes by sockets for IPv6.
void set_protocol(zmq::socket_t& socket, const std::string& endpoint) {
  socket.set(zmq::sockopt::ipv6, endpoint.find('[') != std::string::npos);
}

}  // namespace

void connect(zmq::socket_t& socket, const std::string& endpoint) {
  set_protocol(socket, endpoint);
  socket.connect(endpoint);
}

int bind_error(zmq::socket_t& socket, const std::string& endpoint) {
  set_protocol(socket, endpoint);
  return zmq_bind(socket.handle(), endpoint.c_str()) == 0 ? 0 : zmq_errno();
}

std::vector<Bytes> receive_all(zmq::socket_t& socket) {
  std::vector<Bytes> frames;
  zmq::message_t frame;
  for (bool more = receive_frame(socket, frame); more; more = frame.more() && receive_frame(socket, frame))
    frames.emplace_back(static_cast<const char*>(frame.data()), frame.size());
  return frames;
}

int Frames::receive(zmq::socket_t& socket) {
  if (!receive_frame(socket, frames_[0])) return 0;
  int count = 1;
  bytes_ = static_cast<std::int64_t>(frames_[0].size());
  zmq::message_t surplus;
  for (bool more = frames_[0].more(); more; ++count) {
    zmq::message_t& frame = count == 1 ? frames_[1] : surplus;
    GAVEL_CHECK(receive_frame(socket, frame), "ZeroMQ hands over whole messages");
    bytes_ += static_cast<std::int64_t>(frame.size());
    more = frame.more();
  }
  return count;
}

BytesView Frames::operator[](std::size_t index) const {
  return {static_cast<const char*>(frames_[index].data()), frames_[index].size()};
}

int Frames::connection() const { return zmq_msg_get(const_cast<zmq::message_t&>(frames_[0]).handle(), ZMQ_SRCFD); }

std::string Frames::address() const {
  const char* address = zmq_msg_gets(frames_[0].handle(), "Peer-Address");
  return address == nullptr ? std::string() : address;
}

std::uint16_t Frames::local_port() const {
  sockaddr_in6 address{};  // An IPv4 address has its port at the same offset.
  socklen_t size = sizeof address;
  return ::getsockname(connection(), reinterpret_cast<sockaddr*>(&address), &size) == 0 ? ntohs(address.sin6_port) : 0;
}

Bytes Frames::key() const {
  constexpr std::size_t kKeySize = 32;
  const char* name = zmq_msg_gets(frames_[0].handle(), "User-Id");
  if (name == nullptr || *name == '\0') return {};
  Bytes key(kKeySize, '\0');
  return zmq_z85_decode(reinterpret_cast<std::uint8_t*>(key.data()), name) == nullptr ? Bytes() : key;
}

void set_reconnect(zmq::socket_t& socket, Duration first) {
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(first).count();
  socket.set(zmq::sockopt::reconnect_ivl, std::max(1, static_cast<int>(ms)));
  socket.set(zmq::sockopt::reconnect_ivl_max, kLongestReconnectMs);
  socket.set(zmq::sockopt::connect_timeout, kConnectMs);
}

}  // namespace gavel::bus
