#include "tests/sim/cluster/closing_drill.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "common/wire/sale/messages.hpp"
#include "tests/sim/cluster/cluster_calls.hpp"

namespace gavel::sim {
namespace {

class ClosingDrill {
 public:
  explicit ClosingDrill(ClusterWorld& world) : world_(world), random_(world.random), calls_(world) {
    world.on_client_effect = [this](ClusterClient& client, const client::Effect& effect) {
      if (const auto* completed = std::get_if<client::Completed>(&effect)) calls_.on_completed(client, *completed);
    };
  }

  void run() {
    is_lot_ ? open_lot() : open_auction();
    const auto trouble = static_cast<Trouble>(random_.between(0, std::ssize(kTroubles) - 1));
    const TimePoint begins = end_ - any_time(kAllowed, 6s);
    const Duration length = any_time(200ms, random_.chance(0.5) ? 4s : 14s);
    // Each bidder begins at a time of their own, and the first at the last moment that the promise allows.
    for (auto left = random_.between(1, 3); left > 0; --left) {
      TimePoint at = end_ - kAllowed - (left == 1 ? 0s : any_time(0s, 4s));
      // A sleep takes no simulated time, but the bidders' clocks keep running.
      if (trouble == Trouble::sleep && at > begins) at = std::max(begins + 1us, at - length);
      world_.timeline.at(at, [this, left] { read_and_bid(world_.clients[static_cast<std::size_t>(left)]); });
      ++bidding_;
    }
    world_.run_until(begins);
    world_.narrator.say(std::string(kTroubles[static_cast<std::size_t>(trouble)]) + " for " +
                        std::to_string(length / 1ms) + " ms, " + std::to_string((end_ - begins) / 1ms) +
                        " ms before the end of the " + (is_lot_ ? "lot" : "auction"));
    const Duration longest_extension = inject(trouble, length);
    wait_until("a bid has no response", [this] { return bidding_ == 0; });
    world_.run_until(std::max(world_.timeline.now(), end_ + 100ms));
    // Further bids keep requests waiting, so a slow disk causes one outage after another.
    for (TimePoint sent = world_.timeline.now(); !is_too_late(command(group_, next_bid()));
         sent = world_.timeline.now()) {
      if (sent > end_ + longest_extension)
        throw Violation(Invariant::liveness,
                        "the lot is open " + std::to_string((sent - end_) / 1ms) + " ms after its end");
      world_.run_until(world_.timeline.now() + 300ms);
    }
  }

 private:
  enum class Trouble { none, failover, stall, slow_disks, pause, power_cut, partition, sleep };
  static constexpr std::array kTroubles = {"nothing fails",       "the leader is down", "disks stall",
                                           "all disks turn slow", "nodes are paused",   "all nodes are down",
                                           "the network splits",  "the machines sleep"};
  static constexpr Duration kLength = 12s;
  static constexpr Duration kGracePeriod = kLength / 4;
  /// The promised 2 s, and the usual time of a bid.
  static constexpr Duration kAllowed = 2s + 20ms;

  Duration any_time(Duration least, Duration most) { return random_.between(least, most); }

  template <class Condition>
  void wait_until(const char* failure, Condition holds) {
    for (const TimePoint limit = world_.timeline.now() + 60s; !holds(); world_.timeline.step())
      if (world_.timeline.now() > limit) throw Violation(Invariant::liveness, failure);
  }

  client::Outcome command(GroupId group, const Bytes& body) {
    std::optional<client::Outcome> result;
    calls_.command(world_.clients[0], group, body, [&](const client::Outcome& outcome) { result = outcome; });
    wait_until("a request has no response", [&] { return result.has_value(); });
    return *result;
  }
  void tell_directory(const directory::Command& request) { command(kDirectoryGroup, wire::encode_any(request)); }

  void open_auction() {
    tell_directory(directory::AddItem{"lamp", "A lamp", "sid", Money{1000, {}}, Money{100, {}}});
    end_ = world_.timeline.now() + kLength;
    tell_directory(directory::StartAuction{"lamp", kLength, {}, "sid", world_.plan.policy});
    group_ = world_.checks.directory.newest().auctions.begin()->second.group;
  }

  void open_lot() {
    sale::Terms terms;
    terms.sale = "winter";
    terms.steps = {{0, 100}};
    terms.window = {};
    terms.secret = Bytes(sale::kHashBytes, 's');
    tell_directory(directory::AddSale{wire::encode(terms)});
    group_ = world_.checks.directory.newest().sales.begin()->second.group;
    sale::LotTerms lot;
    lot.number = "1";
    lot.start_price.minor = 1000;
    command(group_, wire::encode_any(sale::Command{sale::Import{1, 0, {lot}, true, 0, {}}}));
    command(group_, wire::encode_any(sale::Command{sale::Enrol{"ann"}}));
    end_ = world_.timeline.now() + kLength;
    command(group_, wire::encode_any(sale::Command{sale::Schedule{{}, {}, {}, kLength}}));
  }

  Bytes next_bid() {
    const Money amount{amount_ += 100, {}};
    return is_lot_ ? wire::encode_any(sale::Command{sale::Bid{"1", "ann", amount}})
                   : wire::encode_any(auction::Command{auction::Bid{"ann", amount}});
  }

  bool is_too_late(const client::Outcome& outcome) const {
    if (outcome.kind != client::OutcomeKind::ok)
      throw Violation(Invariant::liveness, "a bid failed: " + outcome.message);
    return is_lot_ ? std::get<sale::BidReply>(reply_in<sale::Reply>(outcome)).verdict == sale::Verdict::closed
                   : std::get<auction::BidReply>(reply_in<auction::Reply>(outcome)).verdict == auction::Verdict::closed;
  }

  /// As `gavel bid` does, the client reads before it opens a session and bids.
  void read_and_bid(ClusterClient& client) {
    const auto judge = [this, early = end_ - world_.timeline.now()](const client::Outcome& outcome) {
      --bidding_;
      if (is_too_late(outcome))
        throw Violation(Invariant::one_time,
                        "a bidder who began " + std::to_string(early / 1ms) + " ms before the end was too late");
    };
    const Bytes query = is_lot_ ? wire::encode_any(sale::Question{sale::AskSale{}})
                                : wire::encode_any(auction::Question{auction::AskShow{}});
    calls_.query(client, group_, query, [this, &client, judge](const client::Outcome& /*read*/) {
      calls_.command(client, group_, next_bid(), judge);
    });
  }

  void take_down(ClusterNode& node, Duration length) {
    world_.crash(node);
    world_.timeline.after(length, [this, &node] { world_.start(node); });
  }

  /// The leader changes during the fault, or just after it and before it can declare the outage.
  void change_leader_within(Duration length) {
    world_.timeline.after(random_.chance(0.5) ? any_time(0s, length) : length + any_time(0s, 2ms), [this] {
      auto* leader = world_.leader_of(group_);
      if (leader == nullptr) return;
      if (random_.chance(0.7)) return take_down(*leader, any_time(10ms, 1s));
      world_.transfer(group_, leader->node->replica(group_)->config().voters.front());
    });
  }

  /// Returns the longest extension that the fault can justify.
  Duration inject(Trouble trouble, Duration length) {
    const auto running = world_.running();
    const double share = random_.chance(0.5) ? 1 : 0.6;
    switch (trouble) {
      case Trouble::none:
        return {};
      case Trouble::failover:
        if (auto* leader = world_.leader_of(group_); leader != nullptr && running.size() > 1) take_down(*leader, 1h);
        return {};
      case Trouble::slow_disks:
        world_.plan.sync_least = world_.plan.sync_most = any_time(1s, 2s);
        return 90s + 10s + 30s;  // The limit, and a last extension by a short outage and the longest grace period.
      case Trouble::sleep:
        world_.sleep(length);
        break;
      case Trouble::stall:
        for (const Index index : running)
          if (random_.chance(share)) world_.nodes[index].stalled_until = world_.timeline.now() + length;
        break;
      case Trouble::pause:
        for (const Index index : running)
          if (random_.chance(share)) world_.pause(world_.nodes[index], length);
        break;
      case Trouble::power_cut:
        for (const Index index : running) take_down(world_.nodes[index], length);
        break;
      case Trouble::partition:
        for (const Index index : running)
          if (random_.chance(share)) world_.network.isolate(index);
        world_.timeline.after(length, [this] { world_.network.clear_links(); });
        break;
    }
    if (random_.chance(0.5)) change_leader_within(length);
    return length + 3 * (5s + kGracePeriod);
  }

  ClusterWorld& world_;
  Random& random_;
  ClusterCalls calls_;
  const bool is_lot_ = random_.chance(0.5);
  GroupId group_;
  TimePoint end_;  ///< The announced end, by the simulator's clock.
  std::int64_t amount_ = 900;
  int bidding_ = 0;
};

}  // namespace

void drill_closing(ClusterWorld& world) { ClosingDrill(world).run(); }

}  // namespace gavel::sim
