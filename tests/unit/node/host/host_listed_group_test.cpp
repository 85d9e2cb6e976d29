// What the host reads of a group in the directory, and that it asks no more than that.
#include <sstream>

#include "node/core/services.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/placement.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

/// Several lots that are sold in one group, by their names; over when all are sold.
class Sale {
 public:
  Sale() = default;
  explicit Sale(BytesView terms) {
    std::istringstream in{Bytes(terms)};
    for (std::string lot; in >> lot;) open_.insert(lot);
  }
  Bytes apply(const Context& /*context*/, BytesView command, Events& /*events*/) {
    return open_.erase(Bytes(command)) > 0 ? "sold" : "unknown lot";
  }
  Bytes query(BytesView /*question*/) const { return snapshot(); }
  std::optional<WallTime> next_deadline() const { return {}; }
  Bytes deadline_command() const { return {}; }
  Bytes snapshot() const {
    Bytes out;
    for (const auto& lot : open_) out += (out.empty() ? "" : " ") + lot;
    return out;
  }
  Result<void> restore(BytesView snapshot) {
    *this = Sale(snapshot);
    return {};
  }
  Digest digest() const { return digest_of(snapshot()); }

 private:
  std::set<std::string> open_;
};

constexpr auto kSale = static_cast<ServiceKind>(900);

}  // namespace

TEST_CASE("one group may hold two lots: its founder starts it from its terms, whatever they are about") {
  NodeSetup setup;
  setup.self = {{1}, {1U << 24U}};
  setup.services.add(kSale, {[](const MachineSetup&) { return std::make_unique<MachineOf<Sale>>(kSale); },
                             [](const MachineSetup&, BytesView terms) {
                               return std::make_unique<MachineOf<Sale>>(kSale, Sale(terms));
                             },
                             {}});
  Counters counters;
  Replicas replicas(setup, counters);
  Placement placement(setup, replicas, counters);
  NodeEffects effects;

  ListedGroup sale;
  sale.group = {7};
  sale.service = kSale;
  sale.title = "spring";
  sale.terms = "lamp vase";
  sale.founders = {{1}, {2}};
  sale.members = {{1}, {3}};
  CHECK(sale.belongs_to({1}));
  CHECK(sale.belongs_to({2}));  // replaced, but the group counts on its vote until it agreed on that
  CHECK(sale.belongs_to({3}));
  CHECK_FALSE(sale.belongs_to({4}));
  placement.take_seat({TimePoint(1s), WallTime{1}}, sale, effects);
  REQUIRE(replicas.find({7}));
  CHECK(replicas.find({7})->replica->config().voters == sale.founders);
  CHECK(replicas.find({7})->machine().query({}) == "lamp vase");

  sale.group = {8};
  sale.founders = {{2}, {3}};
  placement.take_seat({TimePoint(1s), WallTime{1}}, sale, effects);
  CHECK(replicas.find({8})->replica->blank());  // its state is brought by those who founded it

  sale.ended = WallTime{2};
  CHECK_FALSE(sale.belongs_to({1}));
}

TEST_CASE("the directory lists an auction and a standing service alike, under the titles that they are found by") {
  SmallWorld world;
  found_three(world);
  const auto auction = start_auction(world, 1, 5s);
  world.client_sends(1, "opener", wire::Hello{{5}, "opener"});
  const directory::Command open = directory::OpenStanding{"lobby"};
  world.call(1, "opener",
             command(kDirectoryGroup, world.open_session(1, "opener", kDirectoryGroup), 1, wire::encode_any(open)));
  world.run(1s);
  const auto& directory = *world.node(2).directory();
  const auto lot = listed_group(directory, auction.id);
  const auto lobby = listed_group(directory, std::string("lobby"));
  REQUIRE(lot);
  REQUIRE(lobby);
  CHECK(lot->group == auction.group);
  CHECK(lot->terms == wire::encode(auction.terms));
  CHECK(lot->founders == auction.genesis);
  CHECK(lot->begins == auction.terms.start);
  CHECK_FALSE(lot->standing);
  CHECK(lobby->standing);
  CHECK(lobby->service == ServiceKind::lobby);
  CHECK(lobby->members == std::vector<Uid>{{1}, {2}, {3}});
  CHECK(listed_group(directory, lobby->group)->title == "lobby");
  CHECK(groups_of(directory, {2}) == std::vector<GroupId>{lot->group, lobby->group});
  CHECK(groups_of(directory, {9}).empty());
  CHECK(anything_ends(directory));

  world.run(10s);
  const auto& later = *world.node(2).directory();
  CHECK(listed_group(later, auction.group)->ended);
  CHECK(groups_of(later, {2}) == std::vector<GroupId>{lobby->group});
  CHECK_FALSE(anything_ends(later));
  CHECK_FALSE(is_given_up(later, auction.group));
  CHECK_FALSE(listed_group(later, GroupId{99}));
}

}  // namespace gavel::host
