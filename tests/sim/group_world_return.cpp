// A node that starts again on what its disk kept, in the runs in which it asks the others first (order::Admission), and
// nodes whose disks are older copies. Those must be found out. Sometimes nobody can: who knew is down, cut off, or has
// forgotten. Then the protocol promises nothing, and the world takes the node away as an operator would who had read
// the manual.
#include <algorithm>

#include "common/wire/envelope.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/group_world.hpp"
#include "tests/sim/mistakes_made.hpp"

namespace gavel::sim {
namespace {
constexpr Duration kAskAgain = 15ms;

/// What the rule is for, written a second time.
bool tells_more(const wire::Returning& question, const wire::Remembered& answer) {
  if (answer.another) return true;
  return std::any_of(answer.groups.begin(), answer.groups.end(), [&](const wire::KnownGroup& known) {
    const auto& kept = question.groups.front();
    return known.promised > kept.promised || (known.promised == kept.promised && known.durable > kept.last);
  });
}
}  // namespace

/// As in production: a count of starts, and 16 random bits.
Incarnation GroupWorld::new_life(SimNode& node) {
  ++node.starts;
  return {node.starts << 40U | static_cast<std::uint64_t>(random.between(1, 0xffff)) << 24U};
}

void GroupWorld::put_back(SimNode& node, const DiskCopy& copy) {
  statistics.count(Fault::old_copy);
  crash(node);
  node.forked = node.put_back = true;
  node.lacks = node.disk.put_back(copy.contents);
  node.starts = copy.starts;
  node.took_part = copy.took_part;
  narrator.say(node.uid,
               "is put back on an older copy of its disk, which ends at slot " + order::print(node.disk.safe().last()));
}

void GroupWorld::come_back(SimNode& node) {
  node.told = false;
  node.admission.emplace(node.self(), node.took_part, "", plan.options.suspicion);
  node.admission->hold(kGroup, *node.replica);
  ask(node, node.starts);
}

void GroupWorld::ask(SimNode& node, std::uint64_t starts) {
  if (!node.up || node.starts != starts) return;
  if (node.paused_until <= timeline.now()) {
    const auto follow_up = node.admission->follow_up(timeline.now());
    for (const auto& other : nodes) {
      if (!other.exists || other.index == node.index) continue;
      if ((node.replica->held() || plan.abandons) && !node.admission->has_answered(other.uid))
        tell(node, other.index, node.admission->question());
      else if (follow_up)
        tell(node, other.index, *follow_up);
    }
    let_in(node);
  }
  timeline.after(kAskAgain, [this, &node, starts] { ask(node, starts); });
}

void GroupWorld::tell(const SimNode& from, Index to, const wire::Discovery& message) {
  const wire::Envelope envelope{"sim", {}, from.uid, from.incarnation};
  network.send(from.index, to, Path::unicast, share(wire::seal(envelope, message)));
}

void GroupWorld::on_return(SimNode& node, const wire::Member& from, const wire::Discovery& message) {
  if (const auto* question = std::get_if<wire::Returning>(&message)) {
    wire::Remembered answer;
    answer.life = from.incarnation;
    answer.lives = node.took_part;
    answer.settled = !node.replica->held() && node.replica->leader(timeline.now());
    order::remember(from, *question, kGroup, *node.replica, answer);
    return tell(node, this->node(from.uid).index, answer);
  }
  const auto* answer = std::get_if<wire::Remembered>(&message);
  if (answer == nullptr || !node.admission) return;
  node.told = node.told || (answer->life == node.incarnation && tells_more(node.admission->question(), *answer));
  const auto objection = node.admission->hear(timeline.now(), from, *answer);
  if (objection.empty() && answer->settled && !node.abandoned && node.replica->held() &&
      node.admission->copies(timeline.now()).contains(from.uid))
    return take_away_serving_copy(this->node(from.uid));
  if (objection.empty()) return let_in(node);
  if (this->node(from.uid).abandoned && !node.admission->is_overtaken()) return;
  if (!node.forked)
    throw Violation(Invariant::liveness, show(node.uid) + " is kept out, on the newest data that it ever had: " +
                                             show(from.uid) + " " + objection);
  narrator.say(node.uid, "ends, for " + show(from.uid) + " " + objection);
  ++statistics.copies_found;
  replace(node);
}

/// It keeps out the one who knows better, and both say so: the operator chooses.
void GroupWorld::take_away_serving_copy(SimNode& node) {
  if (!node.forked) throw Violation(Invariant::liveness, show(node.uid) + "'s newest data are taken for an old copy");
  if (node.gone) return;
  narrator.say(node.uid, "is taken away, for it serves on an old copy");
  ++statistics.copies_found;
  replace(node);
}

void GroupWorld::end_as_outlived(SimNode& node) {
  if (!node.forked) throw Violation(Invariant::liveness, show(node.uid) + " takes its newest data for an old copy");
  timeline.after(50ms, [this, &node, life = node.incarnation] {
    if (!node.up || node.incarnation != life) return;
    narrator.say(node.uid, "ends, for the log has a later life of it");
    ++statistics.copies_found;
    replace(node);
  });
}

void GroupWorld::let_in(SimNode& node) {
  if (!node.replica->held() || node.admission->admitted(timeline.now()).empty()) return;
  if (node.abandoned)
    throw Violation(Invariant::total_order, show(node.uid) + " takes part on the data of an abandoned history");
  if (node.lacks && node.told)
    throw Violation(Invariant::durability,
                    show(node.uid) + " takes part on an old copy of its data, though it was told so");
  if (node.lacks && !asks_nobody()) {
    narrator.say(node.uid, "lacks what it said, and nobody who is there knows");
    return replace(node);
  }
  node.put_back = false;
  add_life(node.took_part, node.incarnation);
  step(node, order::LetIn{});
}

void GroupWorld::replace(SimNode& node) {
  crash(node);
  node.gone = true;
  node.put_back = node.lacks = false;
  auto goal = goal_;
  std::erase(goal.voters, node.uid);
  if (auto* successor = fresh()) {
    join(*successor, false);
    goal.voters.push_back(successor->uid);
  }
  want(goal);
}

}  // namespace gavel::sim
