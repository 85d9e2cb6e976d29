// A draft sale on whole nodes. Each kind of client tries every route to it, before and after a leader's death.
#include "common/wire/family.hpp"
#include "node/services/mistakes.hpp"
#include "tests/property/access_house.hpp"

namespace gavel::access::drafts {
namespace {

using Routes = std::set<std::string>;

class DraftHouse : public GuardedHouse {
 public:
  DraftHouse() : GuardedHouse(3) {
    require_accounts();
    clerk = account("clerk", shop::AccountRole::house);
    staff = visit(1, 'c', clerk);
  }

  void add_draft() {
    sale::Terms terms;
    terms.sale = "winter";
    terms.steps = {{0, 100}};
    terms.secret = Bytes(sale::kHashBytes, 's');
    directory::AddSale add{wire::encode(terms)};
    add.draft = true;
    add.replicas = 3;
    draft = reply<directory::Sales>(tell(staff, kDirectoryGroup, add)).sales.at(0).group;
    world.run(1s);
  }

  /// The routes on which the visitor learns something about the draft.
  Routes routes_of(Visitor& visitor) {
    Routes open;
    const auto ask = [&](GroupId group, wire::CallKind kind, const Bytes& body) {
      send(visitor, wire::Ping{});  // selects the visitor's key
      return world.call(visitor.node, visitor.routing_id, host::asking(group, kind, body));
    };
    for (const auto kind : {wire::CallKind::local, wire::CallKind::query}) {
      for (const auto& list : {directory::AskSales{}, {"winter"}, {"", kLevel}})
        if (ask(kDirectoryGroup, kind, wire::encode_as<directory::Question>(list)).body.find("winter") != Bytes::npos)
          open.insert("list");
      const Bytes placement = wire::encode_as<directory::Question>(directory::AskPlacement{});
      if (ask(kDirectoryGroup, kind, placement).body.find("winter") != Bytes::npos) open.insert("placement");
      for (const Bytes& question : {wire::encode_as<sale::Question>(sale::AskSale{}),
                                    wire::encode_as<chat::Question>(chat::AskRoom{"winter", {}})})
        if (ask(draft, kind, question).status != wire::AnswerStatus::unknown_group) open.insert("query");
    }
    CHECK(ask(draft, wire::CallKind::query, {}).status == wire::AnswerStatus::ok);  // as a backup does
    if (ask(draft, wire::CallKind::open, {}).status == wire::AnswerStatus::ok) open.insert("session");
    send(visitor, wire::Watch{draft, Slot{1}});
    const auto changed = tell(staff, draft, sale::SetPresentation{std::to_string(++changes_)});
    REQUIRE(reply<sale::Done>(changed).verdict == sale::Verdict::accepted);
    if (world.next<wire::Pushed>(visitor.routing_id, 200ms)) open.insert("events");
    send(visitor, wire::Unwatch{draft});
    return open;
  }

  shop::Caller clerk;
  Visitor staff;
  GroupId draft;

 private:
  int changes_ = 0;
};

const Routes& every_route() {
  static const Routes kAll{"list", "placement", "query", "session", "events"};
  return kAll;
}

TEST_CASE("only staff reach a draft on any route, through a restart, until it is published") {
  DraftHouse house;
  const auto bidder = house.account("ann");
  const auto seller = house.account("sid", shop::AccountRole::seller);
  house.add_draft();
  const auto check_everybody = [&](std::uint64_t node, const Routes& public_routes) {
    for (const shop::Caller& caller : {shop::Caller{}, bidder, seller}) {
      Visitor visitor = house.visit(node, 'a', caller);
      CHECK(house.routes_of(visitor) == public_routes);
    }
    // A web server shares its own reads and watches with all visitors, regardless of its own login.
    Visitor server = house.visit(node, 'w', house.clerk);
    wire::Hello hello{{999}, "web"};
    hello.for_visitors = true;
    house.send(server, hello);
    CHECK(house.routes_of(server) == public_routes);
    Visitor staff = house.visit(node, 'c', house.clerk);
    CHECK(house.routes_of(staff) == every_route());
  };
  check_everybody(2, {});
  house.world.kill(3);
  house.world.run(2s);
  house.start(3);
  house.world.run(2s);
  check_everybody(3, {});

  Visitor ann = house.visit(2, 'a', bidder);
  CHECK(house.tell(ann, kDirectoryGroup, directory::PublishSale{"winter"}).status == wire::AnswerStatus::forbidden);
  CHECK(
      house.reply<directory::Done>(house.tell(house.staff, kDirectoryGroup, directory::PublishSale{"winter"})).changed);
  house.world.run(100ms);
  check_everybody(3, every_route());
}

TEST_CASE("a watcher of a draft gets no more events after losing the role house") {
  DraftHouse house;
  const auto temp = house.account("temp", shop::AccountRole::house);
  house.add_draft();
  Visitor visitor = house.visit(2, 'a', temp);
  house.send(visitor, wire::Watch{house.draft, {}});
  house.tell(house.staff, house.draft, sale::SetPresentation{"one"});
  CHECK(house.world.next<wire::Pushed>(visitor.routing_id, 200ms));
  house.tell(house.ops, house.people, customers::SetRights{"temp", shop::AccountRole::bidder});
  house.tell(house.staff, house.draft, sale::SetPresentation{"two"});
  CHECK_FALSE(house.world.next<wire::Pushed>(visitor.routing_id, 200ms));
}

#define X(name, text)                                   \
  TEST_CASE("it is noticed if " text) {                 \
    DraftHouse house;                                   \
    house.add_draft();                                  \
    Visitor visitor = house.visit(2, 'a');              \
    const InjectedBug injected(cluster::Mistake::name); \
    const Routes open = house.routes_of(visitor);       \
    CHECK_FALSE(open.empty());                          \
  }
GAVEL_DRAFT_MISTAKES(X)
#undef X

}  // namespace
}  // namespace gavel::access::drafts
