// A cluster with a marketplace, and people who deal with it.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::gateway {

using host::SmallWorld;

inline constexpr const char* kPassword = "correct horse battery";

inline shop::SessionKey id_of(char letter) { return {Bytes(shop::kSessionKeyBytes, letter)}; }
/// Commands and questions are told from each other by their variants.
inline Bytes said(const customers::Command& command) { return wire::encode_any(command); }
inline Bytes said(const products::Command& command) { return wire::encode_any(command); }
inline Bytes asked(const customers::Question& question) { return wire::encode_any(question); }
inline Bytes asked(const products::Question& question) { return wire::encode_any(question); }

/// A cluster with both groups open, and people who call through any of its nodes.
struct Market {
  explicit Market(std::uint64_t nodes = 1, const std::function<void(host::NodeSetup&)>& change = {}) {
    host::found(world, nodes, [this, &change](host::NodeSetup& setup) {
      setup.client_address = [this] { return address; };
      setup.allow_faults = true;
      if (change) change(setup);
    });
    world.client_sends(1, "opener", wire::Hello{{5}, "opener"});
    const auto session = world.open_session(1, "opener", kDirectoryGroup);
    for (auto* group : {&wares, &people}) {
      const directory::Command open = directory::OpenStanding{group == &wares ? "shop/products" : "shop/customers"};
      const auto answer =
          world.call(1, "opener", host::command(kDirectoryGroup, session, ++number, wire::encode_any(open)));
      *group =
          std::get<directory::StandingOpened>(wire::decode_any<directory::Reply>(answer.body).value()).standing.group;
    }
    REQUIRE(world.run_until([&] {
      for (std::uint64_t uid = 1; uid <= nodes; ++uid)
        for (const GroupId group : {wares, people})
          if (!world.node(uid).replica(group) || world.node(uid).replica(group)->blank()) return false;
      return true;
    }));
  }

  void greet(std::uint64_t uid, const std::string& who) {
    world.client_sends(uid, who, wire::Hello{{100 + clients++}, who});
    for (const GroupId group : {wares, people}) sessions[{who, group}] = world.open_session(uid, who, group);
  }
  wire::Call order(const std::string& who, GroupId group, Bytes body) {
    return host::command(group, sessions.at({who, group}), ++number, std::move(body));
  }
  customers::Reply tell_customers(std::uint64_t uid, const std::string& who, Bytes body) {
    return wire::decode_any<customers::Reply>(world.call(uid, who, order(who, people, std::move(body))).body).value();
  }
  products::Reply tell_products(std::uint64_t uid, const std::string& who, Bytes body) {
    return wire::decode_any<products::Reply>(world.call(uid, who, order(who, wares, std::move(body))).body).value();
  }
  template <class Answer>
  Answer ask(std::uint64_t uid, const std::string& who, GroupId group, Bytes body,
             wire::CallKind kind = wire::CallKind::query) {
    return wire::decode_any<Answer>(world.call(uid, who, host::asking(group, kind, std::move(body))).body).value();
  }
  customers::Reply enrol(std::uint64_t uid, const std::string& who, const std::string& password = kPassword) {
    return tell_customers(uid, who, wire::encode_any(desk::Request(desk::Enrol{who, {password}})));
  }
  customers::Reply enter(std::uint64_t uid, const std::string& who, char session,
                         const std::string& password = kPassword) {
    return tell_customers(uid, who, wire::encode_any(desk::Request(desk::Enter{who, {password}, id_of(session)})));
  }

  SmallWorld world;
  GroupId wares;
  GroupId people;
  std::string address = "10.0.0.1";
  std::map<std::pair<std::string, GroupId>, SessionId> sessions;
  std::uint64_t number = 0;
  std::uint64_t clients = 0;
};

template <class Refused, class Variant>
shop::Refusal refusal_in(const Variant& reply) {
  const auto* refused = std::get_if<Refused>(&reply);
  REQUIRE(refused);
  return refused->refusal;
}

inline products::RegisterItem lamp(const std::string& seller, char session) {
  products::RegisterItem item;
  item.by = {seller, id_of(session)};
  item.name = "A lamp";
  item.category = "light";
  item.price = {1000, {}};
  return item;
}

}  // namespace gavel::gateway
