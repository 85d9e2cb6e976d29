// What a stopped node held, made into states for a backup.
#include <catch2/catch.hpp>

#include "common/hosting/records.hpp"
#include "common/order/applier.hpp"
#include "node/core/services.hpp"
#include "node/host/backup_import.hpp"
#include "node/survivor/held_group.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

/// Three nodes and an auction with three bids.
struct Lot {
  SmallWorld world;
  directory::Auction lamp;
  SessionId session;
  std::uint64_t leader = 0;

  Lot() {
    found_three(world);
    lamp = start_auction(world, 1, 600s, "lamp");
    REQUIRE(world.run_until([&] {
      for (const std::uint64_t uid : {1, 2, 3})
        if (const auto* replica = world.node(uid).replica(lamp.group); replica && replica->leads()) leader = uid;
      return leader != 0;
    }));
    world.client_sends(leader, "ann", wire::Hello{{8}, "ann"});
    session = world.open_session(leader, "ann", lamp.group);
    for (std::uint64_t n = 1; n <= 3; ++n) world.call(leader, "ann", bid(n));
    world.run(500ms);
  }
  wire::Call bid(std::uint64_t n) const {
    return command(lamp.group, session, n, bid_of(1000 + 100 * static_cast<std::int64_t>(n)));
  }
  survivor::HeldGroup held_by(std::uint64_t uid, GroupId group) {
    const auto image = world.at(uid).disk.recover();
    REQUIRE(image);
    const auto held = survivor::held_group(group, image->at(group));
    REQUIRE(held);
    REQUIRE(*held);
    return **held;
  }
};

std::size_t bids_in(const survivor::HeldGroup& held) {
  const auto restored =
      restored_group(all_services(), ServiceKind::auction, *held.state.state, Uid{9}, WallTime{1'800'000'000'000'000});
  REQUIRE(restored);
  auto state = wire::decode<order::AppliedState>(*restored->group.recovered.snapshot->state.joined());
  REQUIRE(state);
  auto read = all_services().blank(ServiceKind::auction, {});
  REQUIRE(read->restore(*state->machine.joined()));
  return auction_in(*read)->book().bids().size();
}

}  // namespace

TEST_CASE("a disk's log tells that the state of its group is a database") {
  const auto products = all_services().blank(ServiceKind::products, {GroupId{5}, {}});
  const auto genesis = order::genesis({{Uid{1}}, {}}, *products, kLevel);
  store::MemoryStore disk;
  REQUIRE(disk.write(std::vector<store::Operation>{hosting::operation_for_genesis(GroupId{5}, genesis)}));
  REQUIRE(disk.sync());
  const auto kept = disk.recover()->at(GroupId{5});
  CHECK(survivor::is_database(kept));
}

TEST_CASE("what a disk holds is the state that its replica had, whatever service the group runs") {
  Lot lot;
  for (const GroupId group : {kDirectoryGroup, lot.lamp.group})
    for (const std::uint64_t uid : {1, 2, 3}) {
      const auto& replica = *lot.world.node(uid).replica(group);
      REQUIRE(replica.commit() == replica.last());
      CHECK(*lot.held_by(uid, group).state.state == wire::encode(replica.snapshot()));
      CHECK(lot.held_by(uid, group).committed <= replica.commit());
    }
}

TEST_CASE("a bid that only the survivor's log has is in what it held, and is not said to be committed") {
  Lot lot;
  for (const std::uint64_t uid : {1, 2, 3})
    if (uid != lot.leader) lot.world.at(uid).cut_off = true;
  lot.world.client_sends(lot.leader, "ann", lot.bid(4));
  lot.world.run(100ms);
  const auto& replica = *lot.world.node(lot.leader).replica(lot.lamp.group);
  REQUIRE(replica.last() == replica.commit().next());
  const auto held = lot.held_by(lot.leader, lot.lamp.group);
  CHECK(held.state.slot == replica.last());
  CHECK(held.committed <= replica.commit());
  CHECK(bids_in(held) == 4);
}

TEST_CASE("what was committed for certain follows from how much a gateway has on its way") {
  Lot lot;
  std::vector<Slot> slots;
  for (std::uint64_t n = 4; n <= 20; ++n)
    slots.push_back(verdict_of(lot.world.call(lot.leader, "ann", lot.bid(n))).slot);
  const auto held = lot.held_by(lot.leader, lot.lamp.group);
  CHECK(held.committed == slots[slots.size() - 1 - order::Options{}.batches_in_flight]);
}

TEST_CASE("a group whose state never came is told from one that cannot be read") {
  store::Recovered kept;
  kept.meta = wire::encode(wire::PromiseRecord{{3, {1}}});
  const auto blank = survivor::held_group({7}, kept);
  REQUIRE(blank);
  CHECK_FALSE(*blank);

  wire::SnapshotRecord unknown;
  unknown.service = 999;
  kept.snapshot = wire::encode(unknown);
  const auto foreign = survivor::held_group({7}, kept);
  REQUIRE_FALSE(foreign);
  CHECK(foreign.error().message.find("service 999") != std::string::npos);
  kept.snapshot = Bytes("rubbish");
  CHECK_FALSE(survivor::held_group({7}, kept));
}

}  // namespace gavel::host
