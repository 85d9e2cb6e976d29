// What is said of a stopped node's data that do not make a whole cluster.
#include "client/cli/backup/survivor.hpp"

#include <catch2/catch.hpp>
#include <filesystem>

#include "client/cli/terminal/shell.hpp"
#include "client/print/failure.hpp"
#include "common/order/applier.hpp"
#include "common/store/durable_store.hpp"
#include "node/auction/floor.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/directory/services_directory.hpp"

namespace gavel::cli {
namespace {

using store::Operation;

Bytes state_of(ServiceKind kind, const Bytes& machine, Level level = kFirstLevel) {
  wire::SnapshotRecord record;
  record.slot = {3};
  record.service = static_cast<std::uint16_t>(kind);
  record.state = wire::encode(order::AppliedState{Digest{77}, {}, machine, level});
  return wire::encode(record);
}

/// The data of a node that had some groups of a cluster with one auction.
struct Data {
  store::Directory place;
  gavel::DirectoryDriver service{3};
  directory::Auction auction = service.start(service.add("lamp")).auction;

  void keep(GroupId group, const Bytes& snapshot) {
    store::DurableStore store(place.path() + "/log");
    REQUIRE(store.recover());
    const std::vector<Operation> operations{
        {Operation::Kind::meta, group, {}, true, share(wire::encode(wire::PromiseRecord{{3, {1}}}))},
        {Operation::Kind::snapshot, group, Slot{3}, false, share(Bytes(snapshot))}};
    REQUIRE(store.write(snapshot.empty() ? std::span(operations).first(1) : std::span(operations)));
    REQUIRE(store.sync());
  }
  /// Appends a log entry that raises the group's feature level.
  void raise(GroupId group, Level level) {
    wire::FullEntry full;
    full.entry.batches.emplace_back();
    full.payloads.push_back(
        share(wire::encode(wire::RequestList{{{wire::RequestKind::raise, {}, RequestNumber{level}, {}}}})));
    store::DurableStore store(place.path() + "/log");
    REQUIRE(store.recover());
    const std::vector<Operation> operations{
        {Operation::Kind::append, group, Slot{4}, false, share(wire::encode(full))}};
    REQUIRE(store.write(operations));
    REQUIRE(store.sync());
  }
  void keep_directory() { keep(kDirectoryGroup, state_of(ServiceKind::directory, service.machine.snapshot())); }
  void keep_auction() {
    keep(auction.group, state_of(ServiceKind::auction, *FloorService(auction.terms).snapshot().joined()));
  }
  /// What becomes of a command with these data.
  Failure outcome_of(const std::string& command) const {
    Context context;
    args::Command app;
    add_commands(app, context);
    REQUIRE_FALSE(app.parse(split_words(command + " --data-dir " + place.path()).value()));
    try {
      context.action();
    } catch (const Failure& failure) {
      return failure;
    }
    return {Exit::ok, ""};
  }
  std::string file() const { return place.path() + "/house.gavel"; }
};

bool says(const Failure& failure, const std::string& words) { return failure.message.find(words) != std::string::npos; }

}  // namespace

TEST_CASE("terminal: data without a directory found no cluster, and their auctions can be taken out by name") {
  Data data;
  data.keep_auction();
  const auto whole = data.outcome_of("cluster backup --to " + data.file());
  CHECK(whole.code == Exit::rejected);
  CHECK(says(whole, "does not contain the cluster's metadata"));
  CHECK_FALSE(std::filesystem::exists(data.file()));
  CHECK(data.outcome_of("cluster backup lamp --to " + data.file()).code == Exit::ok);
  CHECK(read_archive(data.file()).groups.size() == 1);
  CHECK(data.outcome_of("cluster backup vase --to " + data.file()).code == Exit::not_found);
}

TEST_CASE("terminal: an auction that ran and is not in the data is named, with why and who has it") {
  Data data;
  data.keep_directory();
  const auto never = data.outcome_of("auction history lamp");
  CHECK(never.code == Exit::not_found);
  CHECK(says(never, "had no replica of it; it ran on node-1, node-2, node-3"));
  data.keep(data.auction.group, {});
  CHECK(says(data.outcome_of("auction history lamp"), "had not finished receiving"));
  CHECK(data.outcome_of("cluster verify").code == Exit::ok);
  CHECK(data.outcome_of("cluster backup --to " + data.file()).code == Exit::ok);
}

TEST_CASE("terminal: a corrupt directory group is reported as corrupt, not as absent") {
  Data data;
  data.keep(kDirectoryGroup, "rubbish");
  const auto failure = data.outcome_of("cluster backup --to " + data.file());
  CHECK(failure.code == Exit::internal);
  CHECK(says(failure, "cannot be read"));
}

TEST_CASE("terminal: a state that cannot be read is damage, and the others are read all the same") {
  Data data;
  data.keep_directory();
  data.keep(data.auction.group, "rubbish");
  const auto damaged = data.outcome_of("auction history lamp");
  CHECK(damaged.code == Exit::not_found);
  CHECK(says(damaged, "cannot be read"));
  CHECK(data.outcome_of("cluster verify").code == Exit::internal);
  data.keep_auction();
  CHECK(data.outcome_of("auction history lamp").code == Exit::ok);
  CHECK(data.outcome_of("cluster verify").code == Exit::ok);
}

TEST_CASE("terminal: a stopped node's data of a newer level needs an upgrade, and is neither intact nor corrupt") {
  const Level level = kLevel + GENERATE(0U, 1U);
  Data data;
  data.keep_directory();
  bool is_readable = true;
  SECTION("a snapshot that this program can decode") {
    data.keep(kDirectoryGroup, state_of(ServiceKind::directory, data.service.machine.snapshot(), level));
  }
  SECTION("a snapshot with unknown fields") {
    data.keep(kDirectoryGroup, state_of(ServiceKind::directory, "unknown fields", level));
    is_readable = false;
  }
  SECTION("a level that rose after the last snapshot") { data.raise(kDirectoryGroup, level); }
  for (const std::string& command : {std::string("cluster verify"), "cluster backup --to " + data.file()}) {
    const Failure outcome = data.outcome_of(command);
    CAPTURE(level, command, outcome.message);
    CHECK(says(outcome, "upgrade gavel") == (level > kLevel));
    CHECK(outcome.code == (is_readable && level == kLevel ? Exit::ok : Exit::internal));
  }
  CHECK(std::filesystem::exists(data.file()) == (is_readable && level == kLevel));
}

}  // namespace gavel::cli
