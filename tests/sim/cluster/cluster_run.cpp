#include "tests/sim/cluster/cluster_run.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "tests/sim/checkers/liveness.hpp"
#include "tests/sim/cluster/closing_drill.hpp"
#include "tests/sim/cluster/cluster_aims.hpp"
#include "tests/sim/cluster/cluster_faults.hpp"
#include "tests/sim/cluster/cluster_mail.hpp"
#include "tests/sim/cluster/cluster_sale.hpp"
#include "tests/sim/cluster/cluster_users.hpp"
#include "tests/sim/cluster/domain_drill.hpp"
#include "tests/sim/cluster/drills.hpp"
#include "tests/sim/cluster/lockout_drill.hpp"
#include "tests/sim/cluster/meeting.hpp"
#include "tests/sim/cluster/pool_drill.hpp"
#include "tests/sim/cluster/purchase_aims.hpp"
#include "tests/sim/outage.hpp"
#include "tests/sim/run_frame.hpp"

namespace gavel::sim {
namespace {
constexpr Duration kFoundingBound = 20s;
constexpr Duration kLivenessBound = 30s;
/// Longer than any lease, and than a new leader's patience with those who are silent.
constexpr Duration kSilence = 130s;
constexpr std::uint64_t kMostSteps = 4'000'000;

/// The first node founds the cluster, the others join it and become voters of the directory.
void found(ClusterWorld& world, std::size_t founders) {
  world.start(world.nodes[0], true);
  world.run_until(TimePoint(100ms));
  for (Index i = 1; i < founders; ++i) world.start(world.nodes[i]);
  const auto joined = [&] {
    return std::all_of(
        world.nodes.begin(), world.nodes.begin() + static_cast<std::ptrdiff_t>(founders), [&](const ClusterNode& n) {
          const auto* replica = n.node->replica(kDirectoryGroup);
          if (world.plan.mode == Mode::domains)  // Its domains may allow fewer voters.
            return replica != nullptr && n.node->directory()->nodes().size() == founders &&
                   replica->config().voters == n.node->directory()->voters_wanted();
          return replica != nullptr && replica->config().voters.size() == std::min(founders, directory::kMaxVoters);
        });
  };
  while (!joined()) {
    world.run_until(world.timeline.now() + 20ms);
    if (world.timeline.now() > TimePoint(kFoundingBound))
      throw Violation(Invariant::liveness, "the nodes do not come together");
  }
}

template <class Missing>
void come_to_rest(ClusterWorld& world, Liveness& liveness, const Missing& missing) {
  while (!liveness.look(world.timeline.now(), missing())) {
    world.run_until(world.timeline.now() + 100ms);
    if (world.timeline.steps() > kMostSteps) throw Violation(Invariant::liveness, "the run does not come to an end");
  }
}

void count(Statistics& statistics, const RoomChecks& room) {
  statistics.lines += room.last();
  for (const auto& [number, line] : room.lines()) statistics.lapses += line.kind == chat::LineKind::lapsed ? 1 : 0;
}

/// The shop's payment service, and who watches over purchases.
struct Shop {
  Shop(ClusterWorld& world, const FaultSet& faults)
      : house(world, world.random.fork()), checks(house.journal()), aims(world, house, checks, faults) {}
  PaymentHouse house;
  PurchaseChecks checks;
  PurchaseAims aims;
};

/// A cluster with all that happens in it.
class ClusterWithUsers {
 public:
  ClusterWithUsers(ClusterWorld& world, const FaultSet& faults)
      : world_(world),
        wishes_(world, world.random.fork()),
        users_(world, wishes_, world.random.fork()),
        faults_(world, wishes_, faults),
        aims_(world, faults) {
    if (world.cluster.purchases > 0) shop_.emplace(world, faults);
    if (world.cluster.has_sale) sale_.emplace(world, users_.calls());
    if (world.plan.mode == Mode::mail) mail_.emplace(world, users_.calls());
    found(world, world.plan.founders);
    if (mail_) mail_->begin();
    users_.begin();
    if (shop_) users_.open_market(shop_->checks);
    if (sale_) sale_->begin();
  }
  void begin_faults() {
    faults_.begin(world_.plan.faults_for);
    if (shop_) shop_->aims.begin(world_.plan.faults_for);
  }
  void run(const Drill& drill) { drill.run({world_, wishes_, users_.calls()}); }
  void heal() {
    world_.heal();
    if (shop_) shop_->house.heal();
    if (sale_) sale_->heal();
    users_.heal();
    wishes_.heal();
  }
  std::string missing() const {
    for (const auto& what : {world_.missing(), users_.missing(), wishes_.missing()})
      if (!what.empty()) return what;
    if (mail_) return mail_->missing();
    return shop_ ? shop_->checks.under_way() : sale_ ? sale_->missing() : std::string();
  }
  void end(Statistics& statistics);

 private:
  ClusterWorld& world_;
  ClusterOperator wishes_;
  ClusterUsers users_;
  ClusterFaults faults_;
  ClusterAims aims_;
  std::optional<ClusterMail> mail_;
  std::optional<Shop> shop_;
  std::optional<ClusterSale> sale_;
};

void ClusterWithUsers::end(Statistics& statistics) {
  auto& checks = world_.checks;
  const auto& directory = checks.directory;
  statistics.auctions += directory.newest().auctions.size();
  statistics.seats_moved += directory.seats_moved();
  for (const auto& node : world_.nodes) statistics.archives += node.disk->archives().size();
  for (const auto& [id, auction] : directory.newest().auctions)
    if (world_.is_orphan(auction)) {
      statistics.orphans += world_.is_retired(auction) ? 0 : 1;
      checks.group_lost(auction.group);
    }
  for (const auto& [name, standing] : directory.newest().standing) {
    ++statistics.standing;
    if (!world_.is_orphan(standing)) continue;
    ++statistics.orphans;
    checks.group_lost(standing.group);
  }
  for (const auto i : world_.running()) checks.ends_with(*world_.nodes[i].node);
  checks.end();
  if (mail_) mail_->end();
  if (shop_) shop_->checks.end();
  if (sale_) sale_->end();
  for (const auto& [place, room] : checks.rooms()) count(statistics, room);
}

/// `other`: a second cluster of the same name, or null.
void play(ClusterWorld& world, ClusterWorld* other, const RunOptions& options, Statistics& statistics) {
  if (closes_one_lot(world.plan.mode)) {
    found(world, world.plan.founders);
    return world.plan.mode == Mode::closing ? drill_closing(world) : drill_lockout(world);
  }
  ClusterWithUsers cluster(world, options.faults);
  std::optional<ClusterWithUsers> namesake;
  std::optional<Meeting> meeting;
  if (other != nullptr) {
    namesake.emplace(*other, options.faults);
    meeting.emplace(world, *other);
    namesake->begin_faults();
  }
  if (const Drill* drill = find_drill(options.drill)) {
    cluster.run(*drill);
  } else {
    cluster.begin_faults();
    world.run_until(world.timeline.now() + world.plan.faults_for);
  }
  sit_out_outage(world, kClusterNodes, world.running());
  cluster.heal();
  if (namesake) namesake->heal();
  Liveness liveness(kLivenessBound, 500ms);
  liveness.healed(world.timeline.now());
  const auto missing = [&] {
    auto what = cluster.missing();
    return what.empty() && namesake ? namesake->missing() : what;
  };
  come_to_rest(world, liveness, missing);
  if (world.plan.mode == Mode::domains && options.faults.test(static_cast<std::size_t>(Fault::domain_loss))) {
    drill_domain_loss(world);
    Liveness after_drill(kLivenessBound, 500ms);
    after_drill.healed(world.timeline.now());
    come_to_rest(world, after_drill, missing);
  }
  if (world.plan.founders == kClusterNodes) {
    check_pool_traffic(world);
    drill_silent_partner(world);
    Liveness after_drill(kLivenessBound, 500ms);
    after_drill.healed(world.timeline.now());
    come_to_rest(world, after_drill, missing);
  }
  // Those who have said nothing for long are to be gone then, and all who watch are to know.
  world.skip(world.plan.mode == Mode::mail ? kSilence + 10min : kSilence);  // Later wins wait for ten minutes.
  if (other != nullptr) other->skip(kSilence);
  Liveness after(kLivenessBound, 200ms);
  after.healed(world.timeline.now());
  come_to_rest(world, after, missing);
  cluster.end(statistics);
  if (namesake) namesake->end(statistics);
  const auto took = static_cast<std::uint64_t>(liveness.settled_after().count());
  statistics.settle_us += took;
  statistics.settle_max_us = std::max(statistics.settle_max_us, took);
}
}  // namespace

Outcome run_cluster(const RunOptions& options, Statistics& statistics, const Narrator::Line& line) {
  Random random(options.seed * 0x9e3779b97f4a7c15ULL + 54321);
  auto plan = plan_of(options, random);
  auto cluster = cluster_plan_of(plan, random);
  cluster.distant_clients = distant_clients_of(options);
  cluster.fixed_client_timeouts = options.fixed_client_timeouts;
  if (const Drill* drill = find_drill(options.drill)) drill->prepare(plan, cluster);
  ClusterWorld world(plan, cluster, random.fork(), line, statistics);
  std::optional<ClusterWorld> other;
  if (plan.mode == Mode::meet) {
    cluster.number = 1;
    other.emplace(plan, cluster, random.fork(), line, statistics);
  }
  auto out = played(options.seed, world, [&] { play(world, other ? &*other : nullptr, options, statistics); });
  for (const auto* played : {&world, other ? &*other : nullptr})
    if (played != nullptr) statistics.commits += played->checks.decided_slots();
  return out;
}

Outcome run_seed(const RunOptions& options, Statistics& statistics, Narrator::Line line) {
  if (!options.script.empty()) return run_group(options, statistics, std::move(line));
  if (!options.drill.empty()) return run_cluster(options_of_drill(options), statistics, line);
  return is_cluster(options.mode.value_or(mode_of(options.seed))) ? run_cluster(options, statistics, line)
                                                                  : run_group(options, statistics, std::move(line));
}

}  // namespace gavel::sim
