// A node reopens a failed database if no peer sends it a copy.
#include <filesystem>
#include <thread>

#include "common/database/state_database.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/host/host_market.hpp"

namespace gavel::gateway::reopening_test {
namespace {

/// A cluster with databases on disk and the account "ann".
struct Accounts {
  explicit Accounts(std::uint64_t nodes)
      : market(nodes, [this](host::NodeSetup& setup) {
          setup.data_directory = disk.path() + "/" + setup.name;
          setup.options.compact_entries = 2;
          std::filesystem::create_directories(setup.data_directory);
        }) {
    market.greet(1, "ann");
    market.enrol(1, "ann");
    // After a snapshot that contains the account, the log cannot rebuild the database.
    const Slot enrolled = replica(1).commit();
    wait_for([&] {
      market.world.open_session(1, "ann", market.people);
      return replica(1).base() >= enrolled;
    });
  }

  const order::Replica& replica(std::uint64_t uid) { return *market.world.node(uid).replica(market.people); }
  database::StateDatabase& file(std::uint64_t uid) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): a node offers no way to break its own database.
    return dynamic_cast<database::StateDatabase&>(*const_cast<order::Replica&>(replica(uid)).file());
  }
  std::ptrdiff_t logged(std::uint64_t uid, const std::string& words) {
    return std::ranges::count_if(market.world.at(uid).notes,
                                 [&](const std::string& note) { return note.find(words) != std::string::npos; });
  }
  bool can_log_in(const std::string& who) {
    return std::holds_alternative<customers::SessionNow>(market.enter(1, who, who.front()));
  }
  /// Checkpoints and copies run in threads, so real time must pass too.
  void wait_for(const std::function<bool()>& done) {
    for (int round = 0; !done(); ++round) {
      REQUIRE(round < 2000);
      market.world.run(10ms);
      std::this_thread::sleep_for(10ms);
    }
  }

  store::Directory disk;
  Market market;
};

}  // namespace

TEST_CASE("when all replicas of a database fail together, they log SQLite's error, reopen it and lose nothing") {
  const std::uint64_t nodes = GENERATE(1U, 3U);
  Accounts accounts(nodes);
  auto& market = accounts.market;
  market.greet(1, "bob");
  market.enrol(1, "bob");
  market.world.run(1s);
  for (std::uint64_t uid = 1; uid <= nodes; ++uid) {
    accounts.file(uid).settle();
    accounts.file(uid).connection()->exec("PRAGMA query_only=ON");
  }
  market.greet(1, "cy");
  market.world.client_sends(
      1, "cy", market.order("cy", market.people, wire::encode_any(desk::Request(desk::Enrol{"cy", {kPassword}}))));
  const auto answer = market.world.next<wire::Answer>("cy");
  REQUIRE(answer);
  CHECK(answer->status == wire::AnswerStatus::lost);
  market.world.run(2s);
  CHECK(accounts.logged(1, "attempt to write a readonly database (SQLite error 8)") > 0);
  CHECK(accounts.logged(1, "has reopened its own database") == 1);
  for (const char* who : {"ann", "bob", "cy"}) CHECK(accounts.can_log_in(who));
}

TEST_CASE("a database that fails verification is kept and stays stopped, and each attempt waits twice as long") {
  Accounts accounts(1);
  auto& world = accounts.market.world;
  const auto path = accounts.file(1).condition().path;
  accounts.file(1).settle();
  accounts.file(1).connection()->exec("UPDATE gavel_place SET digest = ~digest");
  accounts.file(1).fail("a disk error");
  for (int attempt = 0; attempt < 3; ++attempt) {
    const TimePoint before = world.now().at;
    REQUIRE(world.run_until([&] { return accounts.logged(1, "restore a backup") > attempt; }, 15s));
    CHECK(world.now().at - before >= 2s * (1 << attempt));
    CHECK(accounts.replica(1).retakes_state());
  }
  SQLite::Database(path, SQLite::OPEN_READWRITE).exec("UPDATE gavel_place SET digest = ~digest");
  REQUIRE(world.run_until([&] { return accounts.replica(1).leads(); }, 25s));
  accounts.market.greet(1, "ann");
  CHECK(accounts.can_log_in("ann"));
}

TEST_CASE("a failed database is replaced with a peer's copy if there is one") {
  Accounts accounts(3);
  accounts.file(1).fail("a disk error");
  accounts.wait_for([&] { return accounts.logged(1, "replaced with a verified copy") > 0; });
  CHECK(accounts.logged(1, "no other replica has sent a copy") == 0);
  CHECK(accounts.can_log_in("ann"));
}

TEST_CASE("a database whose state differs from the majority's is never reopened") {
  Accounts accounts(1);
  accounts.file(1).discard();
  accounts.market.world.run(40s);
  CHECK(accounts.replica(1).retakes_state());
}

}  // namespace gavel::gateway::reopening_test
