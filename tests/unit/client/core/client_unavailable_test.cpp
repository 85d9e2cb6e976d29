// What the client does when a gateway reports that it cannot serve a group.
#include "common/wire/unavailable.hpp"
#include "tests/unit/client/core/client_script.hpp"

namespace gavel::client::unavailable_test {
namespace {

constexpr const char* kNoQuorum = "sale winter has no quorum: 2 of 4 replicas are up; start n3 or n4";

void report_no_quorum(Script& script) {
  wire::Answer answer;
  answer.id = script.expect<wire::Call>().id;
  answer.status = wire::AnswerStatus::busy;
  answer.body = wire::kUnavailable;
  answer.retry_after = 100ms;
  answer.message = kNoQuorum;
  script.say(answer);
}

}  // namespace

TEST_CASE("client: a command to a group without a quorum fails with the gateway's cause, and not as busy") {
  Script script({kA});
  const CallId bid = script.client.command(script.now, kGroup, "bid", 50ms);
  script.welcome();
  report_no_quorum(script);
  script.pass(60ms);
  CHECK(script.outcome(bid).kind == OutcomeKind::no_answer);
  CHECK(script.outcome(bid).message == kNoQuorum);
}

TEST_CASE("client: a reported delay explains the timeouts of its group, and ends no request") {
  Script script({kA});
  const CallId first = script.client.query(script.now, kGroup, "price", 50ms);
  script.welcome();
  const auto call = script.expect<wire::Call>();
  const CallId second = script.client.query(script.now, kGroup, "bids", 50ms);
  const CallId elsewhere = script.client.query(script.now, GroupId{kGroup.value + 1}, "price", 50ms);
  script.say(wire::Operated{call.id, false, "the disk is slow on n1 (800 ms per sync)"});
  script.answer(call, wire::AnswerStatus::ok, "20");
  script.pass(60ms);
  CHECK(script.outcome(first).body == "20");
  CHECK(script.outcome(second).message == "the request timed out: the disk is slow on n1 (800 ms per sync)");
  CHECK(script.outcome(elsewhere).message.find("disk") == std::string::npos);
}

TEST_CASE("client: the outcome of a delayed command stays unknown, and its error gives the cause") {
  Script script({kA});
  const CallId bid = script.client.command(script.now, kGroup, "bid", 50ms);
  script.welcome();
  script.open_session(77);
  script.say(wire::Operated{script.expect<wire::Call>().id, false, "the disk is slow on n1 (800 ms per sync)"});
  script.pass(60ms);
  CHECK(script.outcome(bid).kind == OutcomeKind::unknown);
  CHECK(script.outcome(bid).message ==
        "the request timed out: the disk is slow on n1 (800 ms per sync); it may or may not have been executed");
}

TEST_CASE("client: on slow disks, only a web server waits longer, and all stay with the third gateway for a time") {
  const auto [web, timeout, waited, gateways] = GENERATE(table<bool, Duration, Duration, std::size_t>(
      {{false, 5s, 5s, 3}, {true, 5s, 11s, 3}, {false, 16s, 16s, 3}, {false, 18s, 18s, 4}}));
  const auto as_web_server = +[](Options& options) { options.for_visitors = true; };
  Script script({kA, kB}, web ? as_web_server : nullptr);
  const TimePoint began = script.now;
  const CallId read = script.client.query(script.now, kGroup, "price", timeout);
  std::uint64_t id = 0;
  while (!script.outcomes.contains(read) && script.now < began + 20s) {
    if (script.sent_any<wire::Hello>()) script.welcome();
    if (script.sent_any<wire::Call>()) id = script.expect<wire::Call>().id;
    script.say(wire::Operated{id, false, "the disk is slow on n1 (1500 ms per sync)"});
    script.pass(10ms);
  }
  CHECK(std::chrono::round<std::chrono::seconds>(script.now - began) == waited);
  CHECK(script.connects.size() == gateways);
}

TEST_CASE("client: a gateway that sees no quorum is left for another, which may be on the majority's side") {
  Script script({kA, kB});
  const CallId read = script.client.query(script.now, kGroup, "price", 5s);
  script.welcome();
  // It stays for 600 ms first. Otherwise a lost quorum would send every client from gateway to gateway.
  for (int report = 1; report <= 6; ++report) {
    report_no_quorum(script);
    script.pass(101ms);
    REQUIRE(script.connects.size() == 1);
  }
  report_no_quorum(script);
  script.welcome();
  REQUIRE(script.connects.size() == 2);
  CHECK(script.connects[0] != script.connects[1]);
  script.pass(101ms);
  script.answer(script.expect<wire::Call>(), wire::AnswerStatus::ok, "20");
  CHECK(script.outcome(read).kind == OutcomeKind::ok);
}

}  // namespace gavel::client::unavailable_test
