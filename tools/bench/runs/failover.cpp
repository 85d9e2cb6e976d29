#include "tools/bench/runs/failover.hpp"

#include <cmath>
#include <map>
#include <set>

#include "common/bus/clock.hpp"
#include "tools/bench/cluster/status.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/figures/median.hpp"
#include "tools/bench/runs/domains.hpp"

namespace gavel::bench {
namespace {

constexpr std::size_t kBidders = 16;
constexpr std::size_t kShare = 64;
constexpr Duration kToCatchUp = 20s;
constexpr Duration kLongestFailover = 20s;
/// Low enough that the bidders' windows are not full when the leader dies.
constexpr double kRateWithSlowDisks = 100;
/// The bidders take turns, so all their sessions are open after a few responses each.
constexpr unsigned kResponsesBeforeSlowing = 4 * kBidders;

/// How long a run with slow disks may take before it counts as failed.
Duration slow_run_limit(Duration sync_delay) { return 30s + 30 * sync_delay; }

/// What a bidder was told, to be found again.
struct Acknowledged {
  std::uint64_t ordinal;
  SessionId session;
  RequestNumber request;
};

class Failovers {
 public:
  Failovers(Target& target, BidsRun& bids, const FailoverOptions& options, std::uint64_t seed = 1)
      : target_(target), bids_(bids), options_(options), random_(seed) {
    bids_.on_answer = [this](const Load::Answered& answered) { on_answer(answered); };
    bids_.on_beat = [this](TimePoint now) {
      if (!slow_.empty() && kill_at_ == kNever && signalled_ == kNever && responses_ >= kResponsesBeforeSlowing)
        slow_down();
      if (now >= kill_at_) kill();
    };
  }
  ~Failovers() {
    bids_.on_answer = nullptr;
    bids_.on_beat = nullptr;
  }
  Failovers(const Failovers&) = delete;
  Failovers& operator=(const Failovers&) = delete;

  FailoverRun run(double rate) {
    present_ = {};
    choose_victims();
    LoadOptions load;
    load.rate = rate;
    load.share = kShare;
    load.warm_up = options_.domains == 0 ? 300ms : 2s;  // Opening a session takes several round trips.
    load.length = kLongestFailover;
    const TimePoint earliest_end = bus::steady_now() + load.warm_up + (options_.domains == 0 ? 1500ms : 4s);
    load.is_done = [this, earliest_end] { return first_ != kNever && bus::steady_now() >= earliest_end; };
    signalled_ = dead_ = first_ = kNever;
    last_ = kLongAgo;
    // At random, so that kills do not fall in step with the beats.
    kill_at_ = bus::steady_now() + load.warm_up + 300ms + random_.between(Duration(0), Duration(100'000));
    measure_gap(load);
    bring_back();
    return present_;
  }

  /// Call this only once. If only one survivor is slow, `turn` selects it.
  FailoverRun run_with_slow_disks(double rate, std::size_t turn) {
    choose_victims();
    for (const auto& node : cli::need(target_.cluster().nodes_now()))
      if (node.name != present_.killed) slow_.push_back(node);
    if (options_.slow_survivors == 1) slow_ = {slow_.at(turn % 2)};
    for (const auto& node : slow_) present_.slow += (present_.slow.empty() ? "" : " ") + node.name;
    LoadOptions load;
    load.rate = rate;
    load.share = kShare;
    load.warm_up = {};
    load.length =
        slow_run_limit(options_.sync_delay) + std::chrono::seconds(std::llround(kResponsesBeforeSlowing / rate));
    load.is_done = [this] { return first_ != kNever; };
    measure_gap(load);
    delay_syncs({});
    return present_;
  }

  void check(FailoverFigures& figures) {
    std::map<std::tuple<GroupId, SessionId, RequestNumber>, std::uint64_t> ordinals;
    const auto record = [&](GroupId group, const auto& bids) {
      for (const auto& bid : bids)
        if (!ordinals.try_emplace({group, bid.session, bid.request}, bid.ordinal).second) ++figures.doubled;
    };
    std::vector<GroupId> groups;
    for (const auto& auction : bids_.auctions())
      record(groups.emplace_back(auction.group), cli::need(target_.cluster().history(auction)).value);
    for (const auto& listed : bids_.sales()) {
      cli::RemoteSale remote(target_.cluster(), listed);
      groups.push_back(listed.group);
      for (const auto& lot : cli::need(remote.lots()))
        record(listed.group, cli::need(remote.bids(lot.terms.number, true)).bids);
    }
    figures.acknowledged += acknowledged_.size();
    for (const Acknowledged& told : acknowledged_)
      if (std::ranges::none_of(groups, [&](GroupId group) {
            return ordinals[{group, told.session, told.request}] == told.ordinal;
          }))
        ++figures.lost;
  }

 private:
  void measure_gap(const LoadOptions& load) {
    static_cast<void>(bids_.measure(load, kBidders));
    if (first_ == kNever)
      cli::fail_with(cli::Exit::no_quorum, "no bid was acknowledged after " + present_.killed + " died");
    present_.gap = first_ - signalled_;
  }

  void delay_syncs(Duration delay) {
    wire::SetFaults faults;
    faults.sync_delay = delay;
    for (const auto& node : slow_) target_.inject(target_.client_endpoint(node), faults);
  }

  /// Slows the survivors' disks, and schedules the kill for a random moment of a later sync.
  void slow_down() {
    delay_syncs(options_.sync_delay);
    kill_at_ =
        bus::steady_now() + 300ms + 2 * options_.sync_delay + random_.between(Duration(0), options_.sync_delay + 100ms);
  }

  /// Chooses the leader, or all nodes of its failure domain.
  void choose_victims() {
    const OwnCluster& own = *target_.own();
    leader_ = bids_.leader();
    present_.killed = leader_.name;
    const auto leader = own.find(present_.killed);
    if (!leader) cli::fail_with(cli::Exit::internal, present_.killed + " is not a node of this cluster");
    victims_ = {*leader};
    if (options_.domains == 0) return;
    present_.killed = own.domain_of(*leader);
    for (std::size_t node = 0; node < own.size(); ++node)
      if (node != *leader && own.domain_of(node) == present_.killed) victims_.push_back(node);
  }

  void kill() {
    kill_at_ = kNever;
    if (!slow_.empty() && !target_.leads(leader_, bids_.group()))
      cli::fail_with(
          cli::Exit::no_quorum,
          leader_.name + " lost the leadership before it was killed; run again with --keep, and read its log");
    signalled_ = bus::steady_now();
    for (const std::size_t node : victims_)
      options_.domains == 0 ? target_.own()->kill(node) : target_.own()->freeze(node);
    dead_ = bus::steady_now();
  }

  void on_answer(const Load::Answered& answered) {
    if (answered.judged == Judged::failed) return;
    ++responses_;
    if (signalled_ != kNever && last_ != kLongAgo)
      present_.silence = std::max(present_.silence, answered.answered - last_);
    last_ = answered.answered;
    if (signalled_ != kNever) present_.slowest = std::max(present_.slowest, answered.answered - answered.intended);
    if (dead_ != kNever && answered.begun >= dead_) first_ = std::min(first_, answered.answered);
    remember(answered);
  }

  void remember(const Load::Answered& answered) {
    if (answered.judged != Judged::accepted) return;
    const auto& outcome = answered.outcome;
    const auto ordinal = bids_.sales().empty()
                             ? cli::need(cli::expect<auction::BidReply, auction::Reply>(outcome)).ordinal
                             : cli::need(cli::expect<sale::BidReply, sale::Reply>(outcome)).ordinal;
    acknowledged_.push_back({ordinal, outcome.session, outcome.number});
  }

  /// Restarts the victims, and waits until they have what the others have.
  void bring_back() {
    if (options_.domains != 0)
      for (const std::size_t node : victims_) target_.own()->kill(node);
    last_slot_ = cli::need(target_.cluster().mark({bids_.group(), {}, {}}));
    for (const std::size_t node : victims_) target_.own()->restart(node);
    for (const std::size_t node : victims_) wait_until_caught_up(node);
    if (options_.domains != 0) delay_between_domains(target_, options_.delay);
  }

  void wait_until_caught_up(std::size_t node) {
    cli::Connection connection(target_.settings(), target_.own()->endpoint(node));
    wait_or_fail(present_.killed + " has caught up", kToCatchUp, [&] { return caught_up(connection); });
  }

  bool caught_up(cli::Connection& connection) const {
    const auto report = status_of(connection);
    if (!report) return false;
    if (const auto* group = group_in(report, bids_.group())) return group->leader && group->applied >= last_slot_;
    // A node that shares the leader's domain need not have a replica.
    const auto& members = bids_.sales().empty() ? bids_.auctions().front().members : bids_.sales().back().members;
    return options_.domains != 0 && !std::ranges::binary_search(members, report->node);
  }

  Target& target_;
  BidsRun& bids_;
  const FailoverOptions options_;
  Random random_;
  std::vector<std::size_t> victims_;
  directory::NodeRecord leader_;
  std::vector<directory::NodeRecord> slow_;
  std::size_t responses_ = 0;
  FailoverRun present_;
  std::vector<Acknowledged> acknowledged_;
  TimePoint kill_at_ = kNever, signalled_ = kNever, dead_ = kNever, first_ = kNever, last_ = kLongAgo;
  Slot last_slot_;
};

double highest_rate(BidsRun& bids) {
  return bids.measure({.in_flight = 512, .share = kShare, .length = 2s}, 8).load.per_second();
}

std::vector<double> milliseconds(const std::vector<FailoverRun>& runs) {
  std::vector<double> all;
  for (const FailoverRun& run : runs) all.push_back(static_cast<double>(run.gap.count()) / 1e3);
  return all;
}

std::string failover_progress(const std::vector<FailoverRun>& runs, std::size_t total) {
  return "failover " + std::to_string(runs.size()) + " of " + std::to_string(total) + ": " + runs.back().killed + ", " +
         std::to_string(runs.back().gap.count() / 1000) + " ms";
}

}  // namespace

double FailoverFigures::median_ms() const { return runs.empty() ? 0 : median(milliseconds(runs)); }
double FailoverFigures::worst_ms() const {
  const auto all = milliseconds(runs);
  return all.empty() ? 0 : *std::max_element(all.begin(), all.end());
}

void prepare_for_failover(OwnClusterOptions& options) {
  options.extra.insert(options.extra.end(), {"--hold-down", "3600000", "--replace-after", "3600"});
}

FailoverFigures measure_failover(Target& target, const FailoverOptions& options,
                                 const std::function<void(const std::string&)>& say) {
  GAVEL_CHECK(target.own() != nullptr, "only the nodes of a temporary cluster are killed");
  BidsRun bids(target, {.clients = kBidders, .lots = options.lots});
  if (options.domains != 0) delay_between_domains(target, options.delay);
  FailoverFigures figures;
  figures.rate = options.rate > 0 ? options.rate : highest_rate(bids) / 2;
  Failovers failovers(target, bids, options);
  for (std::size_t i = 0; i < options.runs; ++i) {
    figures.runs.push_back(failovers.run(figures.rate));
    if (say) say(failover_progress(figures.runs, options.runs));
  }
  failovers.check(figures);
  return figures;
}

FailoverFigures measure_slow_failover(TargetOptions cluster, const FailoverOptions& options,
                                      const std::function<void(const std::string&)>& say) {
  cluster.own.nodes = 3;
  cluster.own.extra.emplace_back("--allow-faults");
  cluster.settings.timeout = std::max(cluster.settings.timeout, slow_run_limit(options.sync_delay));
  FailoverFigures figures;
  figures.rate = options.rate > 0 ? options.rate : kRateWithSlowDisks;
  for (std::size_t i = 0; i < options.runs; ++i) {
    Target target(cluster);
    BidsRun bids(target, {.clients = kBidders, .lots = options.lots});
    Failovers failovers(target, bids, options, i + 1);
    figures.runs.push_back(failovers.run_with_slow_disks(figures.rate, i));
    failovers.check(figures);
    if (say) say(failover_progress(figures.runs, options.runs));
  }
  return figures;
}

}  // namespace gavel::bench
