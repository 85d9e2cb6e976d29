// A client derives its timeouts from the measured round trip, and keeps the short ones on a LAN.
#include "tests/unit/client/core/client_script.hpp"

namespace gavel::client::distance_test {
namespace {

constexpr Duration kFar = 600ms;

/// Connects as over a real network with a cluster key, and answers one query after one round trip.
void connect_at(Script& s, Duration round_trip) {
  const CallId first = s.client.query(s.now, kGroup, "show", 5s);
  s.pass(round_trip);
  s.client.on_gateway_reached(s.now);
  s.pass(4 * round_trip);
  s.welcome({kB});
  const auto call = s.expect<wire::Call>();
  s.pass(round_trip);
  s.answer(call, wire::AnswerStatus::ok);
  REQUIRE(s.outcome(first).kind == OutcomeKind::ok);
}

/// Returns the time until the client next opens a connection.
Duration until_next_connection(Script& s) {
  const TimePoint from = s.now;
  for (const auto before = s.connects.size(); s.connects.size() == before && s.now < from + 20s;) s.pass(1ms);
  return s.now - from;
}

TEST_CASE("client: a distant gateway is reached with one connection, and its round trip is measured") {
  const Duration round_trip = std::chrono::milliseconds(GENERATE(81, 152, 300, 600));
  Script s({kA});
  connect_at(s, round_trip);
  CHECK(s.connects.size() == 1);
  CHECK(s.client.round_trip() == round_trip);
}

TEST_CASE("client: a quick TCP connect extends the first attempt although other gateways are known") {
  Script s({kA, kB});
  connect_at(s, 300ms);
  CHECK(s.connects.size() == 1);
}

TEST_CASE("client: behind a tunnel, a few gateways are tried briefly and then one for long enough") {
  std::vector<std::string> gateways;
  const int count = GENERATE(1, 3, 20);
  for (int port = 1; port <= count; ++port) gateways.push_back("tcp://127.0.0.1:" + std::to_string(port));
  Script s(gateways);
  const CallId bid = s.client.command(s.now, kGroup, "bid", 5s);
  s.take();
  const int brief = std::min(count - 1, 3);
  for (int i = 0; i < brief; ++i) CHECK(until_next_connection(s) == 400ms);
  s.pass(5 * kFar);
  s.welcome();
  s.pass(kFar);
  s.open_session(7);
  s.pass(kFar);
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok);
  CHECK(s.outcome(bid).kind == OutcomeKind::ok);
  CHECK(s.outcome(bid).sends == 1);
  CHECK(std::ssize(s.connects) == brief + 1);
}

TEST_CASE("client: a short timeout does not count the time on the network") {
  Script s({kA}, [](Options& options) {
    options.only_given = true;
    options.round_trip = kFar;
  });
  const CallId ask = s.client.local(s.now, kGroup, "show", 150ms);
  s.pass(5 * kFar);
  s.welcome();
  s.pass(kFar);
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok);
  CHECK(s.outcome(ask).kind == OutcomeKind::ok);
}

TEST_CASE("client: a large response may take several round trips without a failover") {
  Script s({kA});
  connect_at(s, kFar);
  const CallId ask = s.client.query(s.now, kGroup, "catalogue", 1s);
  s.pass(8 * kFar);
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok);
  CHECK(s.outcome(ask).sends == 1);
  CHECK(s.connects.size() == 1);
}

TEST_CASE("client: a distant client fails over from a silent gateway within one call") {
  Script s({kA});
  connect_at(s, kFar);
  const CallId ask = s.client.query(s.now, kGroup, "show", 5s);
  s.take();
  CHECK(until_next_connection(s) == 500ms + 8 * kFar);
  s.pass(5 * kFar);
  s.welcome();
  s.pass(kFar);
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok);
  CHECK(s.outcome(ask).kind == OutcomeKind::ok);
}

TEST_CASE("client: on a LAN, failover takes the fixed timeouts even after slow responses") {
  Script s({kA});
  connect_at(s, 1ms);
  for (int i = 0; i < 10; ++i) {
    s.client.query(s.now, kGroup, "show", 5s);
    s.pass(300ms);
    s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok);
  }
  CHECK(s.client.round_trip() == 0ms);
  s.client.query(s.now, kGroup, "show", 5s);
  s.take();
  CHECK(until_next_connection(s) == 500ms);
  for (int i = 0; i < 4; ++i) CHECK(until_next_connection(s) == 400ms);
}

TEST_CASE("client: a silent first gateway is left as soon as a beacon names another") {
  Script s({kA});
  s.client.query(s.now, kGroup, "show", 5s);
  s.pass(400ms);
  CHECK(s.probes == 1);
  wire::Beacon beacon;
  beacon.client = kB;
  beacon.member = true;
  s.client.on_datagram(s.now, wire::seal(s.from_gateway, beacon));
  s.take();
  CHECK(s.connects == std::vector<std::string>{kA, kB});
}

TEST_CASE("client: a distant client whose known addresses are all stale looks for beacons") {
  Script s({kA, kB, "tcp://127.0.0.1:3001"});
  s.client.watch(s.now, kGroup);
  for (int i = 0; i < 6; ++i) {
    s.pass(390ms);
    s.lose();
  }
  CHECK(s.probes > 0);
}

TEST_CASE("client: one that moves from a LAN to a distant network reconnects") {
  Script s({kA});
  connect_at(s, 1ms);
  s.client.watch(s.now, kGroup);
  s.lose();
  Duration longest{};
  for (const TimePoint end = s.now + 10s; s.now < end;) longest = std::max(longest, until_next_connection(s));
  CHECK(longest >= 5 * kFar);
}

TEST_CASE("client: the round trip rises after four slow pings in a row, and falls with one response") {
  RoundTrip round_trip(1ms, 1s);
  for (int i = 0; i < 3; ++i) round_trip.on_pong(300ms);
  round_trip.on_response(2ms);
  for (const auto elapsed : {300ms, 200ms, 900ms}) round_trip.on_pong(elapsed);
  CHECK(round_trip.value() == 0ms);
  round_trip.on_pong(250ms);
  CHECK(round_trip.value() == 200ms);
  round_trip.on_response(80ms);
  CHECK(round_trip.value() == 80ms);
  round_trip.at_least(1h);
  CHECK(round_trip.value() == 1s);
}

TEST_CASE("client: an unreachable cluster is reported with the address and the cause") {
  Script s({kA});
  const CallId ask = s.client.query(s.now, kGroup, "show", 1s);
  std::string cause = "no response before the timeout";
  SECTION("silence") {}
  SECTION("a refusal") { cause = "connection refused or host unreachable"; }
  for (int i = 0; i < 100; ++i) {
    if (cause.starts_with("connection refused")) s.lose();
    s.pass(10ms);
  }
  CHECK(s.outcome(ask).kind == OutcomeKind::unreachable);
  CHECK(s.outcome(ask).message == "cannot connect to 127.0.0.1:1001: " + cause);
}

TEST_CASE("client: a lost connection is not reported as a missing quorum") {
  Script s({kA});
  const CallId ask = s.client.query(s.now, kGroup, "show", 1s);
  s.welcome();
  s.lose();
  s.pass(1s);
  CHECK(s.outcome(ask).message.starts_with("cannot connect to 127.0.0.1:1001"));
}

}  // namespace
}  // namespace gavel::client::distance_test
