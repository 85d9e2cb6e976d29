// Whole nodes in three distant failure domains, under virtual time, so that the figures do not depend on the machine.
#include <catch2/catch.hpp>

#include "node/host/round_trip.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

constexpr std::uint64_t kNodesInSites = 6;

/// Neighbours in the election ring are at different sites.
std::uint64_t site_of(std::uint64_t uid) { return (uid - 1) % 3; }

void delay_between_sites(SmallWorld& world, Duration delay) {
  for (std::uint64_t uid = 1; uid <= kNodesInSites; ++uid) {
    wire::SetFaults faults;
    faults.id = 1;
    faults.delay = delay;
    faults.undelayed = {Uid{site_of(uid) + 1}, Uid{site_of(uid) + 4}};
    const std::string client = "operator " + std::to_string(uid);
    world.client_sends(uid, client, wire::Hello{{100 + uid}, client});
    world.client_sends(uid, client, faults);
    REQUIRE(world.next<wire::Operated>(client).value().done);
  }
}

/// Returns the time from the silent loss of the leader's site until a bid is acknowledged. The leader's site disappears
/// `after_bid` after a bid was sent, so the other replicas can have logs of different lengths.
Duration time_to_resume(Duration delay, Duration after_bid, Duration round_trip) {
  SmallWorld world;
  std::uint64_t started = 0;
  found(world, kNodesInSites, [&](NodeSetup& setup) {
    setup.failure_domain = "site-" + std::to_string(site_of(++started));
    setup.options = allowing_round_trip(NodeSetup().options, round_trip);
    setup.allow_faults = true;
  });
  const auto auction = start_auction(world, 1, 1h);
  const std::uint64_t leader = auction.members.back().value;
  REQUIRE(world.run_until([&] {
    const auto* replica = world.node(leader).replica(auction.group);
    return replica != nullptr && replica->leads();
  }));
  world.client_sends(2, "ann", wire::Hello{{8}, "ann"});
  const SessionId session = world.open_session(2, "ann", auction.group);
  delay_between_sites(world, delay);
  world.run(1s);

  // The next leader is node 5, which misses the last entry.
  world.at(5).cut_off = true;
  auto first = command(auction.group, session, 1, bid_of(1000));
  first.id = 1000;
  world.client_sends(2, "ann", first);
  world.run(after_bid);
  for (std::uint64_t uid = 1; uid <= kNodesInSites; ++uid) world.at(uid).cut_off = site_of(uid) == site_of(leader);
  const TimePoint lost_at = world.now().at;
  auto second = command(auction.group, session, 2, bid_of(2000));
  second.id = 1001;
  world.client_sends(2, "ann", second);
  while (const auto answer = world.next<wire::Answer>("ann", 10s))
    if (answer->id == second.id && answer->status == wire::AnswerStatus::ok) break;
  return world.now().at - lost_at;
}

}  // namespace

TEST_CASE("bids resume within 2 s of losing the leader's domain, with 70 ms between domains") {
  const int delay_ms = GENERATE(35, 70);  // 70 ms as the round trip, and in each direction
  const int after_bid_ms = GENERATE(50, 250);
  CAPTURE(delay_ms, after_bid_ms);
  CHECK(time_to_resume(delay_ms * 1ms, after_bid_ms * 1ms, kRoundTripBetweenDomains) / 1ms < 2000);
}

TEST_CASE("at a round trip of 200 ms bids resume within 2 s, even if the timeouts do not allow for it") {
  CHECK(time_to_resume(100ms, 50ms, 200ms) / 1ms < 2000);
  CHECK(time_to_resume(100ms, 50ms, 0ms) / 1ms < 2000);
}

}  // namespace gavel::host
