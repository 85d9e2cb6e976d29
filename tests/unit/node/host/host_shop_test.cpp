// Purchases on real nodes' code: the node that leads the products drives them, whichever that is.
#include <SQLiteCpp/SQLiteCpp.h>

#include <filesystem>
#include <set>
#include <thread>

#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"
#include "common/wire/shop/rows.hpp"
#include "node/core/services.hpp"
#include "node/host/backup_import.hpp"
#include "node/host/replicas.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

/// Three nodes that serve the marketplace, a seller's item, and a client at node 1.
struct ShopCluster {
  explicit ShopCluster(const std::function<void(NodeSetup&)>& change = {}) {
    found(world, 3, change);
    world.client_sends(1, "opener", wire::Hello{{5}, "opener"});
    const auto session = world.open_session(1, "opener", kDirectoryGroup);
    products = open_group(session, 1, "shop/products");
    customers = open_group(session, 2, "shop/customers");
    REQUIRE(world.run_until([&] { return leader() != 0; }));
    shopper = world.open_session(1, "opener", products);
    const auto visitor = world.open_session(1, "opener", customers);
    std::uint64_t told = 0;
    for (const std::string who : {"ada", "selma"})
      for (const desk::Request& request : {desk::Request(desk::Enrol{who, {"correct horse"}}),
                                           desk::Request(desk::Enter{who, {"correct horse"}, id_of(who)})})
        world.call(1, "opener", command(customers, visitor, ++told, wire::encode_any(request)));
  }
  static shop::SessionKey id_of(const std::string& who) { return {Bytes(shop::kSessionKeyBytes, who.front())}; }
  GroupId open_group(SessionId session, std::uint64_t request, const std::string& name) {
    const directory::Command open = directory::OpenStanding{name};
    const auto answer = world.call(1, "opener", command(kDirectoryGroup, session, request, wire::encode_any(open)));
    return std::get<directory::StandingOpened>(wire::decode_any<directory::Reply>(answer.body).value()).standing.group;
  }
  std::uint64_t leader() {
    for (const std::uint64_t uid : {1, 2, 3}) {
      const auto* replica = world.at(uid).node ? world.node(uid).replica(products) : nullptr;
      if (replica && leads_surely(*replica)) return uid;
    }
    return 0;
  }
  products::Reply say(const products::Command& what) {
    const auto answer = world.call(1, "opener", command(products, shopper, ++number, wire::encode_any(what)));
    return wire::decode_any<products::Reply>(answer.body).value();
  }
  void buy(const std::string& key) {
    const auto reply = say(products::Buy{{"ada", id_of("ada")}, key, {{1, 1, {100, {}}}}});
    REQUIRE(std::holds_alternative<products::PurchaseNow>(reply));
  }
  /// As node 1 has it.
  std::size_t done() {
    const products::Question question = products::AskPurchases{{"ada", {}}, 0};
    const auto answer = wire::decode_any<products::Answer>(
        world.node(1).replica(products)->machine().query(wire::encode_any(question)));
    const auto& all = std::get<products::Purchases>(answer.value()).purchases;
    return static_cast<std::size_t>(
        std::count_if(all.begin(), all.end(), [](const auto& one) { return one.state == shop::PurchaseState::done; }));
  }

  SmallWorld world;
  GroupId products;
  GroupId customers;
  SessionId shopper;
  std::uint64_t number = 0;
};

TEST_CASE("the products' leader has purchases charged and recorded, and another node goes on when it dies") {
  ShopCluster shop;
  std::multiset<std::string> charged;
  bool deaf = false;
  shop.world.pays = [&](const payment::Call& call) -> payment::Outcome {
    const auto& charge = std::get<payment::Charge>(call);
    if (deaf) return payment::Charged{charge.key, payment::Verdict::unavailable, {}, {}};
    charged.insert(charge.key);
    return payment::Charged{charge.key, payment::Verdict::approved, charge.amount, {}};
  };
  shop.say(products::RegisterItem{
      {"selma", ShopCluster::id_of("selma")}, "A lamp", "Lamps", {}, products::Condition::used, {100, {}}, 10});
  shop.buy("key-00001");
  REQUIRE(shop.world.run_until([&] { return shop.done() == 1; }, 1s));

  deaf = true;
  shop.buy("key-00002");
  const auto leader = shop.leader();
  REQUIRE(leader != 1);
  shop.world.kill(leader);
  deaf = false;
  REQUIRE(shop.world.run_until([&] { return shop.done() == 2; }, 10s));
  CHECK(charged == std::multiset<std::string>{"key-00001#1", "key-00002#1"});
}

TEST_CASE("without a payment service purchases wait, and the node that leads the products says so") {
  ShopCluster shop;
  const auto is_said = [&](std::uint64_t uid) {
    const auto alarms = shop.world.node(uid).overview(shop.world.now()).alarms;
    return std::any_of(alarms.begin(), alarms.end(),
                       [](const auto& alarm) { return alarm.find("--payment") != std::string::npos; });
  };
  shop.say(products::RegisterItem{
      {"selma", ShopCluster::id_of("selma")}, "A lamp", "Lamps", {}, products::Condition::used, {100, {}}, 10});
  shop.world.run(1s);
  CHECK_FALSE(is_said(shop.leader()));
  shop.buy("key-00001");
  shop.world.run(1s);
  CHECK(is_said(shop.leader()));
  CHECK(shop.done() == 0);
}

TEST_CASE("a new cluster's shop has nothing of the one that its nodes served before") {
  const store::Directory disk;
  const auto on_disk = [&](NodeSetup& setup) {
    setup.data_directory = disk.path() + "/" + std::to_string(setup.self.uid.value);
    std::filesystem::create_directories(setup.data_directory);
  };
  const auto has_lamp = [](ShopCluster& shop) {
    const products::Question question = products::AskItem{1};
    const auto answer = wire::decode_any<products::Answer>(
        shop.world.node(1).replica(shop.products)->machine().query(wire::encode_any(question)));
    return std::holds_alternative<products::ItemNow>(answer.value());
  };
  GroupId group;
  {
    ShopCluster former(on_disk);
    group = former.products;
    former.say(products::RegisterItem{
        {"selma", ShopCluster::id_of("selma")}, "A lamp", "Lamps", {}, products::Condition::used, {100, {}}, 10});
    REQUIRE(former.world.run_until([&] { return has_lamp(former); }));
    former.world.run(1s);
  }
  ShopCluster shop(on_disk);
  REQUIRE(shop.products == group);
  CHECK_FALSE(has_lamp(shop));
}

TEST_CASE("a count of its rows finds the one that was changed in a replica's database") {
  const store::Directory disk;
  ShopCluster shop([&](NodeSetup& setup) {
    setup.data_directory = disk.path() + "/" + std::to_string(setup.self.uid.value);
    std::filesystem::create_directories(setup.data_directory);
  });
  shop.say(products::RegisterItem{
      {"selma", ShopCluster::id_of("selma")}, "A lamp", "Lamps", {}, products::Condition::used, {100, {}}, 10});
  shop.world.run(1s);
  std::uint64_t counts = 0;
  const auto holds = [&](std::uint64_t uid) {
    const rows::Question question = rows::AskRows{++counts};
    for (int tries = 0; tries < 1000; ++tries) {
      const auto answer = wire::decode_any<rows::Answer>(
          shop.world.node(uid).replica(shop.products)->machine().query(wire::encode_any(question)));
      if (!answer) return false;  // The replica has stopped serving.
      const auto& now = std::get<rows::RowsNow>(*answer);
      if (now.done) return now.trouble.empty() && now.kept == now.counted;
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    throw std::runtime_error("it counts for ever");
  };
  for (const std::uint64_t uid : {1, 2, 3}) CHECK(holds(uid));
  const auto file = disk.path() + "/2/group-" + std::to_string(shop.products.value) + ".1.db";
  CHECK(SQLite::Database(file, SQLite::OPEN_READWRITE).exec("UPDATE items SET price = price - 1") == 1);
  CHECK(holds(1));
  CHECK_FALSE(holds(2));
  shop.world.run(100ms);
  CHECK(shop.world.node(2).counters().metrics.integrity.replica_corruptions == 1);
}

TEST_CASE("a cluster goes on from an archive that names databases, without them, and says so") {
  ShopCluster shop;
  shop.world.run(1s);
  wire::Archive archive{"gavel", shop.world.now().wall, {}};
  for (const GroupId group : {kDirectoryGroup, shop.products, shop.customers}) {
    const auto snapshot = shop.world.node(1).replica(group)->snapshot();
    archive.groups.push_back({group, snapshot.slot, share(wire::encode(snapshot))});
  }
  const auto restored = restored_cluster(all_services(), archive, Uid{11}, ClusterId{7}, shop.world.now().wall);
  INFO((restored ? "" : restored.error().message));
  REQUIRE(restored);
  REQUIRE(restored->groups.size() == 1);
  CHECK(restored->groups.front().group == kDirectoryGroup);
  REQUIRE(restored->notes.size() == 2);
  CHECK(restored->notes.front().find("shop/") != std::string::npos);

  for (auto& group : archive.groups)
    if (group.group != kDirectoryGroup) group.database = 4096;
  const auto whole = restored_cluster(all_services(), archive, Uid{11}, ClusterId{7}, shop.world.now().wall);
  REQUIRE(whole);
  REQUIRE(whole->groups.size() == 3);
  for (const auto& group : whole->groups) CHECK(group.recovered.snapshot->config.voters == std::vector<Uid>{{11}});
}

}  // namespace
}  // namespace gavel::host
