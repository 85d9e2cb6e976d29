#include "tests/sim/thin_link.hpp"

#include <memory>
#include <string>

#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {

Duration catch_up_over_thin_link(GroupWorld& world) {
  constexpr std::int64_t kMissedBytes = 4'000'000;
  const auto run_for = [&](Duration time) { world.run_until(world.timeline.now() + time); };
  const auto pending = std::make_shared<int>();
  world.on_answer = [pending](SimNode& /*node*/, const order::Answered& /*answer*/) { --*pending; };
  const auto request = [&](SimNode& gateway, std::int64_t bytes, Duration bound) {
    const TimePoint began = world.timeline.now();
    ++*pending;
    world.submit(gateway, {wire::RequestKind::mark, {}, {}, Bytes(static_cast<std::size_t>(bytes), 'x')});
    for (; *pending > 0; run_for(1ms))
      if (world.timeline.now() - began > bound)
        throw Violation(Invariant::liveness, "a request has no response after " + std::to_string(bound / 1s) + " s");
    return world.timeline.now() - began;
  };

  const auto voters = world.living();
  const auto first = static_cast<std::size_t>(world.random.between(0, 59));
  const auto voter = [&](std::size_t number) -> SimNode& {
    return world.nodes[voters[(first + number) % voters.size()]];
  };
  SimNode& behind = voter(0);
  if (voters.size() < 3) throw Violation(Invariant::contract, "this mode needs at least three nodes");
  run_for(1s);
  world.crash(behind);
  const std::int64_t size = world.random.between(8'000, 60'000);
  for (std::int64_t sent = 0; sent < kMissedBytes; sent += size) request(voter(1), size, 15s);
  for (auto number = voters.size() / 2 + 1; number < voters.size(); ++number) world.crash(voter(number));
  run_for(world.random.between(Duration{}, Duration(2s)));

  const std::int64_t bits_per_second = 1'000'000 * (world.random.chance(0.5) ? 10 : world.random.between(5, 100));
  const Duration delay = world.random.chance(0.5) ? 0ms : world.random.between(Duration(1ms), Duration(100ms));
  world.narrator.say(behind.uid, "receives " + std::to_string(bits_per_second) + " bit/s, with a delay of " +
                                     std::to_string(delay / 1ms) + " ms");
  world.network.limit_bandwidth(behind.index, bits_per_second);
  for (const Index other : voters) world.network.impair(other, behind.index, {.delay = {delay, delay}});
  const auto before = world.network.bytes_sent_to(behind.index);
  world.restart(behind);
  const Duration waited = request(voter(1), 1, 15s + 20 * delay + Duration(8s) * kMissedBytes / bits_per_second);
  run_for(2s);
  if (const auto sent = world.network.bytes_sent_to(behind.index) - before; sent > 3 * kMissedBytes)
    throw Violation(Invariant::boundedness, std::to_string(sent) + " bytes were sent to a member that missed 4 MB");
  return waited;
}

}  // namespace gavel::sim
