#include "tests/sim/cluster/cut_off_drill.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "node/auction/auction_service.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/bid_outcomes.hpp"

namespace gavel::sim {
namespace {

class CutOffDrill {
 public:
  CutOffDrill(ClusterWorld& world, GroupId auction)
      : world_(world), random_(world.random), client_(world.clients[1]), auction_(auction) {
    usual_ = std::exchange(world.on_client_effect, [this](ClusterClient& client, const client::Effect& effect) {
      if (&client == &client_) observe(effect);
      usual_(client, effect);
    });
  }
  ~CutOffDrill() { world_.on_client_effect = usual_; }
  CutOffDrill(const CutOffDrill&) = delete;
  CutOffDrill& operator=(const CutOffDrill&) = delete;

  void run() {
    bid(kPatient);  // Connects, and opens the session.
    wait_for_outcome();
    bid_before_gateway_notices();
    heal_and_check();
    bid_on_slow_disks();
    heal_and_check();
  }

 private:
  static constexpr Duration kPatient = 60s;
  /// A node is sure after 3 s of silence.
  static constexpr Duration kLeavesWithin = 4s;

  /// Only a bid's first attempt can make its client certain that nothing happened, so most bids begin shortly before
  /// the node notices. In half of the runs, no other node can serve the bid either.
  void bid_before_gateway_notices() {
    cut_off_gateway();
    if (random_.chance(0.5))
      for (const Index index : world_.running()) cut_off(index);
    run_for(random_.between(Duration(random_.chance(0.8) ? 2600ms : 0ms), Duration(2800ms)));
    bid(random_.between(Duration(1s), Duration(5s)));
    wait_for_outcome();
  }

  /// A client that has left two slow nodes would stay 15 s with the third.
  void bid_on_slow_disks() {
    bid(kPatient);
    wait_for_outcome();
    const Plan usual = world_.plan;
    world_.plan.sync_least = world_.plan.sync_most = 2s;
    report_sync_time(2s);
    moves_ = 0;
    bid(kPatient);
    step_until([this] { return moves_ == 2 || !pending_; });
    run_for(450ms);  // The node reports its slow disk meanwhile.
    if (!pending_) throw Violation(Invariant::contract, "the drill's bid did not wait at a third node");
    const Index gateway = cut_off_gateway();
    const TimePoint limit = world_.timeline.now() + kLeavesWithin;
    step_until([&] { return !pending_ || client_.gateway != gateway || world_.timeline.now() > limit; });
    if (pending_ && client_.gateway == gateway)
      throw Violation(Invariant::liveness, "a bid still waits at a node that was cut off 4 s ago");
    wait_for_outcome();
    if (outcome_ != client::OutcomeKind::ok) throw Violation(Invariant::liveness, "a bid failed despite a quorum");
    world_.plan = usual;
    report_sync_time({});
  }

  void bid(Duration timeout) {
    amount_ += 100;
    const auction::Command bid = auction::Bid{"bidder " + std::to_string(amount_), Money{amount_, {}}};
    world_.use(client_, [&](client::Client& core) {
      pending_ = core.command(world_.timeline.now(), auction_, wire::encode_any(bid), timeout);
    });
  }

  void observe(const client::Effect& effect) {
    if (const auto* note = std::get_if<client::Note>(&effect); note && note->kind == client::NoteKind::welcomed)
      ++moves_;
    if (const auto* completed = std::get_if<client::Completed>(&effect); completed && completed->call == pending_) {
      pending_ = {};
      outcome_ = completed->outcome.kind;
      outcomes_.reported(amount_, outcome_);
      world_.narrator.say("the bid of " + std::to_string(amount_) + " ends: " + std::string(client::print(outcome_)));
    }
  }

  /// Returns the node.
  Index cut_off_gateway() {
    if (!client_.gateway) throw Violation(Invariant::contract, "the drill's client has no node");
    cut_off(*client_.gateway);
    return *client_.gateway;
  }

  /// Clients still reach the node.
  void cut_off(Index node) {
    world_.network.isolate(node);
    world_.narrator.say(world_.nodes[node].uid, "is cut off");
  }

  /// In production, the program around the node measures its disk.
  void report_sync_time(Duration sync_time) {
    for (const Index index : world_.running()) {
      ClusterNode& node = world_.nodes[index];
      node.node->on_sync_time({world_.timeline.now(), node.served}, sync_time, node.effects);
    }
  }

  void heal_and_check() {
    world_.network.clear_links();
    const auto has_pending_calls = [this](Index index) { return world_.nodes[index].node->queues().calls > 0; };
    step_until([&] { return std::ranges::none_of(world_.running(), has_pending_calls); });
    run_for(1s);
    const ClusterNode* leader = nullptr;
    step_until([&] { return (leader = world_.leader_of(auction_)) != nullptr; });
    const AuctionBook& book = leader->node->auction(auction_)->book();
    std::uint64_t rejected = 0;
    for (const auto& reason : book.rejections()) rejected += reason.count;
    outcomes_.check(book.bids().all(), rejected);
  }

  void wait_for_outcome() {
    step_until([this] { return !pending_; });
  }
  void run_for(Duration time) { world_.run_until(world_.timeline.now() + time); }

  template <class Condition>
  void step_until(const Condition& holds) {
    for (const TimePoint limit = world_.timeline.now() + 2 * kPatient; !holds(); world_.timeline.step())
      if (world_.timeline.now() > limit) throw Violation(Invariant::liveness, "a request has no response");
  }

  ClusterWorld& world_;
  Random& random_;
  ClusterClient& client_;
  const GroupId auction_;
  decltype(ClusterWorld::on_client_effect) usual_;
  BidOutcomes outcomes_;
  std::int64_t amount_ = 1000;
  client::CallId pending_;
  client::OutcomeKind outcome_ = client::OutcomeKind::ok;
  int moves_ = 0;
};

}  // namespace

void drill_cut_off_gateway(ClusterWorld& world, GroupId auction) { CutOffDrill(world, auction).run(); }

}  // namespace gavel::sim
