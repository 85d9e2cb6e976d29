// The marketplace's databases on their way into a backup, and a cluster that is founded from one.
#include <catch2/catch.hpp>
#include <chrono>
#include <filesystem>
#include <thread>

#include "common/base/digest.hpp"
#include "common/order/applier.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/codec.hpp"
#include "node/core/services.hpp"
#include "node/host/backup_export.hpp"
#include "node/host/backup_import.hpp"
#include "node/host/database_machine.hpp"
#include "node/host/node_setup.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::host::market_backup_test {
namespace {

constexpr GroupId kShelves{6};

Now at(Duration since) { return {TimePoint{} + since, {}}; }

/// A node that serves the products alone, and hands them out.
struct Exporter {
  store::Directory disk;
  NodeSetup setup;
  Counters counters;
  Replicas replicas{setup, counters};
  BackupExport backups{replicas};
  NodeEffects effects;

  Exporter() {
    replicas.found(at(1s), kShelves, {{{1}}, {}}, kLevel,
                   all_services().blank(ServiceKind::products, {kShelves, disk.path()}), effects);
  }
  wire::BackupPiece ask(std::uint64_t offset, bool database = true, Duration when = 2s) {
    return backups.piece(at(when), "ann", {9, kShelves, offset, database});
  }
  /// As a client does it: the copy is made on another thread.
  wire::BackupPiece wait_for(std::uint64_t offset) {
    for (;;) {
      auto piece = ask(offset);
      if (piece.database > 0 || !piece.message.empty()) return piece;
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }
};

}  // namespace

TEST_CASE("a group's database follows its state, and is the one that the state names") {
  Exporter exporter;
  const auto state = exporter.ask(0);
  REQUIRE(state.message.empty());
  REQUIRE(state.bytes->size() == state.size);
  Bytes database;
  Digest digest;
  wire::BackupPiece piece;
  do {
    piece = exporter.wait_for(state.size + database.size());
    REQUIRE(piece.message.empty());
    digest = digest_of(digest, *piece.bytes);
    database += *piece.bytes;
  } while (database.size() < piece.database);
  CHECK(database.size() == piece.database);
  CHECK(digest == piece.database_digest);

  const auto snapshot = wire::decode<wire::SnapshotRecord>(*state.bytes).value();
  const auto applied = wire::decode<order::AppliedState>(*snapshot.state.joined()).value();
  const store::Directory other;
  const auto path = database::StateDatabase::backup_path(other.path(), database_name(kShelves));
  store::write_file(path, database);
  CHECK(database::place_in(path) == wire::decode<database::Place>(*applied.machine.joined()).value());

  CHECK_FALSE(exporter.ask(state.size).message.empty());  // it was the last
}

TEST_CASE("whoever does not ask for the database gets the state alone, and leaves no copy behind") {
  Exporter exporter;
  const auto state = exporter.ask(0, false);
  CHECK(state.bytes->size() == state.size);
  CHECK_FALSE(exporter.ask(state.size, false).message.empty());
  const auto copies = [&exporter] {
    std::size_t count = 0;
    for (const auto& entry : std::filesystem::directory_iterator(exporter.disk.path()))
      count += entry.path().filename().string().find("-copy") != std::string::npos ? 1 : 0;
    return count;
  };
  CHECK(copies() == 0);
  CHECK(exporter.ask(0).message.empty());
  exporter.wait_for(state.size);  // and then nobody goes on
  exporter.backups.run(at(20s));
  // The copying thread may still own the copy for a moment after it has reported the size.
  for (int waits = 0; waits < 60'000 && copies() > 0; ++waits)
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  CHECK(copies() == 0);
}

}  // namespace gavel::host::market_backup_test
