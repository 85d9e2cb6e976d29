#include "tests/sim/cluster/cluster_world.hpp"

#include <algorithm>
#include <numeric>

#include "common/wire/envelope.hpp"
#include "node/directory/directory_service.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/market_machine.hpp"

namespace gavel::sim {
namespace {
constexpr std::int64_t kWallStart = 1'700'000'000'000'000;

client::Options client_options(std::size_t index, const ClusterNode& known, bool fixed_timeouts) {
  client::Options out;
  out.cluster = "sim";
  out.id = ClientId{1000 + index};
  out.name = "client " + std::to_string(index);
  out.gateways = {known.endpoints().client};
  out.stays = index >= 2;
  if (fixed_timeouts) out.round_trip_max = out.connect_timeout_max = {};
  return out;
}
}  // namespace

directory::Endpoints ClusterNode::endpoints() const {
  const auto port = std::to_string(1000 + 1000 * cluster + 100 * index + (starts - starts_in_place) % 100);
  return {"tcp://127.0.0.1:3" + port, "tcp://127.0.0.1:2" + port, "tcp://127.0.0.1:1" + port};
}

bool ClusterNode::subscribes_to(const host::Topic& topic) const {
  return std::ranges::any_of(subscriptions, [&](const Bytes& prefix) { return topic.starts_with(prefix); });
}

ClusterWorld::ClusterWorld(const Plan& the_plan, const ClusterPlan& the_cluster, Random the_random, Narrator::Line line,
                           Statistics& the_statistics)
    : statistics(the_statistics),
      narrator(timeline, std::move(line)),
      plan(the_plan),
      cluster(the_cluster),
      random(the_random),
      network(timeline, random.fork(), kClusterNodes + kClusterClients, statistics,
              [this](Index from, Index to, const SharedBytes& frame) { deliver(from, to, frame); }),
      nodes(kClusterNodes),
      clients(kClusterClients) {
  network.weather = plan.weather;
  network.half_open = plan.half_open;
  std::vector<std::uint64_t> uids(nodes.size());
  const std::uint64_t first = cluster.number * kUidsOfACluster + 1;
  std::iota(uids.begin(), uids.end(), first);
  next_uid_ = first + nodes.size() - 1;
  for (Index i = 0; i < nodes.size(); ++i) {
    std::swap(uids[i], uids[static_cast<std::size_t>(
                           random.between(static_cast<std::int64_t>(i), static_cast<std::int64_t>(nodes.size()) - 1))]);
    nodes[i].cluster = cluster.number;
    nodes[i].index = i;
    nodes[i].uid = Uid{uids[i]};
    nodes[i].skew = random.between(Duration(-20ms), Duration(20ms));
  }
  for (std::size_t i = 0; i < clients.size(); ++i) {
    clients[i].index = i;
    clients[i].core =
        std::make_unique<client::Client>(client_options(i, nodes[i % 3], cluster.fixed_client_timeouts), random.fork());
  }
  for (const auto& [index, distance] : cluster.distant_clients) {
    clients[index].distance = distance;
    narrator.say("client " + std::to_string(index) + " has a round trip of " +
                 std::to_string(distance.round_trip / 1ms) + " ms");
  }
}

Now ClusterWorld::now_at(const ClusterNode& node) const { return {timeline.now(), true_time() + node.skew}; }

WallTime ClusterWorld::true_time() const {
  return WallTime{kWallStart + timeline.now().time_since_epoch().count()} + skipped_;
}

void ClusterWorld::check_time(ClusterNode& node) {
  constexpr Duration kMostOff = 3s;  // as far as the other clocks wander
  const auto time = node.node->time(timeline.now());
  if (!time) return;
  if (*time - node.served > 1s) node.served = *node.node->served(timeline.now());
  const Duration off = *time - true_time();
  if (off > kMostOff || off < -kMostOff)
    throw Violation(Invariant::one_time, show(node.uid) + " takes a time for the cluster's that is " +
                                             std::to_string(off.count() / 1000) + " ms off");
}

void ClusterWorld::start(ClusterNode& node, bool bootstrap) {
  if (node.node || node.gone) return;
  auto kept = node.disk->recover();
  if (!kept && node.disk->condition() == store::Condition::damaged) {
    node.disk->erase();
    kept = node.disk->recover();
  }
  if (!kept) throw Violation(Invariant::contract, "a disk cannot be read back: " + kept.error().message);
  checks.kept.started(node.uid, *kept);
  ++node.starts;
  ++statistics.restarts;
  node.failed = node.syncing = false;
  node.written.reset();
  node.paused_until = kLongAgo;
  host::NodeSetup setup;
  setup.services = services_in_memory();
  if (plan.mode == Mode::mail) setup.client_is_local = [] { return true; };  // Mail adapters need that permission.
  setup.takes_payments = static_cast<bool>(on_payments);
  setup.options = plan.options;
  setup.cluster = "sim";
  setup.name = "node " + std::to_string(node.index + 1);
  setup.failure_domain = cluster.domains[node.index];
  setup.version = "sim";
  setup.self = {node.uid, node.life()};
  setup.lives = node.took_part;
  setup.endpoints = node.endpoints();
  setup.bootstrap = bootstrap;
  setup.served = kept->empty() ? WallTime{} : node.served;
  setup.retired = node.retired;
  if (!kept->empty()) setup.belongs_to = node.belongs_to;
  setup.log_memory = 4 * plan.options.compact_bytes;  // of more than four groups each has less
  setup.seed = random.next();
  if (plan.rests) setup.rest_from = 0;
  setup.allow_restore = plan.mode == Mode::lockout;
  if (!closes_one_lot(plan.mode)) setup.rest_pace = 2 * plan.options.suspicion;
  setup.observer_idle = 2s;
  setup.slots = cluster.slots[node.index];
  setup.room = cluster.room;
  setup.retain_closed = cluster.retain_closed;
  setup.replace_after = cluster.replace_after;
  node.effects.clear();
  auto started = host::Node::start(setup, *kept, now_at(node), node.effects);
  if (!started) throw Violation(Invariant::contract, show(node.uid) + " cannot start: " + started.error().message);
  node.node = std::move(*started);
  network.restarted(node.index);
  narrator.say(node.uid, "starts");
  checks.died(node.uid);
  carry_out(node);
  beacon(node, node.starts);
}

void ClusterWorld::beacon(ClusterNode& node, std::uint64_t life) {
  if (!node.node || node.starts != life) return;
  if (node.paused_until <= timeline.now() && ++node.beacon_turns % node.beacon_stretch == 0) say_beacon(node);
  timeline.after(500ms, [this, &node, life] { beacon(node, life); });
}

void ClusterWorld::stop(ClusterNode& node) {
  node.node.reset();
  node.links.clear();
  node.subscriptions.clear();
  node.beacon_stretch = 1;
  node.effects.clear();
  node.tick_at = kNever;
  node.disk->crash(random);
  lost_to_clients(node);
  for (const auto i : running())
    if (random.chance(healed_ ? 1 : 0.7))
      act_later(nodes[i], random.between(Duration(1ms), Duration(10ms)),
                [this, i, lost = node.uid](host::Node& other, host::NodeEffects& effects) {
                  other.on_peer_lost(now_at(nodes[i]), lost, effects);
                });
}

void ClusterWorld::crash(ClusterNode& node) {
  if (!node.node) return;
  statistics.count(Fault::crash);
  if (node.disk->unsynced() > 0) statistics.count(Fault::torn);
  narrator.say(node.uid, "dies");
  stop(node);
}

void ClusterWorld::lost_to_clients(ClusterNode& node) {
  for (auto& client : clients) {
    if (client.gateway != node.index) continue;
    client.gateway.reset();
    if (!random.chance(0.7)) continue;  // a host that vanished tells nobody
    timeline.after(moment() + client.distance.round_trip / 2, [this, &client, connection = client.connection] {
      if (client.connection == connection)
        use(client, [this](client::Client& core) { core.on_gateway_lost(timeline.now()); });
    });
  }
}

void ClusterWorld::pause(ClusterNode& node, Duration time) {
  node.paused_until = std::max(node.paused_until, timeline.now() + time);
  if (time >= kSleep) network.sleeps(node.index, node.paused_until);
  narrator.say(node.uid, "is stopped for " + std::to_string(time.count() / 1000) + " ms");
}

void ClusterWorld::fail_disk(ClusterNode& node) {
  if (!node.node || node.failed) return;
  statistics.count(Fault::full_disk);
  node.failed = true;
  narrator.say(node.uid, "has a full disk");
  act_later(node, Duration(0), [this, &node](host::Node& it, host::NodeEffects& effects) {
    it.on_storage_failed(now_at(node), "the disk is full", effects);
  });
}

void ClusterWorld::lose_disk(ClusterNode& node, bool damaged) {
  crash(node);
  statistics.count(Fault::lost_disk);
  narrator.say(node.uid, std::string(damaged ? "finds its records damaged" : "has lost its disk") +
                             ", and will come back as n" + print(Uid{next_uid_ + 1}));
  if (damaged)
    node.disk->damage();
  else
    node.disk->erase();
  node.retired.push_back(node.uid);
  node.uid = Uid{++next_uid_};
  if (node.uid.value % 2 == 0 && node.starts > node.starts_in_place) ++node.starts_in_place;
  node.took_part = {};
  node.directory_config = {};
}

void ClusterWorld::die(ClusterNode& node) {
  crash(node);
  statistics.count(Fault::death);
  narrator.say(node.uid, "is gone for good");
  node.gone = true;
}

void ClusterWorld::shut_down(ClusterNode& node) {
  if (!node.node) return;
  statistics.count(Fault::shutdown);
  narrator.say(node.uid, "is told to go");
  act_later(node, Duration(0),
            [this, &node](host::Node& it, host::NodeEffects& effects) { it.on_drain(now_at(node), effects); });
}

void ClusterWorld::transfer(GroupId group, Uid to) {
  auto* leader = leader_of(group);
  if (leader == nullptr) return;
  statistics.count(Fault::transfer);
  narrator.say(leader->uid, "is to hand group " + print(group) + " over to " + show(to));
  act_later(*leader, Duration(0), [this, leader, group, to](host::Node& it, host::NodeEffects& effects) {
    const wire::Envelope envelope{"sim", {}, Uid{999}, {kLevel}};
    const auto routing = std::to_string(kClusterClients - 1) + ".operator";  // the answer finds nobody
    it.on_client_frame(now_at(*leader), routing, wire::seal(envelope, wire::Hello{ClientId{999}, "operator", false, 2}),
                       effects);
    it.on_client_frame(now_at(*leader), routing, wire::seal(envelope, wire::TransferLead{1, group, to}), effects);
  });
}

std::vector<Index> ClusterWorld::running() const {
  std::vector<Index> out;
  for (const auto& node : nodes)
    if (node.node) out.push_back(node.index);
  return out;
}

void ClusterWorld::run_until(TimePoint until) {
  while (timeline.next_at() <= until) timeline.step();
  timeline.advance(until);
}

ClusterNode* ClusterWorld::at_endpoint(const std::string& endpoint) {
  for (auto& node : nodes)
    if (node.node && (node.endpoints().client == endpoint || node.endpoints().peer == endpoint)) return &node;
  return nullptr;
}

ClusterNode* ClusterWorld::with_uid(Uid uid) {
  for (auto& node : nodes)
    if (node.uid == uid) return &node;
  return nullptr;
}

ClusterNode* ClusterWorld::leader_of(GroupId group) {
  ClusterNode* found = nullptr;
  for (auto& node : nodes) {
    const auto* replica = node.node ? node.node->replica(group) : nullptr;
    if (replica == nullptr || !replica->leads()) continue;
    if (found == nullptr || found->node->replica(group)->promised() < replica->promised()) found = &node;
  }
  return found;
}

void ClusterWorld::skip(Duration time) {
  narrator.say("it is " + std::to_string(time.count() / 1'000'000) + " s later");
  skipped_ += time;
  for (auto& node : nodes)
    if (node.node) node.node->skip(time);
}

void ClusterWorld::sleep(Duration time) {
  skipped_ += time;
  for (auto& node : nodes)
    if (node.node) node.node->on_sleep(time);
}

void ClusterWorld::heal() {
  narrator.say("the faults end");
  healed_ = true;
  network.clear_links();
  network.weather = Weather{};
  for (auto& node : nodes) {
    node.paused_until = std::min(node.paused_until, timeline.now());
    node.slow_until = kLongAgo;
    if (node.failed) crash(node);
    if (node.starts > 0) start(node);
  }
}

}  // namespace gavel::sim
