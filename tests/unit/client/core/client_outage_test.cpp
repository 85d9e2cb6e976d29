// A client that follows events knows when it gets none, and why.
#include "tests/unit/client/core/client_script.hpp"

namespace gavel::client::outage_test {
namespace {

constexpr GroupId kOtherGroup{6};
constexpr const char* kCause = "sale winter has no quorum";

/// Plays a gateway that responds to the client, but gets no events of `kGroup`.
void stall(Script& script, Duration time) {
  for (const TimePoint until = script.now + time; script.now < until && script.client.welcomed();) {
    script.say(wire::WatchStalled{kGroup, kCause});
    script.pass(100ms);
  }
}

TEST_CASE("client: a watcher reports an outage when it has no gateway, but not during a short failover") {
  Script script({kA});
  script.client.watch(script.now, kGroup, Slot{5}, kWholeSlot);
  script.welcome();
  script.lose();
  script.pass(1s);
  CHECK(script.client.outage(script.now).empty());
  script.pass(1500ms);
  CHECK_THAT(script.client.outage(script.now), Catch::Contains("cannot connect to 127.0.0.1:1001"));
  script.client.unwatch(kGroup);
  CHECK(script.client.outage(script.now).empty());
}

TEST_CASE("client: a stalled watch is an outage until its next event arrives") {
  Script script({kA});
  script.client.watch(script.now, kGroup, Slot{5}, kWholeSlot);
  script.welcome();
  stall(script, 5s);
  CHECK(script.client.outage(script.now) == kCause);
  script.say(wire::Pushed{kGroup, Slot{6}, 1, "event"});
  CHECK(script.client.outage(script.now).empty());
}

TEST_CASE("client: a watcher moves to another gateway only if all its watches are stalled") {
  Script script({kA, kB});
  script.client.watch(script.now, kGroup, Slot{5}, kWholeSlot);
  script.client.watch(script.now, kOtherGroup, Slot{5}, kWholeSlot);
  script.welcome();
  stall(script, 5s);
  CHECK(script.connects.size() == 1);
  script.client.unwatch(kOtherGroup);
  stall(script, 1s);
  REQUIRE(script.connects.size() == 2);
  CHECK(script.connects[0] != script.connects[1]);
}

}  // namespace
}  // namespace gavel::client::outage_test
