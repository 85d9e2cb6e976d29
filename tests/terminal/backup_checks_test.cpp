// What a backup and a recovery check before they trust a copy.
#include "client/house/serve/backup_checks.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <map>

#include "client/cli/backup/house/previous_backups.hpp"
#include "client/cli/backup/live_replicas.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/terminal/shell.hpp"
#include "client/house/files/file_client.hpp"
#include "common/order/applier.hpp"
#include "common/wire/recovery.hpp"
#include "node/process/disk/backup_file.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::cli {
namespace {

using Catch::Matchers::Contains;

/// The backup of release 1.0.0, with changed databases and valid checksums, as if a node had sent it that way.
class ChangedBackup {
 public:
  using Databases = std::vector<Bytes>;  // The customers, then the products.

  explicit ChangedBackup(const std::function<void(Databases&)>& change) {
    Databases databases;
    const auto archive = read_archive(GAVEL_RELEASED_BACKUP, [&](const auto&, std::uint64_t offset, BytesView piece) {
      if (offset == 0) databases.emplace_back();
      databases.back() += piece;
      return Result<void>();
    });
    change(databases);
    Bytes bytes;
    wire::ArchiveWriter writer([&bytes](BytesView more) {
      bytes += more;
      return Result<void>();
    });
    REQUIRE(writer.begin(archive.cluster, archive.made));
    for (auto database = databases.begin(); auto group : archive.groups) {
      if (group.database > 0) group.database = database->size();
      REQUIRE(writer.add(group));
      if (group.database > 0) REQUIRE(writer.add_piece(*database++));
    }
    REQUIRE(writer.end());
    store::write_file(path_, bytes);
  }

  std::string verification_error() const {
    Context context;
    try {
      verify_file(context, path_);
    } catch (const Failure& failure) {
      CHECK(failure.code == Exit::internal);
      return failure.message;
    }
    return {};
  }

  std::string restore_error() const {
    const store::Directory data;
    const auto restored = node::read_backup(path_, data.path(), [](const std::string& /*note*/) {});
    if (restored) return {};
    CHECK(store::read_files(data.path()).empty());
    return restored.error().message;
  }

 private:
  store::Directory directory_;
  std::string path_ = directory_.path() + "/backup.gavel";
};

constexpr GroupId kSale{7};
const std::vector<Uid> kFour{{1}, {2}, {3}, {4}};

NodeAnswer node_with(std::uint64_t uid, std::uint64_t round, std::uint64_t last, std::vector<Uid> voters = kFour) {
  wire::GroupStatus status;
  status.group = kSale;
  status.promised = status.last_term = {round, Uid{4}};
  status.last = Slot{last};
  status.config.voters = std::move(voters);
  NodeAnswer answer;
  answer.node.uid = Uid{uid};
  answer.report.emplace().groups = {status};
  return answer;
}

wire::GroupStatus& status_of(NodeAnswer& answer) { return answer.report.value().groups.front(); }

}  // namespace

TEST_CASE("an unchanged database passes verify --file and a restore") {
  const ChangedBackup backup([](auto& /*databases*/) {});
  CHECK(backup.verification_error().empty());
  CHECK(backup.restore_error().empty());
}

TEST_CASE("verify --file and a restore reject a corrupt database even if the backup's checksums match") {
  const std::map<std::string, std::function<void(ChangedBackup::Databases&)>> changes{
      {"a flipped bit in a row", [](auto& all) { all.at(1).at(all.at(1).find("sueA lampLampsred") + 5) ^= 1; }},
      {"a page of zeros", [](auto& all) { all.at(1).replace(std::size_t{3} * 4096, 4096, 4096, '\0'); }},
      {"another log position", [](auto& all) { all.at(1) = all.at(0); }}};
  for (const auto& [name, change] : changes) {
    CAPTURE(name);
    const ChangedBackup backup(change);
    CHECK_THAT(backup.verification_error(), Contains("the database of shop/products is corrupt"));
    CHECK_THAT(backup.restore_error(), Contains("failed verification"));
  }
}

TEST_CASE("verify --file asks for an upgrade only if the data that it cannot read is of a newer level") {
  const Level level = kLevel + GENERATE(0U, 1U);
  wire::SnapshotRecord record;
  record.state = wire::encode(order::AppliedState{Digest{1}, {}, Bytes("unknown fields"), level});
  const store::Directory directory;
  const std::string path = directory.path() + "/backup.gavel";
  write_archive(path, {"gavel", {}, {{kDirectoryGroup, {}, share(wire::encode(record))}}});
  Context context;
  try {
    verify_file(context, path);
    FAIL("the backup passed");
  } catch (const Failure& failure) {
    CHECK_THAT(failure.message, Contains(level > kLevel ? "upgrade gavel" : "use another backup"));
  }
}

TEST_CASE("each kind of restore asks for an upgrade if the backup is of a newer level") {
  wire::SnapshotRecord record;
  record.state = wire::encode(order::AppliedState{Digest{1}, {}, Bytes("unknown fields"), kLevel + 1});
  const store::Directory directory;
  const std::string path = directory.path() + "/backup.gavel";
  write_archive(path, {"gavel", {}, {{kDirectoryGroup, {}, share(wire::encode(record))}}});
  const auto error_of = [](const std::function<void()>& restore) -> std::string {
    try {
      restore();
    } catch (const Failure& failure) {
      return failure.message;
    }
    return {};
  };
  const auto asks_for_upgrade = Catch::Matchers::EndsWith("it has data of a newer version (feature level " +
                                                          std::to_string(kLevel + 1) + "); upgrade gavel, then retry");

  const store::Directory data;
  const auto by_node = node::read_backup(path, data.path(), [](const std::string& /*note*/) {});
  REQUIRE_FALSE(by_node);
  CHECK_THAT(by_node.error().message, asks_for_upgrade);
  CHECK_THAT(error_of([&] { serve::check_backup(path, true); }), asks_for_upgrade);
  CHECK_THAT(error_of([&] { serve::check_backup(path, false); }), asks_for_upgrade);
  for (const char* auction : {"", " lamp"}) {
    Context context;
    args::Command app;
    add_commands(app, context);
    REQUIRE_FALSE(app.parse(split_words("cluster restore " + path + auction).value()));
    CHECK_THAT(error_of(context.action), asks_for_upgrade);
  }
}

TEST_CASE("a library's backup is named as such, and nothing advises an upgrade") {
  wire::SnapshotRecord record;
  record.service = 1000;
  record.state = wire::encode(order::AppliedState{Digest{1}, {}, Bytes("a service's state"), kLevel});
  const store::Directory directory;
  const std::string path = directory.path() + "/store.backup";
  write_archive(path, {"group", {}, {{GroupId{77}, {}, share(wire::encode(record))}}});
  const auto check_advice = [](const std::string& message) {
    CHECK_THAT(message, Contains("built on Gavel's library") && !Contains("newer") && !Contains("upgrade"));
  };

  const store::Directory data;
  const auto by_node = node::read_backup(path, data.path(), [](const std::string& /*note*/) {});
  REQUIRE_FALSE(by_node);
  check_advice(by_node.error().message);
  for (const char* command : {"cluster restore ", "cluster verify --file "}) {
    Context context;
    args::Command app;
    add_commands(app, context);
    REQUIRE_FALSE(app.parse(split_words(command + path).value()));
    try {
      context.action();
      FAIL("the backup was accepted");
    } catch (const Failure& failure) {
      check_advice(failure.message);
    }
  }
}

TEST_CASE("backups at any interval verify each file once in four weeks, in similar shares") {
  const Duration interval = std::chrono::hours(GENERATE(4, 24, 14 * 24));
  const WallTime start{1'800'000'000'000'000};
  std::map<files::Hash, int> checks;
  for (int file = 0; file < 1000; ++file) checks[hash_of_file(std::to_string(file))] = 0;
  for (WallTime since = start; since < start + 28 * 24h; since = since + interval) {
    int due = 0;
    for (auto& [hash, count] : checks) {
      if (!is_file_check_due(hash, since, since + interval)) continue;
      ++count;
      ++due;
    }
    CHECK(due < 15 + 1500 * interval / kFileCheckCycle);
  }
  CHECK(std::ranges::all_of(checks, [](const auto& one) { return one.second == 1; }));
}

TEST_CASE("the best replica has the latest term and then the longest log, and is neither corrupt nor blank") {
  std::vector nodes{node_with(1, 2, 90), node_with(2, 3, 40), node_with(3, 3, 41), node_with(4, 4, 99),
                    node_with(5, 0, 0, {})};
  status_of(nodes[3]).repairing = true;
  std::vector<std::uint64_t> order;
  for (const LiveReplica& replica : live_replicas(nodes, kSale)) order.push_back(replica.node->node.uid.value);
  CHECK(order == std::vector<std::uint64_t>{3, 2, 1});
}

TEST_CASE("a recovery promises to lose nothing only if every possible quorum included a survivor") {
  std::vector nodes{node_with(1, 3, 41), node_with(2, 3, 40)};
  std::vector<Uid> assigned = kFour;
  const auto voters = [&] { return voters_of(live_replicas(nodes, kSale), assigned); };
  CHECK(voters().hold_everything);
  CHECK_FALSE(voters().have_quorum());

  SECTION("three of four are lost") { nodes.pop_back(); }
  SECTION("a survivor only observes") { status_of(nodes[1]).observer = true; }
  SECTION("a survivor is corrupt") { status_of(nodes[1]).repairing = true; }
  SECTION("a lost learner may have been promoted") { status_of(nodes[0]).config.learners = {{5}}; }
  SECTION("a survivor may have been removed") { assigned = {{1}, {3}, {4}}; }
  SECTION("the group was already recovered elsewhere") { status_of(nodes[0]).promised.round += wire::kRecoveryRounds; }
  CHECK_FALSE(voters().hold_everything);
}

TEST_CASE("an archive keeps its files and warnings, and every truncation or flipped bit in them is found") {
  Bytes bytes;
  wire::ArchiveWriter writer([&bytes](BytesView more) {
    bytes += more;
    return Result<void>();
  });
  REQUIRE(writer.begin("gavel", {}, true));
  REQUIRE(writer.add_file("first", "a vase"));
  REQUIRE(writer.add_file("second", "a lamp"));
  REQUIRE(writer.end({"winter is missing"}));
  const auto archive = wire::unpack_archive(bytes).value();
  CHECK(archive.files == 2);
  CHECK(archive.file_bytes == 12);
  CHECK(archive.warnings == std::vector<std::string>{"winter is missing"});
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    Bytes changed = bytes;
    changed[at] ^= 0x40;
    CHECK_FALSE(wire::unpack_archive(changed));
    CHECK_FALSE(wire::unpack_archive(bytes.substr(0, at)));
  }
}

}  // namespace gavel::cli
