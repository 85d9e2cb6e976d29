#include "common/bus/peers.hpp"

#include <algorithm>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/bus/gatekeeper.hpp"
#include "common/bus/keepalive.hpp"

namespace gavel::bus {
namespace {

/// Who is let in by no way is tried by the next one no sooner.
constexpr Duration kTurnAgain = 100ms;
/// A seed gets a greeting or two while it is being connected, no more.
constexpr int kSeedQueue = 4;
/// A ROUTER for nodes never sends; what comes from there anyway is thrown away.
constexpr int kUnexpectedQueue = 4;

Bytes named(std::uint64_t value) { return {reinterpret_cast<const char*>(&value), sizeof value}; }

}  // namespace

struct Peers::Link {
  Link(zmq::context_t& context, zmq::socket_t made, Endpoints at)
      : dealer(std::move(made)), endpoints(std::move(at)), watch(context, dealer) {}

  zmq::socket_t dealer;
  Endpoints endpoints;
  LinkWatch watch;
  LossDetector loss;
  std::size_t way = 0;
  Endpoints door;  ///< where that way leads
  bool up = false;
  TimePoint turned = kLongAgo;  ///< when it took to this way
};

Peers::Peers(zmq::context_t& context, zmq::socket_t& subscriber, PollSet& polled, SocketLimits limits, Bytes routing_id,
             Duration reconnect_interval, std::vector<std::optional<Pass>> ways)
    : context_(context),
      subscriber_(subscriber),
      polled_(polled),
      limits_(limits),
      routing_id_(std::move(routing_id)),
      reconnect_interval_(reconnect_interval),
      ways_(std::move(ways)) {}

Peers::~Peers() = default;

zmq::socket_t Peers::make_dealer(bool only_when_connected) {
  zmq::socket_t dealer = make_socket(context_, zmq::socket_type::dealer, limits_);
  // Without this a DEALER queues for a peer that is not there, and delivers the stale messages to its next life.
  dealer.set(zmq::sockopt::immediate, only_when_connected);
  dealer.set(zmq::sockopt::rcvhwm, kUnexpectedQueue);
  set_reconnect(dealer, reconnect_interval_);
  return dealer;
}

/// By the link's way, to both sockets of the peer.
void Peers::open(Link& link) {
  const auto& pass = ways_[link.way];
  const std::uint16_t door = pass ? pass->door : std::uint16_t{0};
  const auto peer = beyond(link.endpoints.peer, door);
  const auto pub = beyond(link.endpoints.pub, door);
  link.door = {{}, peer.value_or(link.endpoints.peer), pub.value_or(link.endpoints.pub)};
  for (zmq::socket_t* socket : {&link.dealer, &subscriber_})
    socket->set(zmq::sockopt::tcp_keepalive_idle,
                links_.size() < kCloselyProbed ? kShortProbeSeconds : kLongProbeSeconds);
  set_pass(link.dealer, pass ? &*pass : nullptr);
  bus::connect(link.dealer, link.door.peer);
  if (++heard_[link.door.pub] > 1) return;
  set_pass(subscriber_, pass ? &*pass : nullptr);
  bus::connect(subscriber_, link.door.pub);
}

void Peers::close(Link& link) {
  if (--heard_[link.door.pub] > 0) return;
  subscriber_.disconnect(link.door.pub);
  heard_.erase(link.door.pub);
}

/// A peer that is there and lets nobody in closes the connection before it stands.
void Peers::try_next_way(Link& link, LinkEvent event) {
  if (event == LinkEvent::up) link.up = true;
  if (event != LinkEvent::broken && event != LinkEvent::refused) return;
  if (std::exchange(link.up, false) || ways_.size() == 1) return;
  const TimePoint now = steady_now();
  if (now < link.turned + kTurnAgain) return;
  link.turned = now;
  close(link);
  link.dealer.disconnect(link.door.peer);
  link.way = (link.way + 1) % ways_.size();
  open(link);
}

Result<void> Peers::connect(Uid peer, const Endpoints& endpoints) {
  for (const auto& endpoint : {endpoints.pub, endpoints.peer}) {
    if (const auto valid = parse_endpoint(endpoint); !valid) return tl::make_unexpected(valid.error());
  }
  const auto found = links_.find(peer);
  if (found != links_.end() && found->second->endpoints == endpoints) return {};
  disconnect(peer);
  auto link = std::make_unique<Link>(context_, make_dealer(true), endpoints);
  // The far end keeps the last connection of each name only, and the others stay open and lead nowhere. So each link
  // has a name of its own: two nodes may be known at one address, when one came with a new disk where another was, and
  // the last words of a link that was given up may arrive after the first of the next.
  link->dealer.set(zmq::sockopt::routing_id, routing_id_ + named(++links_made_));
  open(*link);
  polled_.add(link->watch.fd());
  links_.emplace(peer, std::move(link));
  return {};
}

void Peers::disconnect(Uid peer) {
  const auto found = links_.find(peer);
  if (found == links_.end()) return;
  Link& link = *found->second;
  polled_.remove(link.watch.fd());
  close(link);
  link.dealer.set(zmq::sockopt::linger, 0);
  links_.erase(found);
}

bool Peers::send(Uid peer, BytesView payload) {
  const auto found = links_.find(peer);
  return found != links_.end() && send_last(found->second->dealer, payload);
}

bool Peers::send_seed(const std::string& endpoint, BytesView payload) {
  auto found = seeds_.find(endpoint);
  if (found == seeds_.end()) {
    if (!parse_endpoint(endpoint)) return false;
    // No routing id: it would take the place of the connection that this node has to the same peer as a peer.
    std::vector<zmq::socket_t> dealers;
    for (const auto& pass : ways_) {
      const auto door = beyond(endpoint, pass ? pass->door : std::uint16_t{0});
      if (!door) continue;
      zmq::socket_t& dealer = dealers.emplace_back(make_dealer(false));
      dealer.set(zmq::sockopt::sndhwm, kSeedQueue);
      dealer.set(zmq::sockopt::linger, 0);
      set_pass(dealer, pass ? &*pass : nullptr);
      bus::connect(dealer, *door);
    }
    found = seeds_.emplace(endpoint, std::move(dealers)).first;
  }
  bool sent = false;
  for (zmq::socket_t& dealer : found->second) sent = send_last(dealer, payload) || sent;
  return sent;
}

void Peers::forget_seed(const std::string& endpoint) { seeds_.erase(endpoint); }

bool Peers::on_readable(int fd, const std::function<void(Uid)>& on_lost) {
  const auto found =
      std::find_if(links_.begin(), links_.end(), [fd](const auto& entry) { return entry.second->watch.fd() == fd; });
  if (found == links_.end()) return false;
  const Uid peer = found->first;
  bool lost = false;
  Link& link = *found->second;
  link.watch.drain([&](LinkEvent event) {
    lost = link.loss.on_event(event, steady_now()) || lost;
    try_next_way(link, event);
  });
  // Nobody polls a DEALER: taking what it was never meant to get also lets it clean up after its lost connection.
  Frames unexpected;
  for (int i = 0; i < kUnexpectedQueue && unexpected.receive(link.dealer) > 0; ++i) {
  }
  if (lost) on_lost(peer);
  return true;
}

}  // namespace gavel::bus
