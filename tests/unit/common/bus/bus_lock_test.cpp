#include <zmq.h>

#include <array>
#include <optional>

#include "common/bus/server_socket.hpp"
#include "common/bus/subscriber.hpp"
#include "tests/unit/common/bus/bus_recorder.hpp"

namespace gavel::bus {
namespace {

KeyPair some_pair() {
  std::array<char, 41> open{};
  std::array<char, 41> secret{};
  REQUIRE(zmq_curve_keypair(open.data(), secret.data()) == 0);
  KeyPair pair{Bytes(32, '\0'), Bytes(32, '\0')};
  zmq_z85_decode(reinterpret_cast<std::uint8_t*>(pair.open.data()), open.data());
  zmq_z85_decode(reinterpret_cast<std::uint8_t*>(pair.secret.data()), secret.data());
  return pair;
}

BusOptions locked(std::uint64_t uid, std::vector<Lock> locks, bool plain = false) {
  BusOptions options = quiet_options(uid);
  options.locks = std::move(locks);
  options.plain = plain;
  return options;
}

std::string name_of(const TestNode& node) { return std::to_string(node.uid.value); }

bool has_heard(const TestNode& node, const TestNode& of) {
  const auto& all = node.got.published;
  return std::any_of(all.begin(), all.end(), [&](const auto& one) { return one.second == name_of(of); });
}
bool was_told(const TestNode& node, const TestNode& by) {
  const auto& all = node.got.from_peers;
  return std::count(all.begin(), all.end(), name_of(by)) > 0;
}

/// Whether the two hear what the other publishes and sends, in a time in which they would.
bool meet(TestNode& a, TestNode& b, Duration limit = 700ms) {
  a.connect(b);
  b.connect(a);
  a.bus->subscribe("");
  b.bus->subscribe("");
  const auto both = [&] {
    a.bus->publish("t", name_of(a));
    b.bus->publish("t", name_of(b));
    a.bus->send(b.uid, name_of(a));
    b.bus->send(a.uid, name_of(b));
    return has_heard(a, b) && has_heard(b, a) && was_told(a, b) && was_told(b, a);
  };
  return poll_until({&a, &b}, both, limit);
}

bool are_strangers(TestNode& a, TestNode& b) {
  return !meet(a, b) && !has_heard(a, b) && !has_heard(b, a) && !was_told(a, b) && !was_told(b, a);
}

/// Returns what a client receives within `limit` from `node`, which echoes.
std::vector<std::string> echo(TestNode& node, const std::optional<Pass>& pass, Duration limit, Bytes* shown = nullptr) {
  struct Echo : Sink {
    Bus* bus = nullptr;
    Bytes key;
    void on_client(BytesView id, BytesView payload) override {
      key = bus->client_key();
      bus->send_client(id, payload);
    }
  } sink;
  sink.bus = node.bus.get();
  ClientSocket client;
  client.set_pass(pass);
  ClientRecorder got;
  REQUIRE(client.connect(node.bus->endpoints().client));
  client.send("hello");
  for (const TimePoint end = steady_now() + limit; steady_now() < end && got.messages.empty() && got.lost == 0;) {
    node.bus->poll(steady_now() + 500us, sink);
    client.poll(steady_now() + 500us, got);
  }
  if (shown != nullptr) *shown = sink.key;
  return got.messages;
}

}  // namespace

TEST_CASE("nodes with one key hear each other, and neither one with another key nor one without") {
  const Lock ours{some_pair(), 3, {}};
  const Lock theirs{some_pair(), 3, {}};
  TestNode a(locked(1, {ours}));
  TestNode b(locked(2, {ours}));
  TestNode stranger(locked(3, {theirs}));
  TestNode without(4);
  CHECK(meet(a, b, 10s));
  CHECK(are_strangers(a, stranger));
  CHECK(are_strangers(a, without));
}

TEST_CASE("who knows the nodes' open key alone is no node and no listener, and is a client by a key of its own") {
  const KeyPair operators = some_pair();
  const Lock lock{some_pair(), 3, {operators.open}};
  TestNode a(locked(1, {lock}));
  const KeyPair own = some_pair();
  Bytes shown;
  CHECK(echo(a, Pass{own, lock.nodes.open, 3}, 10s, &shown) == std::vector<std::string>{"hello"});
  CHECK(shown == own.open);
  CHECK(echo(a, Pass{own, some_pair().open, 3}, 700ms).empty());

  struct Listening : SubscriberSink {
    std::size_t heard = 0;
    void on_published(BytesView, BytesView) override { ++heard; }
  };
  for (const auto& [who, hears] : {std::pair(own, false), std::pair(operators, true)}) {
    SubscriberOptions options;
    options.pass = Pass{who, lock.nodes.open, 3};
    Subscriber subscriber(options);
    subscriber.subscribe("");
    REQUIRE(subscriber.connect(a.bus->endpoints().pub));
    Listening listening;
    for (const TimePoint end = steady_now() + (hears ? 10s : 700ms); steady_now() < end && listening.heard == 0;) {
      a.bus->publish("t", "news");
      a.bus->poll(steady_now() + 500us, a.got);
      subscriber.poll(steady_now() + 500us, listening);
    }
    CHECK((listening.heard > 0) == hears);
  }
}

TEST_CASE("a client without a key comes in at the plain door and is told apart") {
  TestNode a(locked(1, {{some_pair(), 3, {}}}));
  Bytes shown = "unset";
  CHECK(echo(a, std::nullopt, 10s, &shown) == std::vector<std::string>{"hello"});
  CHECK(shown.empty());
}

TEST_CASE("while a cluster gets its first key, nodes with it and without it hear each other") {
  const Lock lock{some_pair(), 3, {}};
  TestNode with(locked(1, {lock}, true));
  TestNode without(2);
  TestNode done(locked(3, {lock}));
  CHECK(meet(with, without, 10s));
  CHECK(meet(with, done, 10s));
  CHECK(are_strangers(without, done));
}

TEST_CASE(
    "while a cluster changes its key, nodes with the old one, both, and the new one hear who shares one with them") {
  const Lock old{some_pair(), 3, {}};
  const Lock fresh{some_pair(), 6, {}};
  TestNode before(locked(1, {old}));
  TestNode between(locked(2, {fresh, old}));
  TestNode after(locked(3, {fresh}));
  CHECK(meet(before, between, 10s));
  CHECK(meet(between, after, 10s));
  CHECK(are_strangers(before, after));
}

TEST_CASE("a server with a lock serves those alone whom the lock names") {
  const KeyPair guest = some_pair();
  ServerOptions options;
  options.lock = Lock{some_pair(), 0, {guest.open}};
  const auto server = ServerSocket::open(options);
  REQUIRE(server);
  struct Echo : ServerSink {
    ServerSocket* socket = nullptr;
    void on_message(BytesView id, BytesView payload) override { socket->send(id, payload); }
  } sink;
  sink.socket = server->get();
  const std::optional<Pass> passes[] = {Pass{guest, options.lock->nodes.open, 0},
                                        Pass{some_pair(), options.lock->nodes.open, 0}, std::nullopt};
  for (const auto& pass : passes) {
    ClientSocket client;
    client.set_pass(pass);
    ClientRecorder got;
    REQUIRE(client.connect((*server)->endpoint()));
    client.send("charge");
    const bool is_guest = &pass == &passes[0];
    for (const TimePoint end = steady_now() + (is_guest ? 10s : 1s); steady_now() < end && got.messages.empty();) {
      (*server)->poll(steady_now() + 500us, sink);
      client.poll(steady_now() + 500us, got);
    }
    CHECK(got.messages.size() == (is_guest ? 1U : 0U));
  }
}

}  // namespace gavel::bus
