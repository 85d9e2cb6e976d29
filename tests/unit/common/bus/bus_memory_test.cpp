// Which connections the bus resets because of their memory, and which it keeps.
#include <zmq.h>

#include <list>
#include <ranges>
#include <thread>

#include "tests/unit/common/bus/bus_raw_peer.hpp"
#include "tests/unit/common/bus/bus_recorder.hpp"

namespace gavel::bus {
namespace memory_test {

constexpr std::size_t kKiB = 1024;
constexpr std::size_t kMiB = 1024 * kKiB;

Lock fresh_lock() {
  std::array<char, 41> open{};
  std::array<char, 41> secret{};
  REQUIRE(zmq_curve_keypair(open.data(), secret.data()) == 0);
  Lock lock{.nodes = {Bytes(32, '\0'), Bytes(32, '\0')}, .door = 3, .listeners = {}};
  zmq_z85_decode(reinterpret_cast<std::uint8_t*>(lock.nodes.open.data()), open.data());
  zmq_z85_decode(reinterpret_cast<std::uint8_t*>(lock.nodes.secret.data()), secret.data());
  return lock;
}

/// Waits without polling any node, whose loops thus stand still. The limit is below that of a handshake.
bool stall_until(const std::function<bool()>& done) {
  for (const TimePoint end = steady_now() + 8s; !done(); std::this_thread::sleep_for(200us))
    if (steady_now() > end) return false;
  return true;
}

/// Returns when the bus has checked the socket at `endpoint`, which it proves by resetting an endless message.
void await_check(const std::string& endpoint, const std::string& type = "DEALER", std::size_t bytes = 600 * kKiB) {
  RawPeer endless(endpoint, type);
  endless.send_parts(bytes);
  REQUIRE(stall_until([&] { return endless.is_reset(); }));
}

void require_served(TestNode& node, RawPeer& client, const Bytes& bytes = RawPeer::part("hello")) {
  const std::size_t before = node.got.from_clients.size();
  client.send(bytes);
  REQUIRE(poll_until({&node}, [&] { return client.send(), node.got.from_clients.size() > before; }));
}

bool reports(TestNode& node, std::string_view reason) {
  return poll_until({&node}, [&] {
    return std::ranges::any_of(node.got.resets, [&](const auto& report) { return report.contains(reason); });
  });
}

void flood(RawPeer& peer, int frames) {
  for (; frames > 0 && !peer.is_reset(); --frames) {
    peer.send(RawPeer::part(Bytes(100 * kKiB, 'x')));
    REQUIRE(stall_until([&] { return peer.is_reset() || peer.has_sent_all(); }));
  }
}

TEST_CASE("memory: an endless message ends its connection on every port, even while the loop stands still") {
  TestNode node(1);
  const Endpoints& at = node.bus->endpoints();
  RawPeer bystander(at.client, "DEALER");
  await_check(at.client);
  await_check(at.peer, "DEALER", 5 * kMiB);
  await_check(at.pub, "SUB");
  require_served(node, bystander);
}

TEST_CASE("memory: a reset is reported with its address and limit, and a flood of them in one line") {
  TestNode node(1);
  const std::string& at = node.bus->endpoints().client;
  for (int i = 0; i < 3; ++i) await_check(at);
  REQUIRE(reports(node, "reset the connection from 127.0.0.1:"));
  CHECK(node.got.resets.front().ends_with(
      " to port " + at.substr(at.rfind(':') + 1) +
      ", because its incomplete message exceeds 144 KiB (and 2 more on this socket)"));
  await_check(at);
  CHECK_FALSE(poll_until(
      {&node}, [&] { return node.got.resets.size() > 1; }, 150ms));
}

TEST_CASE("memory: earlier messages earn no credit for an endless one") {
  TestNode node(1);
  RawPeer client(node.bus->endpoints().client, "DEALER");
  for (int i = 0; i < 20; ++i) require_served(node, client, RawPeer::part(Bytes(100 * kKiB, 'x')));
  client.send(RawPeer::part("last"));
  client.send_parts(200 * kKiB);
  CHECK(poll_until({&node}, [&] { return client.is_reset(); }));
}

TEST_CASE("memory: incomplete messages share a budget, also before the handshake, and the largest go first") {
  const bool encrypted = GENERATE(false, true);
  BusOptions options = quiet_options(1);
  options.locks = {fresh_lock()};
  TestNode node(options);
  const std::string port = encrypted ? *beyond(node.bus->endpoints().peer, 3) : node.bus->endpoints().peer;
  const std::string type = encrypted ? "" : "DEALER";
  const Bytes frame = RawPeer::part(Bytes(4 * kMiB, 'x'), encrypted ? RawPeer::kCommand : 0);
  RawPeer modest(port, type);
  modest.send(frame.substr(0, 100 * kKiB));
  std::list<RawPeer> greedy;
  while (greedy.size() < (encrypted ? 14U : 3U)) greedy.emplace_back(port, type).send(frame.substr(0, 4 * kMiB));
  CHECK(stall_until([&] { return std::ranges::count_if(greedy, &RawPeer::is_reset) >= 2; }));
  CHECK_FALSE(modest.is_reset());
  CHECK(reports(node, encrypted ? "incomplete messages together exceed 49152 KiB" : "together exceed 6144 KiB"));
}

TEST_CASE("memory: the largest frame may arrive slowly, again and again") {
  TestNode node(1);
  RawPeer client(node.bus->endpoints().client, "DEALER");
  const Bytes frame = RawPeer::part(Bytes(128 * kKiB, 'x'));
  for (int i = 0; i < 3; ++i) {
    client.send(frame.substr(0, frame.size() - 1));
    await_check(node.bus->endpoints().client);
    require_served(node, client, "x");
  }
}

TEST_CASE("memory: a loop that stands still loses no message of a client or a peer, and keeps their order") {
  BusOptions options = quiet_options(1);
  if (GENERATE(false, true)) options.locks = {fresh_lock()};
  TestNode node(options);
  options.self = Uid{2};
  TestNode peer(options);
  peer.connect(node);
  require_unicast(peer, node);
  ClientSocket client;
  ClientRecorder got;
  for (const Lock& lock : options.locks) client.set_pass(Pass{lock.nodes, lock.nodes.open, lock.door});
  REQUIRE(client.connect(node.bus->endpoints().client));
  REQUIRE(client.send("hello"));
  REQUIRE(poll_both(&node, client, got, [&] { return !node.got.from_clients.empty(); }));

  std::vector<std::string> sent;
  while (sent.size() < 100) {
    sent.push_back(std::to_string(sent.size()) + Bytes(100 * kKiB, 'x'));
    REQUIRE(client.send(sent.back()));
    REQUIRE(peer.bus->send(node.uid, sent.back()));
  }
  await_check(node.bus->endpoints().peer, "DEALER", 5 * kMiB);
  await_check(node.bus->endpoints().client);
  REQUIRE(poll_until({&node}, [&] {
    std::erase_if(node.got.from_peers, [](const auto& each) { return each.starts_with("hello"); });
    return node.got.from_clients.size() > sent.size() && node.got.from_peers.size() >= sent.size();
  }));
  CHECK(std::ranges::equal(node.got.from_peers, sent));
  CHECK(std::ranges::equal(node.got.from_clients | std::views::drop(1) | std::views::values, sent));
}

TEST_CASE("memory: a flood of complete frames ends only its own connection while the loop stands still") {
  TestNode node(1);
  RawPeer flooder(node.bus->endpoints().client, "DEALER");
  RawPeer uploader(node.bus->endpoints().client, "DEALER");
  const Bytes piece(60 * kKiB, 'u');
  uploader.send(RawPeer::part(piece) + RawPeer::part(piece));
  flood(flooder, 2000);
  CHECK(flooder.is_reset());
  uploader.send(RawPeer::part(piece) + RawPeer::part(piece) + RawPeer::part(piece));
  REQUIRE(stall_until([&] { return uploader.is_reset() || uploader.has_sent_all(); }));
  await_check(node.bus->endpoints().client, "DEALER", 5 * kMiB);
  CHECK(
      poll_until({&node}, [&] { return std::ranges::count(node.got.from_clients | std::views::values, piece) == 5; }));
  CHECK_FALSE(uploader.is_reset());
}

TEST_CASE("memory: the messages of closed connections count towards the limit while the loop stands still") {
  TestNode node(1);
  for (int i = 0; i < 1000; ++i) {
    RawPeer brief(node.bus->endpoints().client, "DEALER");
    flood(brief, 1);
    brief.finish();
  }
  await_check(node.bus->endpoints().client, "DEALER", 5 * kMiB);  // It inherits their descriptor, but not their credit.
  RawPeer last(node.bus->endpoints().client, "DEALER");
  last.send(RawPeer::part("last"));
  REQUIRE(
      poll_until({&node}, [&] { return std::ranges::contains(node.got.from_clients | std::views::values, "last"); }));
  for (int i = 0; i < 3; ++i) node.bus->poll(kLongAgo, node.got);
  CHECK(node.got.from_clients.size() > 400);
  CHECK(node.got.from_clients.size() < 700);
}

TEST_CASE("memory: a client that does not read is reset, but one that is merely behind gets everything") {
  TestNode node(1);
  RawPeer stuck(node.bus->endpoints().client, "DEALER", "stuck");
  RawPeer behind(node.bus->endpoints().client, "DEALER", "behind");
  require_served(node, stuck);
  require_served(node, behind);
  const Bytes response(kMiB, 'x');
  for (int i = 0; i < 20; ++i) REQUIRE(node.bus->send_client("behind", response));
  for (int i = 0; i < 120 && node.bus->send_client("stuck", response);) ++i;
  await_check(node.bus->endpoints().client);
  CHECK(behind.skip(20 * kMiB));
  CHECK_FALSE(stuck.skip(100 * kMiB));
}

TEST_CASE("memory: a subscriber that falls far behind is reset") {
  TestNode node(1);
  RawPeer stuck(node.bus->endpoints().pub, "SUB");
  stuck.send(RawPeer::part("\x01"));
  REQUIRE(poll_until({&node}, [&] { return !node.got.subscribed.empty(); }));
  for (const int mebibytes : {16, 70}) {
    for (int i = 0; i < mebibytes; ++i) node.bus->publish("t", Bytes(kMiB, 'x'));
    await_check(node.bus->endpoints().pub, "SUB");
  }
  CHECK_FALSE(stuck.skip(80 * kMiB));
}

TEST_CASE("memory: a subscriber that keeps pace is not reset, although its connection is always full") {
  TestNode node(1);
  RawPeer steady(node.bus->endpoints().pub, "SUB");
  steady.send(RawPeer::part("\x01"));
  REQUIRE(poll_until({&node}, [&] { return !node.got.subscribed.empty(); }));
  const Bytes payload(kMiB, 'x');
  for (int i = 0; i < 40; ++i) node.bus->publish("t", payload);
  for (int i = 0; i < 80; ++i) {
    node.bus->publish("t", payload);
    REQUIRE(steady.skip(kMiB));
  }
  await_check(node.bus->endpoints().pub, "SUB");
  CHECK(steady.skip(40 * kMiB));
}

TEST_CASE("memory: a peer may subscribe to 10,000 groups, but not without end") {
  TestNode node(1);
  RawPeer subscriber(node.bus->endpoints().pub, "SUB");
  const auto subscribe = [&](int from, int to) {
    Bytes all;
    for (int group = from; group < to; ++group) all += RawPeer::part("\x01" + std::to_string(10'000'000 + group));
    subscriber.send(all);
  };
  subscribe(0, 10'000);
  REQUIRE(poll_until({&node}, [&] { return subscriber.send(), node.got.subscribed.size() == 10'000; }));
  await_check(node.bus->endpoints().pub, "SUB");
  CHECK_FALSE(subscriber.is_reset());
  subscribe(10'000, 40'000);
  CHECK(poll_until({&node}, [&] { return subscriber.is_reset(); }));
}

TEST_CASE("memory: a routing ID of more than 255 bytes ends its connection") {
  TestNode node(1);
  RawPeer longest(node.bus->endpoints().client, "DEALER", Bytes(255, 'a'));
  RawPeer oversized(node.bus->endpoints().client, "DEALER", Bytes(256, 'b'));
  oversized.send(RawPeer::part("hello"));
  CHECK(poll_until({&node}, [&] { return oversized.is_reset(); }));
  CHECK(reports(node, "its routing ID has more than 255 bytes"));
  require_served(node, longest);
  CHECK(node.got.from_clients.size() == 1);
}

TEST_CASE("memory: a closed connection's last messages do not reset the next one on its descriptor") {
  TestNode node(1);
  RawPeer oversized(node.bus->endpoints().client, "DEALER", Bytes(256, 'b'));
  oversized.send(RawPeer::part("one") + RawPeer::part("two"));
  oversized.finish();
  oversized.close();  // Both ends' descriptors are free again, and are reused in the same order.
  RawPeer next(node.bus->endpoints().client, "DEALER");
  require_served(node, next);
  CHECK_FALSE(next.is_reset());
}

}  // namespace memory_test
}  // namespace gavel::bus
