#include "common/bus/bound_sockets.hpp"

#include <zmq.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/bus/gatekeeper.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

/// What a PUB receives is subscriptions, and from who shows a key some 300 bytes before.
constexpr std::int64_t kMaxSubscriptionBytes = 512;
/// The PUB applies the queued subscriptions even of a connection that has been reset, and each may need 16 KB.
constexpr int kSubscriptionQueue = 64;

/// Ports that the system does not give to outgoing connections, so that three in a row stay free for a restart.
constexpr int kFirstPickedPort = 20'000;
constexpr int kLastPickedPort = 32'000;
constexpr int kPortTries = 200;
/// Where no node can be.
constexpr int kNoPort = 65'535;

std::uint16_t picked_port(std::uint64_t random) {
  return static_cast<std::uint16_t>(kFirstPickedPort + 3 * (random % ((kLastPickedPort - kFirstPickedPort) / 3)));
}

}  // namespace

BoundSockets::BoundSockets(zmq::context_t& context, const BusOptions& options)
    : pub(make_socket(context, zmq::socket_type::xpub,
                      {options.publish_queue, kMaxSubscriptionBytes, options.linger, !options.locks.empty()})),
      peer_router(make_socket(context, zmq::socket_type::router,
                              {options.peer_queue, options.max_message_bytes, options.linger, !options.locks.empty()})),
      client_router(make_socket(
          context, zmq::socket_type::router,
          {options.client_queue, options.max_client_message_bytes, options.linger, !options.locks.empty()})),
      at_pub(context, pub, options.most_mesh_connections, options.plain),
      at_peer_router(context, peer_router, options.most_mesh_connections, options.plain),
      at_client_router(context, client_router, options.most_client_connections, true),
      options_(options) {
  // A peer that reconnects before its old connection is known to be dead takes its place.
  peer_router.set(zmq::sockopt::router_handover, true);
  client_router.set(zmq::sockopt::router_mandatory, true);
  pub.set(zmq::sockopt::rcvhwm, kSubscriptionQueue);
  at_pub.expect_nodes();
  at_peer_router.expect_nodes();
}

int BoundSockets::bind_at(const Endpoints& door, const Lock* lock) {
  struct Place {
    zmq::socket_t* socket;
    const std::string* endpoint;
    Guests guests;
  };
  const Place all[] = {{&client_router, &door.client, Guests::everybody},
                       {&peer_router, &door.peer, Guests::nodes},
                       {&pub, &door.pub, Guests::listeners}};
  for (const Place& place : all) {
    if (lock == nullptr && !options_.plain && place.guests != Guests::everybody) continue;
    set_lock(*place.socket, lock, place.guests);
    if (const int error = bind_error(*place.socket, *place.endpoint); error != 0) {
      refused_ = *place.endpoint;
      return error;
    }
    taken_.emplace_back(place.socket, *place.endpoint);
  }
  return 0;
}

int BoundSockets::bind_all(const Address& first) {
  int error = 0;
  const auto bind_beyond = [&](int ports, const Lock* lock) {
    const int port = first.port + ports;
    const auto door = endpoints_at({first.host, static_cast<std::uint16_t>(std::min(port, kNoPort))});
    if (error == 0) error = door ? bind_at(*door, lock) : EADDRNOTAVAIL;
    if (lock == nullptr && door) bound_ = *door;
  };
  bind_beyond(0, nullptr);
  for (const Lock& lock : options_.locks) bind_beyond(lock.door, &lock);
  if (error != 0)
    for (const auto& [socket, endpoint] : taken_) socket->unbind(endpoint);
  taken_.clear();
  for (Listener* listener : listeners()) error == 0 ? listener->take_events() : listener->forget_places();
  return error;
}

Result<void> BoundSockets::bind(const Address& listen) {
  std::uint64_t random = random_seed();
  const int tries = listen.port != 0 ? 1 : kPortTries;
  int error = 0;
  for (int i = 0; i < tries; ++i, ++random) {
    std::uint16_t port = listen.port;
    if (port == 0) port = i == 0 && options_.preferred_port != 0 ? options_.preferred_port : picked_port(random);
    if (const auto at = endpoints_at({listen.host, port}); !at) return tl::make_unexpected(at.error());
    error = bind_all({listen.host, port});
    if (error == 0) return advertise(port);
    if (error != EADDRINUSE) break;
  }
  return fail("cannot listen at " + refused_ + ": " + zmq_strerror(error) +
              (error != EADDRINUSE      ? ""
               : options_.locks.empty() ? " (a node binds three consecutive ports)"
                                        : " (a node with a cluster key binds six consecutive ports)"));
}

Result<void> BoundSockets::advertise(std::uint16_t port) {
  told_ = bound_;
  if (options_.advertise.empty()) return {};
  auto address = parse_address(options_.advertise);
  if (!address) return fail("cannot advertise: " + address.error().message);
  if (address->port == 0) address->port = port;
  const auto at = endpoints_at(*address);
  if (!at) return tl::make_unexpected(at.error());
  told_ = *at;
  return {};
}

}  // namespace gavel::bus
