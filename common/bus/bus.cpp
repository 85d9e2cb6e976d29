#include "common/bus/bus.hpp"

#include <zmq.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>
#include <zmq.hpp>

#include "common/base/check.hpp"
#include "common/bus/bound_sockets.hpp"
#include "common/bus/fewer_acks.hpp"
#include "common/bus/gatekeeper.hpp"
#include "common/bus/keepalive.hpp"
#include "common/bus/memory_guard.hpp"
#include "common/bus/peers.hpp"
#include "common/bus/poll_set.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

/// Messages from one socket before the next one has its turn, and from all of them in one poll().
constexpr int kBurst = 64;

/// Who a DEALER says it is: this node in this incarnation. ZeroMQ keeps names that begin with a zero byte to itself.
Bytes routing_id_of(Uid uid, Incarnation incarnation) {
  Bytes id = "n";
  for (const std::uint64_t part : {uid.value, incarnation.value}) {
    for (int shift = 56; shift >= 0; shift -= 8) id.push_back(static_cast<char>(part >> static_cast<unsigned>(shift)));
  }
  return id;
}

/// Each peer takes three sockets: one to send to it, and two by which its connection is watched.
zmq::context_t context_for(const BusOptions& options) {
  constexpr std::size_t kOthers = 512;
  zmq::context_t context;
  context.set(zmq::ctxopt::max_sockets, static_cast<int>(3 * options.most_peers + kOthers));
  return context;
}

/// How a node gets in at others: as a node, with each key that it has, and without if that will do.
std::vector<std::optional<Pass>> ways_of(const BusOptions& options) {
  std::vector<std::optional<Pass>> ways;
  for (const Lock& lock : options.locks) ways.emplace_back(Pass{lock.nodes, lock.nodes.open, lock.door});
  if (options.plain) ways.emplace_back();
  return ways;
}

}  // namespace

class Bus::Impl {
 public:
  explicit Impl(const BusOptions& options);
  Result<void> open_beacon(const std::string& own);

  /// Gives to `sink` what was received, at most about kPollBudget messages; looks only where something may be.
  int drain(Sink& sink);
  /// Whether drain() has left something, or does not know.
  bool may_have_more() const;
  void dispatch_ready(Sink& sink);
  void tell_who_left(Sink& sink);
  void tick_beacon();
  std::string client_address() const { return frames_.address(); }
  Bytes client_key() const { return frames_.key(); }
  std::uint16_t client_port() const { return frames_.local_port(); }

  const BusOptions options;
  zmq::context_t context;
  std::optional<Gatekeeper> gatekeeper;
  BoundSockets sockets;
  std::optional<MemoryGuard> guard;
  zmq::socket_t sub;
  PollSet polled;
  std::set<int> foreign;  ///< watched for the owner
  std::optional<Beacon> beacon;
  Peers peers;
  std::set<Uid> linked;
  std::string beacon_trouble;
  std::vector<Bytes> left;  ///< clients whose connections ended
  BusCounters counters;
  ActiveSubscriptions active;
  bool many_peers = false;  ///< Some connections may have the long probe interval.

  /// A socket that is received from. Its descriptor tells of new commands only, and whatever else is done with the
  /// socket may have taken those in: after that, and until a receive finds nothing, there may be something. Each
  /// receive that finds nothing costs a system call or two, so nobody looks without a reason.
  struct Inlet {
    explicit Inlet(zmq::socket_t& from, Listener* through = nullptr)
        : socket(&from), listener(through), fd(from.get(zmq::sockopt::fd)) {}
    zmq::socket_t* socket;
    Listener* listener;  ///< Set for a ROUTER.
    int fd;
    bool may_have_more = true;
  };
  Inlet published{sub};
  Inlet from_peers{sockets.peer_router, &sockets.at_peer_router};
  Inlet from_clients{sockets.client_router, &sockets.at_client_router};
  Inlet subscriptions{sockets.pub};

 private:
  int drain_subscriptions(Sink& sink);
  int drain_published(Sink& sink);
  int drain_peers(Sink& sink);
  int drain_clients(Sink& sink);
  template <class Deliver>
  int take(Inlet& inlet, Deliver deliver);
  Inlet* inlet_at(int fd);
  Listener* listener_at(int fd);

  Frames frames_;
  FewerAcks fewer_acks_;
  std::vector<int> ready_;
};

Bus::Impl::Impl(const BusOptions& given)
    : options(given),
      context(context_for(given)),
      gatekeeper(given.locks.empty() ? std::nullopt : std::optional<Gatekeeper>(std::in_place, context, given.locks)),
      sockets(context, options),
      sub(make_socket(context, zmq::socket_type::sub,
                      {given.publish_queue, given.max_message_bytes, 0ms, !given.locks.empty()})),
      peers(context, sub, polled, {given.peer_queue, given.max_message_bytes, given.linger, !given.locks.empty()},
            routing_id_of(given.self, given.incarnation), given.reconnect_interval, ways_of(given)) {
  set_reconnect(sub, given.reconnect_interval);
  for (zmq::socket_t* socket : {&sockets.pub, &sub, &sockets.peer_router, &sockets.client_router})
    polled.add(socket->get(zmq::sockopt::fd));
  for (const Listener* listener : sockets.listeners()) polled.add(listener->fd());
  if (gatekeeper) polled.add(gatekeeper->fd());
}

/// Without an address of its own to give, a node in a network that has no broadcast goes on without beacons.
Result<void> Bus::Impl::open_beacon(const std::string& own) {
  if (!options.beacon.enabled) return {};
  if (const auto reachable = gavel::bus::beacon_address(options.beacon, own); !reachable) {
    beacon_trouble = reachable.error().message;
    return {};
  }
  auto opened = Beacon::open(options.beacon, own);
  if (!opened) return tl::make_unexpected(opened.error());
  beacon = std::move(*opened);
  polled.add(beacon->fd());
  return {};
}

template <class Deliver>
int Bus::Impl::take(Inlet& inlet, Deliver deliver) {
  if (!inlet.may_have_more) return 0;
  int count = 0;
  for (; count < kBurst; ++count) {
    const int frames = inlet.listener != nullptr ? inlet.listener->receive(frames_) : frames_.receive(*inlet.socket);
    if (frames == 0) {
      inlet.may_have_more = false;
      break;
    }
    ++counters.received;
    deliver(frames);
  }
  return count;
}

Bus::Impl::Inlet* Bus::Impl::inlet_at(int fd) {
  for (Inlet* inlet : {&published, &from_peers, &from_clients, &subscriptions})
    if (inlet->fd == fd) return inlet;
  return nullptr;
}

Listener* Bus::Impl::listener_at(int fd) {
  for (Listener* listener : sockets.listeners())
    if (listener->fd() == fd) return listener;
  return nullptr;
}

int Bus::Impl::drain_subscriptions(Sink& sink) {
  return take(subscriptions, [&](int frames) {
    const BytesView said = frames_[0];
    if (frames == 1 && !said.empty() && (said.front() == '\0' || said.front() == '\1')) {
      sink.on_subscribed(said.substr(1), said.front() == '\1');
    } else {
      ++counters.malformed;
    }
  });
}

int Bus::Impl::drain_published(Sink& sink) {
  return take(published, [&](int frames) {
    if (frames == 2) {
      fewer_acks_.on_message(frames_.connection());
      if (many_peers) active.on_message(frames_.connection());
      sink.on_published(frames_[0], frames_[1]);
    } else {
      ++counters.malformed;
    }
  });
}

int Bus::Impl::drain_peers(Sink& sink) {
  return take(from_peers, [&](int frames) {
    if (frames == 2) {
      sink.on_peer(frames_[1]);
    } else {
      ++counters.malformed;
    }
  });
}

int Bus::Impl::drain_clients(Sink& sink) {
  return take(from_clients, [&](int frames) {
    if (frames == 2) {
      sink.on_client(frames_[0], frames_[1]);
    } else {
      ++counters.malformed;
    }
  });
}

int Bus::Impl::drain(Sink& sink) {
  int total = 0;
  while (total < kPollBudget) {
    const int got = drain_peers(sink) + drain_published(sink) + drain_clients(sink) + drain_subscriptions(sink);
    if (got == 0) break;
    total += got;
  }
  return total;
}

bool Bus::Impl::may_have_more() const {
  return published.may_have_more || from_peers.may_have_more || from_clients.may_have_more ||
         subscriptions.may_have_more || !left.empty();
}

void Bus::Impl::dispatch_ready(Sink& sink) {
  const auto on_lost = [&](Uid peer) {
    ++counters.peers_lost;
    sink.on_peer_lost(peer);
  };
  ready_ = polled.ready();
  for (const int fd : ready_) {
    if (Inlet* inlet = inlet_at(fd)) {
      inlet->may_have_more = true;
    } else if (foreign.contains(fd)) {
      sink.on_fd(fd);
    } else if (beacon && fd == beacon->fd()) {
      beacon->receive([&](BytesView datagram, const std::string& from) { sink.on_beacon(datagram, from); });
    } else if (gatekeeper && fd == gatekeeper->fd()) {
      gatekeeper->answer();
    } else if (Listener* listener = listener_at(fd)) {
      listener->take_events();
    } else if (fd == guard->fd()) {
      guard->acknowledge();
      sockets.at_pub.take_events();
      from_peers.may_have_more = from_clients.may_have_more = true;
      for (Listener* each : sockets.listeners())
        if (const auto report = each->take_report()) sink.on_reset(*report);
    } else {
      peers.on_readable(fd, on_lost);
    }
  }
}

/// What they said last may still be there, and is handed over first.
void Bus::Impl::tell_who_left(Sink& sink) {
  if (sockets.at_client_router.shut()) sockets.at_client_router.end_silent(steady_now());
  if (!from_clients.may_have_more)
    for (const auto& client : std::exchange(left, {})) sink.on_client_left(client);
  for (auto& client : sockets.at_client_router.take_gone()) left.push_back(std::move(client));
  if (!left.empty()) from_clients.may_have_more = true;
}

void Bus::Impl::tick_beacon() {
  if (beacon) beacon->tick(steady_now());
}

Bus::Bus(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Bus::~Bus() = default;

Result<std::unique_ptr<Bus>> Bus::open(const BusOptions& options) {
  const auto listen = parse_address(options.listen);
  if (!listen) return fail("cannot listen: " + listen.error().message);
  if (is_any(listen->host) && options.advertise.empty())
    return fail("cannot listen at " + listen->host +
                ": no advertised address is set; specify the address at which other nodes can reach this one");
  auto impl = std::make_unique<Impl>(options);
  if (const auto bound = impl->sockets.bind(*listen); !bound) return tl::make_unexpected(bound.error());
  impl->polled.add(impl->guard.emplace(impl->sockets.listeners()).fd());
  const auto& own = options.beacon_from.empty() ? listen->host : options.beacon_from;
  if (const auto opened = impl->open_beacon(own); !opened) return tl::make_unexpected(opened.error());
  return std::unique_ptr<Bus>(new Bus(std::move(impl)));
}

const Endpoints& Bus::endpoints() const { return impl_->sockets.told(); }
const Endpoints& Bus::bound() const { return impl_->sockets.bound(); }
std::string Bus::beacon_address() const { return impl_->beacon ? impl_->beacon->address() : std::string(); }
const std::string& Bus::beacon_trouble() const { return impl_->beacon_trouble; }

Result<void> Bus::connect(Uid peer, const Endpoints& endpoints) {
  if (!impl_->linked.contains(peer) && impl_->linked.size() >= impl_->options.most_peers)
    return fail("this node is connected to " + std::to_string(impl_->linked.size()) +
                " other nodes, the most that its open-file limit allows; raise the limit (ulimit -n)");
  impl_->published.may_have_more = true;
  auto connected = impl_->peers.connect(peer, endpoints);
  if (connected) impl_->linked.insert(peer);
  if (impl_->linked.size() >= kCloselyProbed) impl_->many_peers = true;
  return connected;
}
void Bus::disconnect(Uid peer) {
  impl_->published.may_have_more = true;
  impl_->linked.erase(peer);
  impl_->peers.disconnect(peer);
}

void Bus::subscribe(BytesView prefix) {
  impl_->published.may_have_more = true;
  impl_->sub.set(zmq::sockopt::subscribe, prefix);
}
void Bus::unsubscribe(BytesView prefix) {
  impl_->published.may_have_more = true;
  impl_->sub.set(zmq::sockopt::unsubscribe, prefix);
}

void Bus::publish(BytesView topic, BytesView payload) {
  ++impl_->counters.published;
  impl_->sockets.at_pub.count_published(payload.size());
  impl_->subscriptions.may_have_more = true;
  const bool sent = send_more(impl_->sockets.pub, topic) && send_last(impl_->sockets.pub, payload);
  GAVEL_CHECK(sent, "a PUB never refuses");
}

bool Bus::send(Uid peer, BytesView payload) {
  const bool sent = impl_->peers.send(peer, payload);
  if (!sent) ++impl_->counters.unsent_peer;
  return sent;
}

bool Bus::send_seed(const std::string& peer_endpoint, BytesView payload) {
  return impl_->peers.send_seed(peer_endpoint, payload);
}
void Bus::forget_seed(const std::string& peer_endpoint) { impl_->peers.forget_seed(peer_endpoint); }

bool Bus::send_client(BytesView routing_id, BytesView payload) {
  impl_->from_clients.may_have_more = true;
  const bool sent = impl_->sockets.at_client_router.send(routing_id, payload);
  if (!sent) ++impl_->counters.unsent_client;
  return sent;
}

void Bus::announce(Bytes beacon) {
  if (impl_->beacon) impl_->beacon->announce(std::move(beacon), steady_now());
}
void Bus::stretch_beacons(std::uint32_t factor) {
  if (impl_->beacon) impl_->beacon->set_interval(impl_->options.beacon.interval * factor);
}
void Bus::send_beacon_now() {
  if (impl_->beacon) impl_->beacon->send_now(steady_now());
}

void Bus::watch_fd(int fd) {
  impl_->polled.add(fd);
  impl_->foreign.insert(fd);
}
void Bus::unwatch_fd(int fd) {
  impl_->polled.remove(fd);
  impl_->foreign.erase(fd);
}

void Bus::poll(TimePoint deadline, Sink& sink) {
  impl_->tick_beacon();
  // Nobody may sleep until all sockets were found empty with nothing done since. After messages there is a look at the
  // descriptors, no sleep.
  const bool found = impl_->drain(sink) > 0;
  const TimePoint wake = impl_->beacon ? std::min(deadline, impl_->beacon->next_deadline()) : deadline;
  impl_->polled.wait(found || impl_->may_have_more() ? kLongAgo : wake);
  impl_->dispatch_ready(sink);
  if (!found) impl_->drain(sink);
  impl_->tell_who_left(sink);
  if (impl_->many_peers) impl_->active.sweep(steady_now());
  impl_->tick_beacon();
}

const BusCounters& Bus::counters() const { return impl_->counters; }

std::string Bus::client_address() const { return impl_->client_address(); }
Bytes Bus::client_key() const { return impl_->client_key(); }

std::uint16_t Bus::client_door() const {
  const std::string& plain = bound().client;
  const int door = impl_->client_port() - std::stoi(plain.substr(plain.rfind(':') + 1));
  return static_cast<std::uint16_t>(std::max(door, 0));
}

Bus::Doors Bus::doors() const {
  return {impl_->sockets.at_client_router.connections(), impl_->sockets.at_client_router.shut()};
}

}  // namespace gavel::bus
