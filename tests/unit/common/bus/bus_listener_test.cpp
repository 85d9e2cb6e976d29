#include <sys/resource.h>

#include "tests/unit/common/bus/bus_recorder.hpp"

namespace gavel::bus {
namespace {

struct Caller {
  ClientSocket socket;
  ClientRecorder got;

  void call(const TestNode& node, const std::string& words) {
    REQUIRE(socket.connect(node.bus->endpoints().client));
    REQUIRE(socket.send(words));
  }
  /// Whether the node hears `words` within the limit.
  bool is_heard(TestNode& node, const std::string& words, Duration limit) {
    return poll_until(
        {&node},
        [&] {
          socket.poll(steady_now(), got);
          const auto& all = node.got.from_clients;
          return std::any_of(all.begin(), all.end(), [&](const auto& each) { return each.second == words; });
        },
        limit);
  }
};

}  // namespace

TEST_CASE("beyond a limit clients wait at the door until another one leaves, and who is in is served") {
  BusOptions options = quiet_options(1);
  options.most_client_connections = 2;
  TestNode node(options);
  Caller first, second, third;
  first.call(node, "first");
  second.call(node, "second");
  REQUIRE(first.is_heard(node, "first", 5s));
  REQUIRE(second.is_heard(node, "second", 5s));
  REQUIRE(poll_until({&node}, [&] { return node.bus->doors().clients_wait; }));
  CHECK(node.bus->doors().client_connections == 2);

  third.call(node, "third");
  CHECK_FALSE(third.is_heard(node, "third", 300ms));
  REQUIRE(second.socket.send("still here"));
  CHECK(second.is_heard(node, "still here", 5s));

  first.socket.close(0ms);
  CHECK(third.is_heard(node, "third", 10s));
  CHECK(third.got.lost == 0);
}

TEST_CASE("who leaves is told of by the name under which it spoke, after its last words") {
  struct Order : Recorder {
    std::vector<std::string> heard;
    void on_client(BytesView id, BytesView payload) override {
      Recorder::on_client(id, payload);
      heard.emplace_back(payload);
    }
    void on_client_left(BytesView id) override { heard.emplace_back(id); }
  };
  TestNode node(1);
  Order got;
  const auto hears = [&](std::size_t things, Caller& caller) {
    const TimePoint end = steady_now() + 10s;
    while (got.heard.size() < things && steady_now() < end) {
      node.bus->poll(steady_now() + 1ms, got);
      caller.socket.poll(steady_now(), caller.got);
    }
    return got.heard.size() == things;
  };
  Caller caller;
  caller.call(node, "hello");
  REQUIRE(hears(1, caller));
  node.bus->poll(steady_now() + 10ms, got);
  REQUIRE(caller.socket.send("and"));
  REQUIRE(hears(2, caller));
  REQUIRE(caller.socket.send("good-bye"));
  caller.socket.close();
  REQUIRE(hears(4, caller));
  CHECK(got.heard == std::vector<std::string>{"hello", "and", "good-bye", got.from_clients.front().first});
}

TEST_CASE("a node is connected to as many others as a directory lists") {
  constexpr std::uint64_t kMostNodes = 512;
  rlimit usual{};
  REQUIRE(::getrlimit(RLIMIT_NOFILE, &usual) == 0);
  if (usual.rlim_max < 8 * kMostNodes) return;  // this machine cannot
  const rlimit raised{usual.rlim_max, usual.rlim_max};
  REQUIRE(::setrlimit(RLIMIT_NOFILE, &raised) == 0);
  {
    TestNode node(1), last(kMostNodes);
    const auto nobody = endpoints_at({"127.0.0.1", 1});
    for (std::uint64_t uid = 2; uid < kMostNodes; ++uid) REQUIRE(node.bus->connect(Uid{uid}, *nobody));
    node.connect(last);
    require_unicast(node, last);
  }
  CHECK(::setrlimit(RLIMIT_NOFILE, &usual) == 0);
}

TEST_CASE("a node connects to no more peers than its descriptors allow, and to others in their place") {
  BusOptions options = quiet_options(1);
  options.most_peers = 1;
  TestNode node(options), second(2), third(3);
  node.connect(second);
  node.connect(second);
  const auto refused = node.bus->connect(third.uid, third.bus->endpoints());
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("the most that its open-file limit allows") != std::string::npos);
  node.bus->disconnect(second.uid);
  node.connect(third);
  require_unicast(node, third);
}

}  // namespace gavel::bus
