#include "common/bus/listener.hpp"

#include <linux/filter.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <zmq.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <format>
#include <string>
#include <utility>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/keepalive.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

constexpr int kWatched = ZMQ_EVENT_LISTENING | ZMQ_EVENT_ACCEPTED | ZMQ_EVENT_DISCONNECTED;
/// ZMTP's own limit, which ZeroMQ does not check on arrival.
constexpr std::size_t kMaxRoutingIdBytes = 255;
/// What a part of a message adds on the wire: its longest header, and CURVE's envelope.
constexpr std::int64_t kHeaderBytes = 9;
constexpr std::int64_t kCurveBytes = 33;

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

std::string remote_address(int descriptor) {
  sockaddr_in6 remote{};  // An IPv4 address has its port at the same offset.
  socklen_t length = sizeof remote;
  auto* const address = reinterpret_cast<sockaddr*>(&remote);
  std::array<char, NI_MAXHOST> host{};
  if (::getpeername(descriptor, address, &length) != 0 ||
      ::getnameinfo(address, length, host.data(), host.size(), nullptr, 0, NI_NUMERICHOST) != 0)
    return "an unknown address";
  return to_text({.host = host.data(), .port = ntohs(remote.sin6_port)});
}

}  // namespace

Listener::Listener(zmq::context_t& context, zmq::socket_t& socket, std::size_t most, bool plain)
    : watched_(socket),
      events_(context, zmq::socket_type::pair),
      most_(most),
      plain_(plain),
      publishes_(socket.get(zmq::sockopt::type) == ZMQ_XPUB),
      max_frame_bytes_(socket.get(zmq::sockopt::maxmsgsize)),
      fd_(events_.get(zmq::sockopt::fd)) {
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

std::size_t Listener::connections() const {
  const std::scoped_lock lock(mutex_);
  return connected_.size();
}

std::vector<Bytes> Listener::take_gone() {
  const std::scoped_lock lock(mutex_);
  return std::exchange(gone_, {});
}

void Listener::take_events() {
  const std::scoped_lock lock(mutex_);
  read_events();
  // The loop is running, and a PUB reads all its connections whenever it is used.
  if (publishes_ && std::exchange(orphans_, 0) > 0) set_shut(connected_.size() >= most_);
}

void Listener::read_events() {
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
  Connection& connection = *(connected_[descriptor] = std::make_shared<Connection>());
  connection.descriptor = descriptor;
  connection.encrypted = !plain_ || (listening_.size() > 1 && port_of(descriptor) != port_of(listening_.front()));
  connection.is_proven = orphans_ == 0;
  connection.since = steady_now();
  connection.queued = published_.load();
  if (for_nodes_ && connected_.size() > kCloselyProbed) probe_after(descriptor, kLongProbeSeconds);
  if (connected_.size() > most_) end(descriptor);
}

/// It may be closed by now, and the number another connection's: who is ended then comes back.
bool Listener::is_ours(int descriptor) const { return std::ranges::contains(listening_, port_of(descriptor), port_of); }

void Listener::end(int descriptor) const {
  if (is_ours(descriptor)) ::shutdown(descriptor, SHUT_RDWR);
}

/// After a shutdown, ZeroMQ would still read the megabytes in the kernel's buffer. Disconnecting discards them.
void Listener::reset(Connection& connection, std::string_view reason) {
  const sockaddr nowhere{.sa_family = AF_UNSPEC, .sa_data = {}};
  if (std::exchange(connection.ended, true) || !is_ours(connection.descriptor)) return;
  if (unreported_++ == 0)
    report_ = std::format("reset the connection from {} to port {}, because {}", remote_address(connection.descriptor),
                          ntohs(port_of(connection.descriptor)), reason);
  if (::connect(connection.descriptor, &nowhere, sizeof nowhere) != 0) end(connection.descriptor);
}

bool Listener::has_report() const {
  const std::scoped_lock lock(mutex_);
  return unreported_ > 0 && steady_now() >= reported_ + kReportInterval;
}

std::optional<std::string> Listener::take_report() {
  if (!has_report()) return {};
  const std::scoped_lock lock(mutex_);
  reported_ = steady_now();
  const std::size_t others = std::exchange(unreported_, 0) - 1;
  return others == 0 ? report_ : std::format("{} (and {} more on this socket)", report_, others);
}

void Listener::end_silent(TimePoint now) {
  const std::scoped_lock lock(mutex_);
  if (!shut_ || now < looked_ + 1s) return;
  looked_ = now;
  for (const auto& [descriptor, connection] : connected_)
    if (connection->name.empty() && now > connection->since + kSilence) end(descriptor);
}

void Listener::on_ended(int descriptor) {
  const auto ended = connected_.find(descriptor);
  if (ended == connected_.end()) return;
  ended->second->ended = true;
  ++orphans_;
  if (named_.erase(ended->second->name) > 0 && !for_nodes_) gone_.push_back(ended->second->name);
  connected_.erase(ended);
}

Listener::Connection* Listener::find(int descriptor) {
  const auto found = connected_.find(descriptor);
  return found == connected_.end() ? nullptr : found->second.get();
}

int Listener::receive(Frames& frames) {
  const std::scoped_lock lock(mutex_);
  if (backlog_.empty()) return read_message(frames);
  frames = std::move(backlog_.front());
  backlog_.pop_front();
  backlog_bytes_ -= frames.bytes() + kMessageOverhead;
  return 2;
}

int Listener::read_message(Frames& frames) {
  const int count = frames.receive(watched_);
  if (count == 0) {
    orphans_ = 0;
    return 0;
  }
  const BytesView name = frames[0];
  const int descriptor = frames.connection();
  Connection* sender = find(descriptor);
  // The message may have overtaken its connection's event. A peer returns under the same name, often on the same
  // descriptor, and a large frame must not be credited to its former connection.
  if (sender == nullptr || sender->name != name || frames.bytes() > kLargeFrameBytes) {
    read_events();
    sender = find(descriptor);
  }
  if (sender != nullptr && !sender->is_proven) sender->is_proven = orphans_ == 0;
  if (name.size() > kMaxRoutingIdBytes) {
    if (sender != nullptr && sender->is_proven)
      reset(*sender, std::format("its routing ID has more than {} bytes", kMaxRoutingIdBytes));
    return 1;  // Callers drop a message without a payload as malformed.
  }
  if (sender == nullptr) return count;
  if (sender->name != name) {
    // A late message can lend its name to the next connection on its descriptor. The last claim therefore wins.
    named_.erase(std::exchange(sender->name, Bytes(name)));
    if (Connection* former = std::exchange(named_[sender->name], sender)) former->name.clear();
  }
  sender->delivered +=
      frames.bytes() - std::ssize(name) + ((count - 1) * (kHeaderBytes + (sender->encrypted ? kCurveBytes : 0)));
  return count;
}

bool Listener::send(BytesView routing_id, BytesView payload) {
  const std::scoped_lock lock(mutex_);
  if (routing_id.empty() || !send_more(watched_, routing_id) || !send_last(watched_, payload)) return false;
  if (const auto named = named_.find(routing_id); named != named_.end()) named->second->queued += std::ssize(payload);
  return true;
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
