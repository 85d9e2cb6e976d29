#include "tests/sim/cluster/drills.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

#include "common/base/check.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/shop/products.hpp"
#include "node/directory/directory_service.hpp"
#include "tests/sim/cluster/cluster_calls.hpp"
#include "tests/sim/cluster/cluster_operator.hpp"
#include "tests/sim/cluster/cut_off_drill.hpp"
#include "tests/sim/cluster/ledger_checks.hpp"
#include "tests/sim/cluster/market_machine.hpp"

namespace gavel::sim {
namespace {

template <class Condition>
void step_until(ClusterWorld& world, const std::string& what, const Condition& holds) {
  for (const TimePoint limit = world.timeline.now() + 30s; !holds(); world.timeline.step())
    if (world.timeline.next_at() > limit)
      throw Violation(Invariant::contract, "the drill timed out waiting until " + what);
}

void run_for(ClusterWorld& world, Duration time) { world.run_until(world.timeline.now() + time); }

const DirectoryState& metadata_of(const ClusterWorld& world) { return world.checks.directory.newest(); }

void change_metadata(const DrillContext& drill, const directory::Command& command) {
  const auto done = std::make_shared<bool>(false);
  drill.calls.command(drill.world.clients[0], kDirectoryGroup, wire::encode_any(command),
                      [done](const client::Outcome& /*outcome*/) { *done = true; });
  step_until(drill.world, "a command has a response", [&] { return *done; });
}

void add_item_named(const DrillContext& drill, const std::string& name) {
  change_metadata(drill, directory::AddItem{name, "A lamp", "sid", Money{1000, {}}, Money{100, {}}});
}

directory::Auction start_only_auction(const DrillContext& drill, Duration length) {
  add_item_named(drill, "lamp");
  change_metadata(drill, directory::StartAuction{"lamp", length, {}, "sid"});
  step_until(drill.world, "the auction starts", [&] { return !metadata_of(drill.world).auctions.empty(); });
  return metadata_of(drill.world).auctions.begin()->second;
}

/// Returns a node whose failure delays no command: it is neither the metadata leader nor the first client's gateway.
ClusterNode& bystander_of(ClusterWorld& world) {
  return *std::ranges::find_if(world.nodes, [&](const ClusterNode& node) {
    return node.node && &node != world.leader_of(kDirectoryGroup) && world.clients[0].gateway != node.index;
  });
}

void without_auctions(Plan& plan, ClusterPlan& cluster) {
  plan.founders = 3;
  cluster.sales = cluster.bids = cluster.words = cluster.likes = 0;
  cluster.distant_clients.clear();
}

void prepare_late_founder(Plan& plan, ClusterPlan& cluster) {
  without_auctions(plan, cluster);
  plan.founders = directory::kMaxMembers;
  // The founder learns of its replicas and of its replacement from one message.
  plan.options.bytes_per_entry = order::Options{}.bytes_per_entry;
  cluster.replace_after = 200ms;
}

void replace_absent_founder(const DrillContext& drill) {
  auto& world = drill.world;
  add_item_named(drill, "vase");  // Connects the client.
  run_for(world, 500ms);
  auto& absent = bystander_of(world);
  world.crash(absent);
  const auto auction = start_only_auction(drill, 1h);
  change_metadata(drill, directory::OpenStanding{"lobby"});
  if (std::ranges::count(auction.genesis, absent.uid) == 0)
    throw Violation(Invariant::contract, "the drill's auction started without the absent node");
  world.start(world.nodes[world.plan.founders]);
  step_until(world, "the founder is replaced",
             [&] { return std::ranges::count(metadata_of(world).auctions.at(auction.id).members, absent.uid) == 0; });
  world.start(absent);
}

/// The replica that moves away is not a founder's, because founders belong to their group until it ends.
void move_replica_twice(const DrillContext& drill) {
  auto& world = drill.world;
  const auto auction = start_only_auction(drill, 1h);
  auto& spare = world.nodes[world.plan.founders];
  world.start(spare);
  for (const Uid uid : {auction.members.front(), spare.uid}) {
    drill.admin.set_draining(uid, true);
    step_until(world, "the replica moves",
               [&] { return std::ranges::count(metadata_of(world).auctions.at(auction.id).members, uid) == 0; });
    run_for(world, 300ms);
    drill.admin.set_draining(uid, false);
    step_until(world, "the node is back in the pool", [&] { return !drill.admin.waits(); });
  }
}

void prepare_retired_auction(Plan& plan, ClusterPlan& cluster) {
  without_auctions(plan, cluster);
  plan.options.compact_entries = 40;
  cluster.retain_closed = 300ms;
}

void wait_for_retirement(ClusterWorld& world, GroupId group) {
  step_until(world, "the auction's replicas retire", [&] {
    return world.checks.has_archive(group) && std::ranges::none_of(world.nodes, [&](const ClusterNode& node) {
             return node.node && node.node->replica(group) != nullptr;
           });
  });
}

/// The nodes restart from a metadata snapshot in which the auction still runs.
void cut_power_after_retirement(const DrillContext& drill) {
  auto& world = drill.world;
  const GroupId group = start_only_auction(drill, 1s).group;
  const auto& replica = *world.nodes[0].node->replica(kDirectoryGroup);
  const Slot started = world.checks.directory.slot();
  for (std::uint64_t i = 0; i < world.plan.options.compact_entries && replica.base() < started; ++i)
    add_item_named(drill, "vase-" + std::to_string(i));
  wait_for_retirement(world, group);
  run_for(world, 50ms);
  for (auto& node : world.nodes) world.crash(node);
}

void miss_end_of_auction(const DrillContext& drill) {
  auto& world = drill.world;
  const GroupId group = start_only_auction(drill, 600ms).group;
  run_for(world, 200ms);
  world.crash(bystander_of(world));
  wait_for_retirement(world, group);
}

void restart_drained_node(const DrillContext& drill) {
  auto& node = bystander_of(drill.world);
  drill.admin.set_draining(node.uid, true);
  step_until(drill.world, "the node is drained", [&] { return !drill.admin.waits(); });
  drill.world.crash(node);
}

/// A response that was sent before the skip must not set the clock of the restarted node.
void skip_time_during_request(const DrillContext& drill) {
  auto& world = drill.world;
  auto& restarted = bystander_of(world);
  world.crash(restarted);
  world.start(restarted);
  const auto in_flight = std::make_shared<bool>(false);
  world.on_sent = [in_flight, uid = restarted.uid](const ClusterNode& /*from*/, const host::NodeEffects& effects) {
    for (const auto& sent : effects.peers)
      if (const auto opened = wire::open(sent.frame, "sim"); opened && sent.to == uid)
        *in_flight = *in_flight || opened->kind == wire::TellTime::kKind;
  };
  step_until(world, "a peer sends the time", [&] { return *in_flight; });
  world.on_sent = {};
  world.skip(100s);
}

void set_leaders_clock_ahead(const DrillContext& drill) {
  auto& world = drill.world;
  run_for(world, 500ms);
  step_until(world, "the metadata has a leader", [&] { return world.leader_of(kDirectoryGroup) != nullptr; });
  auto& leader = *world.leader_of(kDirectoryGroup);
  leader.skew += 2h;
  start_only_auction(drill, 1s);
  run_for(world, 200ms);
  leader.skew -= 2h;
}

void lose_first_charge(const DrillContext& drill) {
  bool lost = false;
  const auto send =
      std::exchange(drill.world.on_payments, [&lost](const auto& /*node*/, const auto& /*calls*/) { lost = true; });
  step_until(drill.world, "a buyer is to be charged", [&] { return lost; });
  drill.world.on_payments = send;
}

void prepare_late_charge(Plan& plan, ClusterPlan& cluster) {
  without_auctions(plan, cluster);
  plan.options.slots_before_gathering = 1;  // The expiry and the charges need a sync each.
}

/// The disks are so slow that the leader reports the charges before it applies the expiry, and requests the refunds
/// before it applies the charges.
void charge_during_expiry(const DrillContext& drill) {
  auto& world = drill.world;
  const auto held = std::make_shared<std::multimap<Index, std::vector<payment::Call>>>();
  const auto send = std::exchange(
      world.on_payments, [held](const ClusterNode& node, const auto& calls) { held->emplace(node.index, calls); });
  step_until(world, "a buyer is to be charged", [&] { return !held->empty(); });
  run_for(world, 500ms);
  const Plan usual = world.plan;
  world.plan.sync_least = world.plan.sync_most = 300ms;
  world.skip(products::kReserved + 5s);
  run_for(world, 150ms);
  world.on_payments = send;
  for (const auto& [index, calls] : *held) send(world.nodes[index], calls);
  run_for(world, 1s);
  world.plan = usual;
}

/// The sale's next leader does not know that the ledger has booked the payment, and sends it again.
void crash_sale_after_booking(const DrillContext& drill) {
  auto& world = drill.world;
  Slot seen;
  const auto has_booked_cash = [&] {
    const auto& groups = metadata_of(world).standing;
    const auto listed = groups.find(std::string(ledger::kGroupName));
    if (listed == groups.end()) return false;
    return std::ranges::any_of(world.running(), [&](Index index) {
      const auto* replica = world.nodes[index].node->replica(listed->second.group);
      if (replica == nullptr || replica->commit() <= seen) return false;
      seen = replica->commit();
      return shop::Statement(*market_in(replica->machine()), "SELECT count(*) FROM payments WHERE method = ?")
                 .value_or(0, ledger::Method::cash) > 0;
    });
  };
  bool crashed = false;
  // A node that crashes within its step sends nothing.
  const auto usual = std::exchange(world.on_step, [&](ClusterNode& /*node*/, const host::NodeEffects& /*effects*/) {
    if (crashed || !has_booked_cash()) return;
    auto* leader = world.leader_of(metadata_of(world).sales.begin()->second.group);
    crashed = leader != nullptr;
    if (crashed) world.crash(*leader);
  });
  step_until(world, "the ledger books a cash payment", [&] { return crashed; });
  world.on_step = usual;
}

/// The drill's deadlines are those of the default time limits, on a network that loses nothing.
void prepare_cut_off_gateway(Plan& plan, ClusterPlan& cluster) {
  const Plan drawn = plan;
  plan = {};
  without_auctions(plan, cluster);
  plan.mode = drawn.mode;
  plan.founders = drawn.founders;
  plan.policy = drawn.policy;
  cluster.replace_after = 1h;
}

void cut_off_gateway_of_bidder(const DrillContext& drill) {
  add_item_named(drill, "lamp");
  change_metadata(drill, directory::StartAuction{"lamp", 1h, {}, "sid", drill.world.plan.policy});
  step_until(drill.world, "the auction starts", [&] { return !metadata_of(drill.world).auctions.empty(); });
  drill_cut_off_gateway(drill.world, metadata_of(drill.world).auctions.begin()->second.group);
}

constexpr std::array kDrills = {
    Drill{"late_founder", "a node is replaced in groups that it has not yet created, and then returns", Mode::house,
          prepare_late_founder, replace_absent_founder},
    Drill{"moved_replica", "a replica moves to a new node and back", Mode::house, prepare_late_founder,
          move_replica_twice},
    Drill{"old_snapshot", "all nodes restart from metadata in which an archived auction still runs", Mode::house,
          prepare_retired_auction, cut_power_after_retirement},
    Drill{"missed_end", "a replica is down until the others have archived its auction", Mode::house,
          prepare_retired_auction, miss_end_of_auction},
    Drill{"drained_restart", "a drained node restarts", Mode::house, without_auctions, restart_drained_node},
    Drill{"time_skip", "time skips while a node is requesting it", Mode::house, without_auctions,
          skip_time_during_request},
    Drill{"wrong_clock", "an auction starts while the metadata leader's clock is hours ahead", Mode::house,
          without_auctions, set_leaders_clock_ahead},
    Drill{"lost_charge", "a charge is lost, so the outbox sends it again", Mode::shop, without_auctions,
          lose_first_charge},
    Drill{"late_charge", "buyers are charged just as their purchases expire", Mode::shop, prepare_late_charge,
          charge_during_expiry},
    Drill{"lost_booking", "a sale's leader crashes just as the ledger books a cash payment", Mode::sale,
          without_auctions, crash_sale_after_booking},
    Drill{"cut_off_gateway", "a node is cut off from the others while a bid waits there", Mode::house,
          prepare_cut_off_gateway, cut_off_gateway_of_bidder},
};

}  // namespace

std::span<const Drill> all_drills() { return kDrills; }

const Drill* find_drill(const std::string& name) {
  for (const Drill& drill : kDrills)
    if (name == drill.name) return &drill;
  return nullptr;
}

RunOptions options_of_drill(RunOptions options) {
  const Drill* drill = find_drill(options.drill);
  GAVEL_CHECK(drill != nullptr, "a run names a drill that exists");
  options.mode = drill->mode;
  options.faults.reset();
  return options;
}

}  // namespace gavel::sim
