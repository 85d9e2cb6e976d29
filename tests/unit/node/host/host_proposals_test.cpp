// When a node submits its own commands.
#include <catch2/catch.hpp>

#include "node/core/services.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {
namespace {

/// A node that is the only voter of one group, and whose disk is immediate.
class LoneProposer {
 public:
  LoneProposer() {
    setup_.self = {Uid{1}, Incarnation{1}};
    replicas_.found(now, kDirectoryGroup, {{Uid{1}}, {}}, kLevel, directory_machine({}), effects_);
    for (int i = 0; i < 100; ++i) applied_after(10ms);
    REQUIRE(replicas_.find(kDirectoryGroup)->replica->leads());
  }

  Proposals::Key next_key() { return {kDirectoryGroup, Proposals::About::job, ++ticket_}; }

  /// Lets the time pass, and returns how many commands were applied at its end.
  std::size_t applied_after(Duration time) {
    now.at += time;
    replicas_.tick(now, effects_);
    if (proposals.anything_due(now.at)) proposals.submit_gathered(now, effects_);
    while (!effects_.writes.empty()) {
      const DiskTicket last = effects_.writes.back().ticket;
      effects_.clear();
      replicas_.on_durable(now, last, effects_);
    }
    return replicas_.take_answers().size();
  }

 private:
  NodeSetup setup_;
  Counters counters_;
  NodeEffects effects_;
  Replicas replicas_{setup_, counters_};
  std::uint64_t ticket_ = 0;

 public:
  Now now{TimePoint(1s), WallTime{1'000'000}};
  Proposals proposals{replicas_, counters_};
};

TEST_CASE("paced commands leave in batches 10 ms apart, and delay neither a lone one nor other commands") {
  LoneProposer node;
  node.proposals.gather_paced(node.now, node.next_key(), "first");
  CHECK(node.applied_after(0ms) == 1);
  CHECK(node.proposals.next_deadline() == kNever);

  node.proposals.gather_paced(node.now, node.next_key(), "second");
  node.proposals.gather(node.now, node.next_key(), "urgent");
  CHECK(node.applied_after(4ms) == 1);
  node.proposals.gather_paced(node.now, node.next_key(), "third");
  CHECK(node.proposals.next_deadline() == node.now.at + 6ms);
  CHECK(node.applied_after(5ms) == 0);
  CHECK(node.applied_after(1ms) == 2);

  node.proposals.gather_paced(node.now, node.next_key(), "to a replica that stops");
  node.proposals.forget(kDirectoryGroup);
  CHECK(node.applied_after(10ms) == 0);
}

}  // namespace
}  // namespace gavel::host
