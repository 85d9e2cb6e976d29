#include "tests/sim/cluster/lockout_drill.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/sale/messages.hpp"
#include "common/wire/shop/desk.hpp"
#include "tests/sim/cluster/cluster_calls.hpp"

namespace gavel::sim {
namespace {

class LockoutDrill {
 public:
  explicit LockoutDrill(ClusterWorld& world) : world_(world), random_(world.random) {
    world.on_client_effect = [this](ClusterClient& client, const client::Effect& effect) {
      if (const auto* completed = std::get_if<client::Completed>(&effect))
        outcomes_.emplace(std::pair(client.index, completed->call), completed->outcome);
    };
  }

  void run() {
    for (std::size_t server = 0; server < kServers; ++server) set_server(server, true);
    open_lot();
    random_.chance(0.5) ? lose_web_servers() : restore();
  }

 private:
  static constexpr std::size_t kServers = 2;
  static constexpr Duration kLength = 12s;
  static constexpr Duration kTimeout = 60s;
  /// The promised 2 s, the clocks' skew and a node's tick.
  static constexpr Duration kLongestLockout = 2s + 300ms;

  using Start = std::function<client::CallId(client::Client& core, TimePoint now)>;
  struct Lockout {
    TimePoint from;
    TimePoint until = kNever;
  };

  TimePoint now() const { return world_.timeline.now(); }
  Duration any_time(Duration least, Duration most) { return random_.between(least, most); }
  ClusterClient& staff() { return world_.clients[0]; }
  ClusterClient& server(std::size_t index) { return world_.clients[1 + index]; }

  template <class Condition>
  void wait_until(const char* failure, Condition holds) {
    for (const TimePoint limit = now() + kTimeout; !holds(); world_.run_until(now() + 10ms))
      if (now() > limit) throw Violation(Invariant::liveness, failure);
  }

  client::Outcome call(ClusterClient& client, const Start& start) {
    std::pair<std::size_t, client::CallId> key;
    world_.use(client, [&](client::Client& core) { key = {client.index, start(core, now())}; });
    wait_until("a request has no response", [&] { return outcomes_.contains(key); });
    client::Outcome outcome = std::move(outcomes_.extract(key).mapped());
    if (outcome.kind != client::OutcomeKind::ok)
      throw Violation(Invariant::liveness, "a request failed: " + outcome.message);
    return outcome;
  }
  client::Outcome command(GroupId group, const Bytes& body) {
    return call(staff(), [&](client::Client& core, TimePoint at) { return core.command(at, group, body, kTimeout); });
  }
  client::Outcome command(const sale::Command& request) { return command(group_, wire::encode_any(request)); }

  sale::LotView lot() {
    const Bytes query = wire::encode_any(sale::Question{sale::AskLots{}});
    const auto outcome =
        call(staff(), [&](client::Client& core, TimePoint at) { return core.query(at, group_, query, kTimeout); });
    return std::get<sale::Lots>(reply_in<sale::Answer>(outcome)).lots.at(0).view;
  }
  sale::Verdict bid(sale::Amount amount) {
    return std::get<sale::BidReply>(reply_in<sale::Reply>(command(sale::Bid{"1", "bob", Money{amount, {}}}))).verdict;
  }

  /// A stopped server is a client that does nothing. Its node gets no sign of the stop.
  void set_server(std::size_t index, bool runs) {
    world_.narrator.say(std::format("web server {} {}", index + 1, runs ? "starts" : "stops"));
    client::Options options;
    options.cluster = "sim";
    options.id = ClientId{++client_ids_};
    for (const Index node : world_.running()) options.gateways.push_back(world_.nodes[node].endpoints().client);
    options.for_visitors = runs;
    ClusterClient& client = server(index);
    client.gateway.reset();
    ++client.connection;
    client.core = std::make_unique<client::Client>(options, random_.fork());
    world_.use(client, [this](client::Client& core) { core.tick(now()); });
    const bool was_locked_out = !lockouts_.empty() && lockouts_.back().until == kNever;
    runs_.at(index) = runs;
    if (runs && was_locked_out) lockouts_.back().until = now();
    if (!was_locked_out && !std::ranges::contains(runs_, true)) lockouts_.push_back({now()});
  }

  void open_lot() {
    sale::Terms terms;
    terms.sale = "winter";
    terms.steps = {{0, 100}};
    terms.window = {};
    terms.secret = Bytes(sale::kHashBytes, 's');
    command(kDirectoryGroup, wire::encode_any(directory::Command{directory::AddSale{wire::encode(terms)}}));
    group_ = listed_sale();
    sale::LotTerms added;
    added.number = "1";
    added.start_price.minor = 1000;
    command(sale::Import{1, 0, {added}, true, 0, {}});
    command(sale::Enrol{"bob"});
    if (uses_web_) register_through_web();
    command(sale::Schedule{{}, {}, {}, kLength});
    end_ = now() + kLength;
    announced_ = lot().end;
    bid(1000);
  }
  GroupId listed_sale() const { return world_.checks.directory.newest().sales.begin()->second.group; }

  void register_through_web() {
    const auto open = [this](const char* name) {
      command(kDirectoryGroup, wire::encode_any(directory::Command{directory::OpenStanding{name}}));
      return world_.checks.directory.newest().standing.at(name).group;
    };
    const GroupId accounts = open("shop/customers");
    const shop::SessionKey login{Bytes(shop::kSessionKeyBytes, 'l')};
    command(accounts, wire::encode_any(desk::Request(desk::Enrol{"ann", {"correct horse"}})));
    command(accounts, wire::encode_any(desk::Request(desk::Enter{"ann", {"correct horse"}, login})));
    wire::VisitorCall visit{{{Bytes(wire::kLeastSecret, 'v'), "ann", login.bytes}, "192.0.2.1"},
                            {0, group_, wire::CallKind::open, {}, {}, {}}};
    const Start send = [&](client::Client& core, TimePoint at) { return core.call_for(at, visit, kTimeout); };
    const SessionId session = call(server(0), send).session;
    visit.call = {0,       group_,           wire::CallKind::command,
                  session, RequestNumber{1}, wire::encode_any(sale::Command{sale::Enrol{"ann"}})};
    const auto done = std::get<sale::Done>(reply_in<sale::Reply>(call(server(0), send)));
    if (done.verdict != sale::Verdict::accepted)
      throw Violation(Invariant::contract, "the bidder cannot register: " + done.message);
  }

  /// Returns when the lot closed, by the simulator's clock.
  TimePoint wait_for_close() {
    wait_until("the lot does not close", [this] {
      world_.run_until(now() + 200ms);
      return lot().state == sale::State::sold;
    });
    return end_ + (lot().end - announced_);
  }

  void lose_web_servers() {
    TimePoint last = now();
    for (std::size_t index = 0; index < kServers; ++index) {
      TimePoint at = end_ - any_time(0s, 8s);
      for (auto stops = random_.between(1, 3); stops > 0; --stops) {
        world_.timeline.at(at, [this, index] { set_server(index, false); });
        at += any_time(100ms, 12s);
        world_.timeline.at(at, [this, index] { set_server(index, true); });
        last = std::max(last, at);
        at += any_time(100ms, 4s);
      }
    }
    const bool loses_leader = world_.running().size() > 1 && random_.chance(0.4);
    if (loses_leader)
      world_.timeline.at(end_ + any_time(-4s, 4s), [this] {
        if (auto* leader = world_.leader_of(group_)) world_.crash(*leader);
      });
    world_.run_until(last);
    const TimePoint closed = wait_for_close();
    bool may_wait = loses_leader;
    for (const auto& [from, until] : lockouts_) {
      if (!uses_web_) break;
      may_wait = may_wait || until - from > 1s;
      if (from + kLongestLockout < closed && closed < until)
        throw Violation(Invariant::one_time,
                        std::format("the lot closed {} ms after the last web server stopped", (closed - from) / 1ms));
    }
    if (closed > end_ && !may_wait)
      throw Violation(Invariant::liveness, "the lot was extended although its bidders had a way in");
  }

  /// The backup lacks a higher bid. The restore comes before or after the lot's end.
  void restore() {
    world_.run_until(end_ - any_time(300ms, 8s));
    bid(2000);
    ClusterNode* leader = world_.leader_of(group_);
    const SharedBytes backup = share(wire::encode(leader->node->replica(group_)->snapshot()));
    bid(90000);
    world_.run_until(std::max(now(), end_ + any_time(-4s, 3s)));
    world_.checks.kept.replaced = group_;
    const wire::RestorePiece piece{0, group_, true, backup->size(), 0, digest_of(*backup), backup};
    const auto outcome =
        call(staff(), [&](client::Client& core, TimePoint at) { return core.restore(at, piece, kTimeout); });
    if (const auto operated = wire::decode<wire::Operated>(outcome.body).value(); !operated.done)
      throw Violation(Invariant::contract, "the restore failed: " + operated.message);
    wait_until("the restore does not finish", [this] { return listed_sale() != group_; });
    group_ = listed_sale();
    world_.run_until(now() + any_time(1s, 15s));
    if (lot().state == sale::State::sold)
      throw Violation(Invariant::durability, "the restored lot was sold before staff released it");
    command(sale::Intervene{{}, sale::Action::resume, {}, "checked"});
    world_.run_until(now() + 2s);
    if (bid(90000) != sale::Verdict::accepted)
      throw Violation(Invariant::one_time, "the lost bid cannot be repeated 2 s after the release");
    wait_for_close();
  }

  ClusterWorld& world_;
  Random& random_;
  const bool uses_web_ = random_.chance(0.8);
  std::map<std::pair<std::size_t, client::CallId>, client::Outcome> outcomes_;
  std::array<bool, kServers> runs_{};
  std::vector<Lockout> lockouts_;  ///< The times at which no web server ran.
  std::uint64_t client_ids_ = 2000;
  GroupId group_;
  WallTime announced_;  ///< The lot's end.
  TimePoint end_;       ///< The same by the simulator's clock.
};

}  // namespace

void drill_lockout(ClusterWorld& world) { LockoutDrill(world).run(); }

}  // namespace gavel::sim
