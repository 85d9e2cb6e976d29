// Backups and restores between programs of different feature levels.
#include <catch2/catch.hpp>

#include "common/order/applier.hpp"
#include "node/core/services.hpp"
#include "node/host/backup_import.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host::newer_level {
namespace {

using Catch::Matchers::Contains;

/// Node 1's refusal of a backup by a client of this level, or an empty string.
std::string backup_refusal(SmallWorld& world, GroupId group, Level client_level) {
  const wire::Envelope envelope{"gavel", {}, {99}, {client_level}};
  world.client_sends_bytes(1, "backup", wire::seal(envelope, wire::Hello{{8}, "backup"}));
  world.client_sends_bytes(1, "backup", wire::seal(envelope, wire::BackupQuery{1, group, 0, false, false}));
  const auto piece = world.next<wire::BackupPiece>("backup");
  REQUIRE(piece);
  return piece.value_or(wire::BackupPiece{}).message;
}

TEST_CASE("a client can back up a group only if it has the group's level") {
  const Level level = GENERATE(kOldestServedLevel, kLevel);
  SmallWorld world;
  found(world, 1, [level](NodeSetup& setup) { setup.level = level; });
  const GroupId auction = start_auction(world, 1, 600s).group;
  world.run(1s);
  REQUIRE(world.node(1).replica(auction)->level() == level);
  CHECK(backup_refusal(world, auction, level).empty());
  CHECK_THAT(backup_refusal(world, auction, level - 1), Contains("too old to back up this cluster"));
}

TEST_CASE("a node asks for an upgrade instead of restoring a state of a newer level") {
  wire::SnapshotRecord record;
  record.service = static_cast<std::uint16_t>(ServiceKind::auction);
  record.state = wire::encode(order::AppliedState{Digest{1}, {}, Bytes("unknown fields"), kLevel + 1});
  const Bytes state = wire::encode(record);
  const auto asks_for_upgrade = Catch::Matchers::StartsWith("has data of a newer version");

  const auto group = restored_group(all_services(), ServiceKind::auction, state, Uid{1}, {});
  REQUIRE_FALSE(group);
  CHECK_THAT(group.error().message, asks_for_upgrade);
  const wire::Archive backup{"gavel", {}, {{kDirectoryGroup, {}, share(Bytes(state))}}};
  const auto cluster = restored_cluster(all_services(), backup, Uid{1}, ClusterId{7}, {});
  REQUIRE_FALSE(cluster);
  CHECK_THAT(cluster.error().message, asks_for_upgrade);
}

}  // namespace
}  // namespace gavel::host::newer_level
