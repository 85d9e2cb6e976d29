#include <poll.h>

#include "common/bus/server_socket.hpp"
#include "tests/unit/common/bus/bus_recorder.hpp"

namespace gavel::bus {
namespace {

/// Answers everybody with what they said.
struct Echo final : ServerSink {
  explicit Echo(const ServerOptions& options = {}) {
    auto opened = ServerSocket::open(options);
    REQUIRE(opened);
    socket = std::move(*opened);
  }
  void on_message(BytesView routing_id, BytesView payload) override {
    ++heard;
    answered = socket->send(routing_id, payload);
  }
  void on_fd(int fd) override { fds.push_back(fd); }
  bool run_until(const std::function<bool()>& done, Duration limit = 10s) {
    const TimePoint end = steady_now() + limit;
    while (!done() && steady_now() < end) socket->poll(steady_now() + 1ms, *this);
    return done();
  }

  std::unique_ptr<ServerSocket> socket;
  int heard = 0;
  bool answered = false;
  std::vector<int> fds;
};

struct Asking {
  explicit Asking(const Echo& server) { REQUIRE(socket.connect(server.socket->endpoint())); }
  /// Whether as many answers came by now.
  bool has(std::size_t answers) {
    socket.poll(steady_now(), got);
    return got.messages.size() == answers;
  }

  ClientSocket socket;
  ClientRecorder got;
};

}  // namespace

TEST_CASE("a service answers each of its clients, and says where it listens") {
  Echo server;
  CHECK(parse_endpoint(server.socket->endpoint()));
  Asking a(server), b(server);
  a.socket.send("from a");
  b.socket.send("from b");
  REQUIRE(server.run_until([&] { return a.has(1) && b.has(1); }));
  CHECK(a.got.messages == std::vector<std::string>{"from a"});
  CHECK(b.got.messages == std::vector<std::string>{"from b"});
  CHECK_FALSE(server.socket->send("nobody", "lost"));
}

TEST_CASE("an address that a service cannot have is named") {
  const Echo server;
  ServerOptions options;
  options.listen = server.socket->endpoint().substr(std::string("tcp://").size());
  for (const auto& listen : {options.listen, std::string("a name")}) {
    options.listen = listen;
    const auto refused = ServerSocket::open(options);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find(listen) != std::string::npos);
  }
}

TEST_CASE("beyond its connections a service lets nobody in until somebody leaves") {
  ServerOptions options;
  options.most_connections = 1;
  Echo server(options);
  auto first = std::make_unique<Asking>(server);
  first->socket.send("first");
  REQUIRE(server.run_until([&] { return first->has(1); }));
  Asking second(server);
  second.socket.send("second");
  CHECK_FALSE(server.run_until([&] { return second.has(1); }, 200ms));
  CHECK(server.heard == 1);
  first.reset();
  Asking third(server);  // the second's attempt may wait for the kernel to repeat it
  third.socket.send("third");
  CHECK(server.run_until([&] { return second.has(1) || third.has(1); }));
}

TEST_CASE("a client's descriptor tells a loop elsewhere that there is something to poll") {
  Echo server;
  Asking client(server);
  const auto readable = [&](int timeout) {
    pollfd one{client.socket.fd(), POLLIN, 0};
    return ::poll(&one, 1, timeout) == 1;
  };
  client.socket.send("hello");
  REQUIRE(server.run_until([&] { return client.has(1); }));
  while (readable(0)) client.socket.poll(steady_now(), client.got);
  CHECK_FALSE(readable(20));
  client.socket.send("again");
  client.socket.poll(steady_now(), client.got);
  REQUIRE(server.run_until([&] { return server.heard == 2; }));
  CHECK(readable(5'000));
  CHECK(server.run_until([&] { return client.has(2); }));
}

}  // namespace gavel::bus
