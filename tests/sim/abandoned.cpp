#include "tests/sim/abandoned.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {
namespace {

constexpr Duration kToServe = 20s;

/// Until each of them has had a request ordered, and each has those on its disk: so all know the others' lives.
void serve(GroupWorld& world, const std::vector<Index>& members) {
  std::map<Index, Slot> answered;
  std::set<Index> asking;
  world.on_answer = [&](SimNode& node, const order::Answered& answer) {
    asking.erase(node.index);
    if (answer.status == wire::AnswerStatus::ok) answered.try_emplace(node.index, answer.slot);
  };
  const auto has_all = [&](Index member) {
    const auto& node = world.nodes[member];
    const auto is_kept = [&](const auto& answer) {
      return answer.second <= std::min(node.replica->commit(), node.disk.safe().last());
    };
    return answered.size() == members.size() && std::all_of(answered.begin(), answered.end(), is_kept);
  };
  const auto limit = world.timeline.now() + kToServe;
  while (!std::all_of(members.begin(), members.end(), has_all)) {
    if (world.timeline.now() > limit) throw Violation(Invariant::liveness, "nodes that started again do not serve");
    for (const auto member : members)
      if (!answered.contains(member) && asking.insert(member).second)
        world.submit(world.nodes[member], {wire::RequestKind::open, {}, {}, {}});
    world.run_until(world.timeline.now() + 100ms);
  }
  world.on_answer = {};
}

void stop(GroupWorld& world, const std::vector<Index>& members) {
  for (const auto member : members) world.crash(world.nodes[member]);
  world.run_until(world.timeline.now() + 1s);
}

void start_again(GroupWorld& world, const std::vector<Index>& members, std::int64_t times) {
  for (; times > 0; --times) {
    stop(world, members);
    for (const auto member : members) world.restart(world.nodes[member]);
    serve(world, members);
  }
}

}  // namespace

void meet_abandoned_history(GroupWorld& world, GroupWorld& abandoned, const std::vector<Index>& founders) {
  for (auto* each : {&world, &abandoned}) {
    each->found(founders);
    serve(*each, founders);
  }
  auto& stray = world.nodes[founders.front()];
  const std::vector<Index> others(founders.begin() + 1, founders.end());
  for (auto* each : {&world, &abandoned}) stop(*each, founders);

  abandoned.random = world.random.fork();
  start_again(abandoned, founders, abandoned.random.between(1, 3));
  stop(abandoned, founders);

  world.narrator.say("all are put back on copies of this moment");
  if (world.random.chance(0.5)) start_again(world, founders, world.random.between(1, 3));
  world.crash(stray);
  if (stray.starts == 1 || world.random.chance(0.5)) start_again(world, others, world.random.between(1, 5));

  world.start_clients();
  world.put_back(stray, GroupWorld::copy_disk(abandoned.nodes[stray.index]));
  stray.abandoned = true;
  world.restart(stray);
  world.run_until(world.timeline.now() + 3s);
  if (!stray.gone) world.replace(stray);
}

}  // namespace gavel::sim
