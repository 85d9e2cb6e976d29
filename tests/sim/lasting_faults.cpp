#include "tests/sim/lasting_faults.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/partial_partition.hpp"

namespace gavel::sim {
namespace {

std::string in_ms(Duration time) { return std::to_string(time / 1ms) + " ms"; }

class LastingFaults {
 public:
  explicit LastingFaults(GroupWorld& world) : world_(world), random_(world.random) {}

  Duration run() {
    world_.network.clear_links();
    quorum_ = cut_for_ever(world_);
    if (random_.chance(0.5)) {
      world_.network.clear_links();
      world_.narrator.say("the links heal");
    }
    world_.heal(quorum_);
    if (random_.chance(0.3)) leave_one_behind();
    slow_down_quorum();
    for (const auto index : world_.living())
      if (!in_quorum(index)) impair(world_.nodes[index]);
    serve_requests();
    for (auto left = random_.between(1, 2); left > 0; --left) {
      change_leader();
      serve_requests();
    }
    for (auto left = random_.between(1, 2); left > 0; --left) {
      // The bound starts again at the change, because a member of the quorum may go down.
      world_.clients->go_on();
      while (!world_.clients->done() && world_.clients->longest_wait() == Duration{}) world_.timeline.step();
      world_.run_until(world_.timeline.now() + random_.between(Duration{}, any_time({1ms, 300ms, 3s})));
      change_leader();
      serve_requests();
    }
    return longest_wait_;
  }

 private:
  bool in_quorum(Index index) const { return std::ranges::count(quorum_, index) > 0; }
  template <class List>
  auto any_of(const List& list) {
    return *(list.begin() + random_.between(0, std::ssize(list) - 1));
  }
  Duration any_time(std::initializer_list<Duration> times) { return any_of(times); }

  // A member of the quorum misses so much that it needs a snapshot, if the others can commit without it.
  void leave_one_behind() {
    auto& node = world_.nodes[any_of(quorum_)];
    world_.crash(node);
    for (int i = 0; i < 10; ++i) world_.clients->go_on();
    world_.run_until(world_.timeline.now() + 5s);
    world_.clients->finish();
    world_.restart(node);
  }

  void slow_down_quorum() {
    const auto sync = any_time({0ms, 200ms, 400ms, 1s, 2s});
    const auto delay = any_time({0ms, 0ms, 100ms, 250ms, 500ms});
    const double share = random_.chance(0.3) ? 1 : 0.5;
    bound_ = 15s + 20 * (sync + 2 * delay);
    for (const auto from : quorum_) {
      world_.narrator.say(world_.nodes[from].uid, "is in the quorum");
      if (random_.chance(share)) slow_down_disk(world_.nodes[from], sync);
      for (const auto to : quorum_)
        if (from != to && random_.chance(share)) impair_link(from, to, {.delay = spread(delay)});
    }
  }

  // Half of the delays are constant. The others vary between nothing and their maximum.
  TimeRange spread(Duration most) { return {random_.chance(0.5) ? most : 0ms, most}; }

  void slow_down_disk(SimNode& node, Duration sync) {
    node.extra_sync = spread(sync);
    world_.statistics.count(Fault::slow_disk);
    world_.narrator.say(node.uid, "needs " + in_ms(node.extra_sync.least) + " to " + in_ms(sync) + " for a sync");
  }

  void impair_link(Index from, Index to, const Impairment& fault) {
    world_.network.impair(from, to, fault);
    world_.narrator.say(show(world_.nodes[from].uid) + " -> " + show(world_.nodes[to].uid) + " takes " +
                        in_ms(fault.delay.least) + " to " + in_ms(fault.delay.most) + ", loses " +
                        std::to_string(static_cast<int>(100 * fault.loss)) + "%, and fails for " + in_ms(fault.down) +
                        " after " + in_ms(fault.up));
  }

  void impair(SimNode& node) {
    if (random_.chance(0.4)) slow_down_disk(node, any_time({400ms, 2s, 10s, 1h}));
    if (random_.chance(0.15)) keep_crashing(world_, node, any_time({1s, 3s, 8s}));
    Impairment fault;
    if (random_.chance(0.4)) fault.delay = spread(any_time({200ms, 500ms, 3s}));
    if (random_.chance(0.4)) fault.loss = static_cast<double>(random_.between(1, 9)) / 10;
    if (random_.chance(0.4)) {
      fault.up = random_.between(Duration(200ms), Duration(6s));
      fault.down = random_.between(Duration(200ms), Duration(3s));
    }
    const bool incoming = random_.chance(0.7);
    const bool outgoing = random_.chance(0.7);
    for (const auto other : world_.living()) {
      if (other == node.index) continue;
      if (incoming) impair_link(other, node.index, fault);
      if (outgoing) impair_link(node.index, other, fault);
    }
  }

  static void keep_crashing(GroupWorld& world, SimNode& node, Duration period) {
    world.timeline.after(period, [&world, &node, period] {
      node.up ? world.crash(node) : world.restart(node);
      keep_crashing(world, node, period);
    });
  }

  void change_leader() {
    auto* leader = world_.leader();
    if (leader == nullptr) return;
    if (random_.chance(0.3)) return world_.transfer(any_of(world_.goal().voters));
    world_.crash(*leader);
    if (in_quorum(leader->index) || random_.chance(0.3)) world_.restart(*leader);
  }

  void serve_requests() {
    const auto began = world_.timeline.now();
    world_.clients->go_on();
    while (!world_.clients->done()) {
      world_.run_until(world_.timeline.now() + 50ms);
      const auto waited = std::min(world_.clients->longest_wait(), world_.timeline.now() - began);
      longest_wait_ = std::max(longest_wait_, waited);
      if (waited > bound_)
        throw Violation(Invariant::liveness,
                        "a request through a working quorum has no response after " + in_ms(bound_));
    }
  }

  GroupWorld& world_;
  Random& random_;
  std::vector<Index> quorum_;
  Duration bound_{};
  Duration longest_wait_{};
};

}  // namespace

Duration require_progress(GroupWorld& world) { return LastingFaults(world).run(); }

}  // namespace gavel::sim
