// A house on whole nodes in virtual time, with one lot on sale, and connections that have keys and log-ins.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "common/wire/services/catalogue.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::access {

inline constexpr const char* kRightPassword = "correct horse battery";

/// Slows down the heartbeats of a test that waits for minutes, which would spend nearly all its time on them.
inline constexpr int kIdleSlowdown = 8;

struct Visitor {
  std::uint64_t node = 1;
  std::string routing_id;
  Bytes key;
  std::map<GroupId, SessionId> sessions = {};
};

class GuardedHouse {
 public:
  /// Of more than seven nodes the last has no replica of the customers.
  explicit GuardedHouse(std::uint64_t nodes = 1, bool keyed = true, std::uint32_t rate = 0, int slowdown = 1,
                        Level level = kLevel)
      : keyed_(keyed), rate_(rate), slowdown_(slowdown), level_(level) {
    shown_ = key_of('o');
    host::found(world, nodes, [this](host::NodeSetup& setup) { set_up(setup); });
    lot = host::start_auction(world, 1, 24h).group;
    ops = visit(1, 'o');
    for (auto [group, name] : {std::pair(&people, "shop/customers"), {&wares, "shop/products"}, {&lobby, "lobby"}})
      *group =
          reply<directory::StandingOpened>(tell(ops, kDirectoryGroup, directory::OpenStanding{name})).standing.group;
    world.run(1s);
  }

  void start(std::uint64_t node) {
    world.start(node, false, [this](host::NodeSetup& setup) { set_up(setup); });
  }

  /// With the key of that letter; 'o' is the operators', 'w' the web servers'. All have the same secret.
  Visitor visit(std::uint64_t node, char key, const shop::Caller& log_in = {}) {
    Visitor visitor{node, "visitor " + std::to_string(++count_), key_of(key)};
    send(visitor, wire::Hello{{count_}, "anybody"});
    send(visitor, wire::Credential{Bytes(wire::kLeastSecret, 's'), log_in.account, log_in.session.bytes});
    return visitor;
  }
  void send(const Visitor& visitor, const wire::FromClient& message) {
    shown_ = visitor.key;
    world.client_sends_bytes(visitor.node, visitor.routing_id, wire::seal({"gavel", {}, {99}, {kLevel}}, message));
  }
  template <class Message>
  wire::Answer tell(Visitor& visitor, GroupId group, const Message& message) {
    shown_ = visitor.key;
    auto& session = visitor.sessions[group];
    if (!session) session = world.open_session(visitor.node, visitor.routing_id, group);
    return world.call(visitor.node, visitor.routing_id,
                      host::command(group, session, ++count_, wire::encode_any(std::variant<Message>(message))));
  }
  template <class Message>
  static Message reply(const wire::Answer& answer) {
    INFO(answer.message << answer.body);
    const auto said = wire::decode_any<std::variant<Message>>(answer.body);
    REQUIRE(said);
    return std::get<Message>(*said);
  }

  void require_accounts() {
    reply<directory::HouseRulesNow>(tell(ops, kDirectoryGroup, directory::SetHouseRules{true}));
    world.run(100ms);
  }
  shop::Caller log_in(const std::string& name, const std::string& password = kRightPassword,
                      const std::string& next = {}) {
    shop::Caller caller{name, {std::to_string(++count_)}};
    caller.session.bytes.resize(shop::kSessionKeyBytes, '.');
    reply<customers::SessionNow>(tell(ops, people, desk::Enter{name, {password}, caller.session, {next}}));
    return caller;
  }
  /// A new account, logged in.
  shop::Caller account(const std::string& name, shop::AccountRole role = shop::AccountRole::usual) {
    reply<customers::Done>(tell(ops, people, desk::AddAccount{name, {kRightPassword}, role}));
    return log_in(name);
  }
  /// Higher than all before.
  wire::Answer bid(Visitor& visitor, const std::string& as = "somebody") {
    return tell(visitor, lot, auction::Bid{as, {price += 100, {}}});
  }

  host::SmallWorld world;
  GroupId lot, people, wares, lobby;  ///< the lot's seller is "sid"
  Visitor ops;
  bool local = true;  ///< visitors are on the node's machine
  std::int64_t price = 1000;

 private:
  Bytes key_of(char letter) const { return keyed_ ? Bytes(32, letter) : Bytes(); }
  void set_up(host::NodeSetup& setup) {
    setup.client_is_local = [this] { return local; };
    setup.options.heartbeat *= slowdown_;
    setup.options.suspicion *= slowdown_;
    setup.client_rate = rate_;
    setup.level = level_;
    setup.key_required = keyed_;
    if (!keyed_) return;
    setup.client_key = [this] { return shown_; };
    setup.operators = {key_of('o')};
    setup.web_servers = {key_of('w')};
  }

  bool keyed_;
  std::uint32_t rate_;
  int slowdown_;
  Level level_;
  Bytes shown_;
  std::uint64_t count_ = 0;
};

}  // namespace gavel::access
