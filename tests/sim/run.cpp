#include "tests/sim/run.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "tests/sim/abandoned.hpp"
#include "tests/sim/aimed_faults.hpp"
#include "tests/sim/divergence.hpp"
#include "tests/sim/fault_injector.hpp"
#include "tests/sim/group_world.hpp"
#include "tests/sim/lasting_faults.hpp"
#include "tests/sim/outage.hpp"
#include "tests/sim/partial_partition.hpp"
#include "tests/sim/run_frame.hpp"
#include "tests/sim/scenario.hpp"
#include "tests/sim/thin_link.hpp"

namespace gavel::sim {
namespace {
/// From the end of the faults to rest, at most; and the most events that a run may take.
constexpr Duration kLivenessBound = 15s;
/// The same when only a majority is fully connected, once all its connections are: there is little to do but to elect
/// and to answer.
constexpr Duration kPartialBound = 3s;
constexpr std::uint64_t kMostSteps = 2'000'000;

std::vector<Index> drawn_nodes(Random& random, std::size_t count) {
  std::vector<Index> all(kMaxNodes);
  for (Index i = 0; i < all.size(); ++i) all[i] = i;
  for (std::size_t i = 0; i < count; ++i)
    std::swap(all[i], all[static_cast<std::size_t>(random.between(static_cast<std::int64_t>(i), kMaxNodes - 1))]);
  all.resize(count);
  return all;
}

void heal(GroupWorld& world, const FaultSet& faults) {
  world.network.clear_links();
  std::vector<Index> core;
  if (world.plan.mode == Mode::partial && faults.test(static_cast<std::size_t>(Fault::partial)))
    core = cut_for_ever(world);
  world.heal(std::move(core));
}

/// How long that took.
Duration come_to_rest(GroupWorld& world, Duration bound, Duration rest) {
  Liveness liveness(bound, rest);
  liveness.healed(world.timeline.now());
  while (!liveness.look(world.timeline.now(), world.missing())) {
    world.tidy();
    world.run_until(world.timeline.now() + 50ms);
    if (world.timeline.steps() > kMostSteps) throw Violation(Invariant::liveness, "the run does not come to an end");
  }
  return liveness.settled_after();
}

void count_recovery(Statistics& statistics, Duration time) {
  const auto took = static_cast<std::uint64_t>(time.count());
  statistics.settle_us += took;
  statistics.settle_max_us = std::max(statistics.settle_max_us, took);
}

void live(GroupWorld& world, Statistics& statistics) {
  const bool partial = world.plan.mode == Mode::partial;
  const auto mends = world.plan.half_open > 0 ? kLongestHalfOpen : Duration(0);
  auto longest = come_to_rest(world, partial ? kPartialBound + mends : kLivenessBound, partial ? 1500ms : 600ms);
  for (auto left = partial ? world.random.between(0, 3) : 0; left > 0; --left) {
    restart_leader(world);
    longest = std::max(longest, come_to_rest(world, kPartialBound, 600ms));
  }
  world.check_end();
  count_recovery(statistics, longest);
}

void play(GroupWorld& world, const RunOptions& options, Statistics& statistics) {
  AimedFaults aimed(world);
  FaultInjector injector(world, options.faults);
  world.found(drawn_nodes(world.random, world.plan.founders));
  if (world.plan.mode == Mode::thin) return count_recovery(statistics, catch_up_over_thin_link(world));
  aimed.start();
  if (!world.plan.scripted()) injector.start();
  world.start_clients();
  world.run_until(TimePoint(world.plan.faults_for));
  sit_out_outage(world, kMaxNodes, world.living());
  if (world.plan.mode == Mode::slow) return count_recovery(statistics, require_progress(world));
  heal(world, options.faults);
  live(world, statistics);
  if (!draws_divergence(world, options)) return;
  diverge_and_repair(world, [&world] { come_to_rest(world, kLivenessBound, 100ms); });
  world.check_end();
}

void play_abandoned(GroupWorld& world, const Random& alike, Statistics& statistics) {
  Statistics uncounted;
  GroupWorld abandoned({}, world.plan, alike, {}, uncounted);
  Random lots = alike;
  meet_abandoned_history(world, abandoned, drawn_nodes(lots, world.plan.founders));
  world.heal({});
  live(world, statistics);
}
}  // namespace

// An assertion that fails in the core ends the run like any other violation; "I3: ..." is one of invariant 3.
void assertion_failed(const std::string& what) {
  const auto number = what.starts_with("I") ? std::atoi(what.c_str() + 1) : 0;
  const bool named = number >= 1 && number <= 10;
  throw Violation(named ? static_cast<Invariant>(number) : Invariant::contract, "an assertion failed: " + what);
}

void require_rest(GroupWorld& world) { live(world, world.statistics); }

Outcome run_group(const RunOptions& options, Statistics& statistics, Narrator::Line line) {
  if (!options.script.empty()) return run_script(options, statistics, line);
  Random random(options.seed * 0x9e3779b97f4a7c15ULL + 12345);
  const auto plan = plan_of(options, random);
  const Random chance = random.fork();
  GroupWorld world(options, plan, chance, std::move(line), statistics);
  if (plan.abandons) return played(options.seed, world, [&] { play_abandoned(world, chance, statistics); });
  return played(options.seed, world, [&] { play(world, options, statistics); });
}

std::string replay_command(const RunOptions& options) {
  const auto seed = std::to_string(options.seed);
  std::string out = "gavel-sim --seeds " + seed + ".." + seed;
  if (!options.script.empty()) out += " --script " + options.script;
  if (!options.drill.empty()) out += " --drill " + options.drill;
  if (options.mode) out += std::string(" --mode ") + name_of(*options.mode);
  if (options.policy) out += " --policy " + std::string(words_for(*options.policy));
  if (options.nodes) out += " --nodes " + std::to_string(*options.nodes);
  if (!options.faults.all()) {
    std::string names;
    for (std::size_t i = 0; i < kFaults; ++i)
      if (options.faults.test(i)) names += (names.empty() ? "" : ",") + std::string(name_of(static_cast<Fault>(i)));
    out += " --faults " + (names.empty() ? "none" : names);
  }
  return out + " --narrate";
}

}  // namespace gavel::sim
