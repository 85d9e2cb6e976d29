// A node that cannot serve a request names the true cause, and never blames the user for a failure of its own.
#include <sqlite3.h>

#include "common/database/state_database.hpp"
#include "common/wire/unavailable.hpp"
#include "node/core/metrics.hpp"
#include "tests/unit/node/host/host_market.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::gateway {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

/// Sends the request once, and returns the response if one comes.
std::optional<wire::Answer> try_once(SmallWorld& world, std::uint64_t uid, const std::string& client, wire::Call call) {
  call.id = 4711;
  world.client_sends(uid, client, call);
  return world.next<wire::Answer>(client, 500ms);
}

/// The message with which the node declines a request of a client that has this feature level.
std::string cause_at(SmallWorld& world, std::uint64_t uid, GroupId group, wire::CallKind kind = wire::CallKind::query,
                     Level level = kLevel) {
  const std::string client = "asker at level " + std::to_string(level);
  const wire::FromClient hello = wire::Hello{{70 + level}, "asker"};
  world.client_sends_bytes(uid, client, wire::seal(wire::Envelope{"gavel", {}, {99}, {level}}, hello));
  const bool shop = world.node(uid).name_of(group) == "shop/products";
  const auto answer =
      try_once(world, uid, client, host::asking(group, kind, shop ? asked(products::AskCategories{}) : Bytes()));
  if (!answer) return "no response";
  if (answer->status != wire::AnswerStatus::busy) return "served";
  CHECK(wire::is_unavailable(*answer));
  return answer->message;
}

directory::Sale add_winter_sale(SmallWorld& world, bool draft = false) {
  world.run(2s);
  world.client_sends(1, "office", wire::Hello{{6}, "office"});
  const auto session = world.open_session(1, "office", kDirectoryGroup);
  const directory::Command add = directory::AddSale{wire::encode(sale::winter_sale()), 0, draft};
  world.call(1, "office", host::command(kDirectoryGroup, session, 1, wire::encode_any(add)));
  world.run(2s);
  return world.node(1).directory()->state().sales.at("winter");
}

/// A node that hosts no replica of a group with these members.
std::uint64_t outsider_to(const std::vector<Uid>& members) {
  std::uint64_t uid = 1;
  while (std::ranges::find(members, Uid{uid}) != members.end()) ++uid;
  return uid;
}

std::string either_of(Uid one, Uid other) {
  return "n" + std::to_string(one.value) + " or n" + std::to_string(other.value);
}

/// From now on every statement fails, as on a disk that returns errors.
void break_database(SmallWorld& world, std::uint64_t uid, GroupId group) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): a node offers no way to break its own database.
  auto& machine = const_cast<order::StateMachine&>(world.node(uid).replica(group)->machine());
  auto& file = dynamic_cast<database::StateDatabase&>(*machine.file());
  file.settle();
  sqlite3_progress_handler(
      file.connection()->getHandle(), 1, [](void* /*unused*/) { return 1; }, nullptr);
}

wire::Call login_of(Market& market, const std::string& who, const std::string& next = {}) {
  desk::Enter enter{who, {kPassword}, id_of('s')};
  enter.next.bytes = next;
  return market.order(who, market.people, wire::encode_any(desk::Request(enter)));
}

}  // namespace

TEST_CASE("the metrics name a sale only once it is published") {
  const bool draft = GENERATE(false, true);
  SmallWorld world;
  host::found_three(world);
  const std::string name =
      draft ? "group " + std::to_string(add_winter_sale(world, true).group.value) : add_winter_sale(world).id;
  const std::string metrics = host::metrics(world.node(1), world.now(), {});
  CHECK_THAT(metrics, Contains("gavel_group_is_leader{group=\"" + name + "\""));
  CHECK(metrics.contains("winter") != draft);
}

TEST_CASE("cause: a sale without a quorum names the nodes to start, at any gateway, until one of them is back") {
  SmallWorld world;
  host::found(world, 5, [](host::NodeSetup& setup) { setup.replace_after = 600s; });
  const auto sale = add_winter_sale(world);
  REQUIRE(sale.members.size() == 4);
  world.kill(sale.members[2].value);
  world.run(4s);
  CHECK(cause_at(world, sale.members[0].value, sale.group) == "served");
  world.kill(sale.members[3].value);
  world.run(4s);
  const std::string cause =
      "sale winter has no quorum: 2 of 4 replicas are up; start " + either_of(sale.members[2], sale.members[3]);
  for (const auto uid : {sale.members[0].value, outsider_to(sale.members)})
    for (const auto kind : {wire::CallKind::query, wire::CallKind::open})
      CHECK_THAT(cause_at(world, uid, sale.group, kind), StartsWith(cause));
  world.start(sale.members[3].value);
  world.run(5s);
  CHECK(cause_at(world, sale.members[0].value, sale.group) == "served");
}

TEST_CASE("cause: a node that is to replace a replica of a sale without a quorum does not say that it is joining") {
  SmallWorld world;
  host::found(world, 7, [](host::NodeSetup& setup) { setup.replace_after = 2s; });
  const auto sale = add_winter_sale(world);
  world.kill(sale.members[2].value);
  world.kill(sale.members[3].value);
  world.run(15s);
  const auto members = world.node(sale.members[0].value).directory()->state().sales.at("winter").members;
  REQUIRE(members != sale.members);
  for (const Uid uid : members) {
    if (uid == sale.members[0] || uid == sale.members[1]) continue;
    for (const Level level : {Level{3}, kLevel})
      CHECK_THAT(cause_at(world, uid.value, sale.group, wire::CallKind::query, level),
                 StartsWith("sale winter has no quorum: 2 of 4 replicas are up; start " +
                            either_of(sale.members[2], sale.members[3])));
  }
}

TEST_CASE("cause: an auction without a quorum is named, also where its state never arrived") {
  SmallWorld world;
  host::found(world, 7, [](host::NodeSetup& setup) { setup.replace_after = 600s; });
  const auto auction = host::start_auction(world, 1, 600s);
  world.run(2s);
  for (const std::size_t i : {1U, 2U, 3U}) world.kill(auction.members[i].value);
  world.run(4s);
  const auto cause = StartsWith("auction lot-7 has no quorum: 1 of 4 replicas is up; start any 2 of n");
  CHECK_THAT(cause_at(world, auction.members[0].value, auction.group), cause);
  CHECK_THAT(cause_at(world, outsider_to(auction.members), auction.group, wire::CallKind::local), cause);
}

TEST_CASE("cause: a node that is cut off tells a waiting bid once, unless its client is older, and keeps the bid") {
  const Level level = GENERATE(Level{3}, Level{4}, kLevel);
  SmallWorld world;
  host::found_three(world);
  const GroupId group = host::start_auction(world, 1, 600s).group;
  world.run(2s);
  const wire::FromClient hello = wire::Hello{{70}, "ann"};
  world.client_sends_bytes(1, "ann", wire::seal(wire::Envelope{"gavel", {}, {99}, {level}}, hello));
  const wire::Call bid = host::command(group, world.open_session(1, "ann", group), 1, host::bid_of(5000));
  const auto statuses = [&] {
    std::vector<wire::AnswerStatus> all;
    while (const auto answer = world.next<wire::Answer>("ann", 4s)) all.push_back(answer->status);
    return all;
  };
  using Statuses = std::vector<wire::AnswerStatus>;
  const bool is_told = level >= 4;

  world.at(1).cut_off = true;
  world.client_sends(1, "ann", bid);
  CHECK(statuses() == (is_told ? Statuses{wire::AnswerStatus::lost} : Statuses{}));
  CHECK(wire::is_unavailable(try_once(world, 1, "ann", bid).value()));

  world.at(1).cut_off = false;
  CHECK(statuses() == (is_told ? Statuses{} : Statuses{wire::AnswerStatus::ok}));
  CHECK(world.node(2).auction(group)->book().bids().size() == 1);
  CHECK(host::verdict_of(world.call(1, "ann", bid)).verdict == auction::Verdict::accepted);
}

TEST_CASE("cause: a node that is cut off does not advise starting nodes that are running") {
  SmallWorld world;
  host::found_three(world);
  const GroupId group = host::start_auction(world, 1, 600s).group;
  world.run(2s);
  world.at(1).cut_off = true;
  world.run(4s);
  CHECK(cause_at(world, 1, group) ==
        "auction lot-7 has no quorum: this node cannot reach n2 or n3, which may still be running; check the network");
}

TEST_CASE("cause: the metadata group and the built-in groups say that they have no quorum") {
  Market market(3);
  auto& world = market.world;
  world.kill(2);
  world.kill(3);
  world.run(4s);
  CHECK_THAT(cause_at(world, 1, kDirectoryGroup),
             StartsWith("the cluster's metadata group has no quorum: 1 of 3 replicas is up; start n2 or n3"));
  CHECK_THAT(cause_at(world, 1, market.wares),
             StartsWith("group shop/products has no quorum: 1 of 3 replicas is up; start n2 or n3"));
  // Local reads need no quorum.
  CHECK(cause_at(world, 1, kDirectoryGroup, wire::CallKind::local) == "served");
}

TEST_CASE("cause: a gateway that forwards requests to the shop knows that the shop has no quorum") {
  Market market(7);
  auto& world = market.world;
  world.start(8);
  world.run(5s);
  for (const std::uint64_t uid : {4, 5, 6, 7}) world.kill(uid);
  world.run(4s);
  CHECK_THAT(cause_at(world, 8, market.wares),
             StartsWith("group shop/products has no quorum: 3 of 7 replicas are up; start n4, n5, n6 or n7"));
}

TEST_CASE("cause: a failed disk is named when it costs the quorum") {
  SmallWorld world;
  host::found(world, 1);
  world.act(world.at(1), [&](host::Node& node, host::NodeEffects& effects) {
    node.on_storage_failed(world.now(), "No space left on device", effects);
  });
  world.run(4s);
  CHECK_THAT(cause_at(world, 1, kDirectoryGroup), Contains("has no quorum") && Contains("the disk of n1 has failed"));
}

TEST_CASE("cause: a password that cannot be hashed is not a wrong password, and locks nobody out") {
  Market market;
  auto& world = market.world;
  market.greet(1, "ann");
  market.greet(1, "bob");
  market.enrol(1, "ann");
  const Slot before = world.node(1).replica(market.people)->commit();
  const auto declines = [&](const std::string& who, const wire::Call& call) {
    const auto answer = try_once(world, 1, who, call);
    return answer && answer->status == wire::AnswerStatus::busy &&
           answer->message.starts_with("node n1 cannot process passwords: out of memory");
  };
  world.hash_fails = [](const host::HashPassword& /*work*/) { return true; };
  for (std::uint32_t i = 0; i <= customers::kMaxWrong; ++i) CHECK(declines("ann", login_of(market, "ann")));
  CHECK(declines("bob", login_of(market, "bob")));  // The response does not reveal that bob has no account.
  CHECK(declines("bob",
                 market.order("bob", market.people, wire::encode_any(desk::Request(desk::Enrol{"bob", {kPassword}})))));
  CHECK(std::ranges::count_if(world.at(1).notes, [](const std::string& note) {
          return note.find("cannot process passwords") != std::string::npos;
        }) == 1);
  world.hash_fails = [](const host::HashPassword& work) { return !work.compare_with; };
  CHECK(declines("ann", login_of(market, "ann", "a brand new password")));
  CHECK(world.node(1).replica(market.people)->commit() == before);

  world.hash_fails = {};
  CHECK(std::holds_alternative<customers::SessionNow>(market.enter(1, "ann", 's')));
  CHECK(std::get<customers::Done>(market.enrol(1, "bob")).changed);
}

TEST_CASE("cause: a failed database read is not a wrong password, an ended login, an empty result or overload") {
  Market market;
  auto& world = market.world;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  market.enter(1, "ann", 's');
  wire::Call call;
  GroupId broken = market.people;
  SECTION("a login") { call = login_of(market, "ann"); }
  SECTION("a command that needs a login") { call = market.order("ann", market.wares, said(lamp("ann", 's'))); }
  SECTION("a local read") {
    broken = market.wares;
    call = host::asking(market.wares, wire::CallKind::local, asked(products::AskCategories{}));
  }
  break_database(world, 1, broken);
  for (int attempt = 0; attempt < 3; ++attempt) {
    const auto answer = try_once(world, 1, "ann", call);
    REQUIRE(answer);
    CHECK(answer->status == wire::AnswerStatus::busy);
    CHECK_THAT(answer->message, Contains("on node n1 has failed"));
    world.run(1s);
  }
}

}  // namespace gavel::gateway
