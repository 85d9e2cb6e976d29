// Queries across sales, and the separate allowances for reads and bids, on whole nodes.
#include "common/wire/family.hpp"
#include "tests/property/access_house.hpp"

namespace gavel::access::lists {
namespace {

using Ids = std::vector<std::string>;

class ListedHouse : public GuardedHouse {
 public:
  ListedHouse() : GuardedHouse(3) {
    require_accounts();
    staff_ = visit(1, 'c', account("office", shop::AccountRole::house));
  }

  GroupId add_sale(const std::string& id, bool draft = false) {
    sale::Terms terms;
    terms.sale = id;
    terms.steps = {{0, 100}};
    terms.secret = Bytes(sale::kHashBytes, 's');
    directory::AddSale add{wire::encode(terms)};
    add.draft = draft;
    add.replicas = 3;
    const GroupId group = reply<directory::Sales>(tell(staff_, kDirectoryGroup, add)).sales.at(0).group;
    world.run(1s);
    return group;
  }

  void give_paddle(GroupId group, const std::string& name) {
    const wire::Answer response = tell(staff_, group, sale::Register{name});
    INFO(response.message);
    REQUIRE(response.status == wire::AnswerStatus::ok);
  }

  void pause(GroupId group) {
    tell(staff_, group, sale::Intervene{.lot = {}, .action = sale::Action::pause, .until = {}, .reason = "a storm"});
  }

  template <class Question>
  wire::Answer ask(const Visitor& visitor, const Question& question) {
    send(visitor, wire::Ping{});  // This selects the visitor's key.
    return world.call(
        visitor.node, visitor.routing_id,
        host::asking(kDirectoryGroup, wire::CallKind::local, wire::encode_as<directory::Question>(question)));
  }

  template <class Reply>
  static Ids ids_in(const wire::Answer& response) {
    Ids ids;
    for (const auto& one : reply<Reply>(response).sales) ids.push_back(one.sale);
    return ids;
  }

  Ids own_sales(const Visitor& visitor) { return ids_in<directory::OwnSales>(ask(visitor, directory::AskOwnSales{})); }

 private:
  Visitor staff_;
};

TEST_CASE("lists across sales show only the login's own paddles, and no draft") {
  ListedHouse house;
  const auto login = house.account("ann");
  const Visitor ann = house.visit(2, 'a', login);
  const Visitor ben = house.visit(2, 'b', house.account("ben"));
  house.add_sale("autumn");
  house.give_paddle(house.add_sale("spring", true), "ann");
  house.give_paddle(house.add_sale("winter"), "ann");
  CHECK(house.own_sales(ann) == Ids{"winter"});
  CHECK(house.own_sales(ben).empty());
  CHECK(house.ids_in<directory::SaleSummaries>(house.ask(ben, directory::AskSaleSummaries{})) ==
        Ids{"autumn", "winter"});
  for (const shop::Caller& forged : {shop::Caller{}, shop::Caller{"ben", login.session}})
    CHECK(house.ask(house.visit(2, 'e', forged), directory::AskOwnSales{}).status == wire::AnswerStatus::needs_log_in);
}

TEST_CASE("lists across sales show a pause, except to a client that would reject the field") {
  const Level level = GENERATE(level_of(Feature::listed_pauses) - 1, level_of(Feature::listed_pauses));
  ListedHouse house;
  house.pause(house.add_sale("winter"));
  const Visitor visitor = house.visit(2, 'a');
  house.world.client_sends_bytes(
      visitor.node, visitor.routing_id,
      wire::seal({"gavel", {}, {99}, {level}}, wire::FromClient(wire::Hello{{1'000}, "web"})));
  house.world.run(1s);
  const auto listed = ListedHouse::reply<directory::SaleSummaries>(house.ask(visitor, directory::AskSaleSummaries{}));
  CHECK(listed.sales.at(0).paused == has(level, Feature::listed_pauses));
}

TEST_CASE("lists across sales add no entry to the log of a sale that they omit") {
  ListedHouse house;
  const Visitor ann = house.visit(2, 'a', house.account("ann"));
  const GroupId winter = house.add_sale("winter");
  house.world.run(1s);
  const Slot before = house.world.node(2).replica(winter)->last();
  CHECK(house.own_sales(ann).empty());
  CHECK(house.world.node(2).replica(winter)->last() == before);
}

TEST_CASE("lists across sales keep a paddle that the gateway's replica has not received") {
  ListedHouse house;
  const auto login = house.account("ann");
  const GroupId winter = house.add_sale("winter");
  // At least one of the two is a follower, which still trusts its leader when the query arrives.
  const std::uint64_t node = GENERATE(2U, 3U);
  const Visitor ann = house.visit(node, 'a', login);
  REQUIRE(house.own_sales(ann).empty());
  house.world.at(node).cut_off = true;
  house.give_paddle(winter, "ann");
  house.world.at(node).cut_off = GENERATE(false, true);
  CHECK(house.own_sales(ann) == Ids{"winter"});
}

TEST_CASE("reads that exceed the rate limit leave the allowance for bids") {
  GuardedHouse house(1, true, 10);
  const bool through_web = GENERATE(false, true);
  const Visitor client = house.visit(1, through_web ? 'w' : 'e');
  wire::Hello hello{{999}, "web"};
  hello.for_visitors = true;
  if (through_web) house.send(client, hello);
  std::uint64_t id = 0;
  const auto limited = [&](wire::Call call, int count) {
    const auto before = house.world.node(1).counters().calls_limited;
    for (int i = 0; i < count; ++i) {
      call.id = ++id;
      wire::VisitorCall visit{{}, call};
      visit.who.credential.secret = Bytes(wire::kLeastSecret, 'v');
      visit.who.address = "192.0.2.1";
      through_web ? house.send(client, visit) : house.send(client, call);
    }
    return house.world.node(1).counters().calls_limited - before;
  };
  CHECK(limited(host::asking(house.lot, wire::CallKind::query, {}), 60) == 10);
  const auto bid =
      host::command(house.lot, SessionId{1}, 1, wire::encode_as<auction::Command>(auction::Bid{"eve", {}}));
  CHECK(limited(bid, 50) == 0);
  CHECK(limited(bid, 1) == 1);
}

TEST_CASE("only a valid login of staff gets fifty times the rate limit") {
  GuardedHouse house(1, true, 1, kIdleSlowdown);
  house.require_accounts();
  const shop::Caller admin = house.account("boss", shop::AccountRole::house);
  const shop::Caller former = house.log_in("boss");
  GuardedHouse::reply<customers::Done>(house.tell(
      house.ops, house.people, desk::AddAccount{.name = "desk", .password = {kRightPassword}, .clerk = true}));
  const bool through_web = GENERATE(false, true);
  char visitors = 0;
  // Counts the reads that the rate limit lets through in one instant, after a command that needs the login.
  const auto burst_of = [&](const shop::Caller& login) {
    const Visitor client = house.visit(1, through_web ? 'w' : ++visitors, through_web ? shop::Caller() : login);
    wire::Hello hello{{999}, "web"};
    hello.for_visitors = true;
    if (through_web) house.send(client, hello);
    wire::Visitor who;
    who.credential = {Bytes(wire::kLeastSecret, ++visitors), login.account, login.session.bytes};
    who.address = "192.0.2." + std::to_string(visitors);
    const auto send = [&](const wire::Call& call) {
      through_web ? house.send(client, wire::VisitorCall{who, call}) : house.send(client, call);
    };
    send({1, house.lot, wire::CallKind::open, {}, {}, {}});
    const auto before = house.world.node(1).counters().calls_limited;
    constexpr std::uint64_t kReads = 300;
    for (std::uint64_t i = 0; i < kReads; ++i) send({i + 2, house.lot, wire::CallKind::query, {}, {}, {}});
    return kReads - (house.world.node(1).counters().calls_limited - before);
  };
  const std::uint64_t usual = through_web ? 5 : 4;  // A direct client's login costs one read.
  CHECK(burst_of(admin) == 50 * usual);
  CHECK(burst_of(house.log_in("desk")) == 50 * usual);
  CHECK(burst_of(house.account("ann")) == usual);
  CHECK(burst_of({"boss", house.log_in("ann").session}) == usual);
  CHECK(burst_of({"boss", {Bytes(shop::kSessionKeyBytes, 'x')}}) == usual);
  CHECK(burst_of(former) == 50 * usual);
  Visitor leaving = house.visit(1, 'z');
  house.tell(leaving, house.people, customers::LogOut{former});
  CHECK(burst_of(former) <= 5);  // Only the request that reveals the logout has the rate of staff.

  house.world.run(customers::kIdle + 2min);
  CHECK(burst_of(admin) == usual);  // The login has expired.
}

}  // namespace
}  // namespace gavel::access::lists
