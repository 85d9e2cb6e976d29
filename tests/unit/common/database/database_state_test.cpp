#include <catch2/catch.hpp>
#include <chrono>
#include <functional>
#include <thread>

#include "common/database/state_database.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::database {
namespace {

using namespace std::chrono_literals;
using store::Directory;

void wait_for(const std::function<bool()>& done) {
  const auto end = std::chrono::steady_clock::now() + 20s;
  while (!done()) {
    REQUIRE(std::chrono::steady_clock::now() < end);
    std::this_thread::sleep_for(1ms);
  }
}

// A list of numbers: the service of these tests. Its digest is their sum.
struct Numbers {
  explicit Numbers(const std::string& directory) : state(directory, "numbers-7") {}

  Result<void> open(const Place& place) {
    auto opened = state.open(place);
    if (opened) state.connection()->exec("CREATE TABLE IF NOT EXISTS numbers (number INTEGER)");
    return opened;
  }
  std::int64_t sum() {
    return state.connection()->execAndGet("SELECT coalesce(sum(number), 0) FROM numbers").getInt64();
  }
  std::int64_t count() { return state.connection()->execAndGet("SELECT count(*) FROM numbers").getInt64(); }
  Bytes apply(std::uint64_t slot, std::int64_t number, Level level = kLevel) {
    if (auto known = state.repeat(Slot{slot})) return known->reply;
    state.begin();
    state.connection()->exec("INSERT INTO numbers VALUES (" + std::to_string(number) + ")");
    const auto total = sum();
    state.note(Slot{slot},
               {std::to_string(total), {{"added", "topic", true}}, Digest{static_cast<std::uint64_t>(total)}}, level);
    return std::to_string(total);
  }
  void fill(std::uint64_t from, std::uint64_t upto) {
    for (auto slot = from; slot <= upto; ++slot) {
      apply(slot, 1);
      apply(slot, 2);
      state.settle();
    }
  }

  StateDatabase state;
};

/// Takes a copy as another replica would, in pieces of that many bytes.
void hand_over(const order::StateCopy& copy, StateDatabase& to, std::size_t piece) {
  wait_for([&] { return copy.extent().has_value(); });
  const auto extent = *copy.extent();
  for (std::uint64_t at = 0; at < extent.size; at += piece) {
    to.receive(at, copy.read(at, piece));
    if (at == 0) to.receive(at, copy.read(at, piece));  // a piece that comes twice
  }
  wait_for([&] { return to.received().has_value(); });
  CHECK(to.received() == extent.digest);
}

}  // namespace

TEST_CASE("a file that is ahead of the log answers repeated commands as before, and changes nothing") {
  const Directory directory;
  {
    Numbers numbers(directory.path());
    REQUIRE(numbers.open({}));
    numbers.fill(1, 5);
    numbers.apply(6, 100);  // not settled: a crash takes it
  }
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({Slot{3}, Digest{9}}));
  CHECK(numbers.state.place() == Place{Slot{3}, Digest{9}});
  CHECK(numbers.state.copy() == nullptr);
  const auto first = numbers.state.repeat(Slot{4});
  REQUIRE(first);
  CHECK(first->reply == "10");
  CHECK(first->events == Events{{"added", "topic", true}});
  CHECK(first->digest == Digest{10});
  CHECK(numbers.apply(4, 2) == "12");
  CHECK(numbers.apply(5, 1) == "13");
  CHECK(numbers.apply(5, 2) == "15");
  CHECK(numbers.count() == 10);
  CHECK(numbers.apply(6, 7) == "22");
  numbers.state.settle();
  CHECK(numbers.count() == 11);
}

TEST_CASE("the commands of an entry share rows from level 3 on, and each is repeated with its own response") {
  const Level level = GENERATE(Level{2}, Level{3});
  const Directory directory;
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({}));
  for (int i = 0; i < 70; ++i) numbers.apply(1, 1, level);
  numbers.apply(2, 1, level);
  numbers.state.settle();
  CHECK(numbers.state.connection()->execAndGet("SELECT count(*) FROM gavel_answers").getInt() == (level < 3 ? 71 : 4));
  REQUIRE(numbers.open({}));
  for (std::uint64_t i = 1; i <= 71; ++i) {
    const auto known = numbers.state.repeat(Slot{i <= 70 ? 1U : 2U});
    REQUIRE(known);
    CHECK(known->reply == std::to_string(i));
    CHECK(known->events == Events{{"added", "topic", true}});
    CHECK(known->digest == Digest{i});
  }
  CHECK_THROWS_AS(numbers.state.repeat(Slot{2}), SQLite::Exception);
}

TEST_CASE("a quiet transaction is committed immediately, and a busy one after a while") {
  const Directory directory;
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({}));
  const auto commits = [&] {
    numbers.state.settle_if_due();
    return place_in(numbers.state.condition().path) == numbers.state.place();
  };
  numbers.apply(1, 1);
  CHECK(commits());
  const auto begun = std::chrono::steady_clock::now();
  for (int i = 0; i < 100; ++i) numbers.apply(2, 1);
  wait_for(commits);
  CHECK(std::chrono::steady_clock::now() - begun >= 1s);
}

TEST_CASE("a log that begins where the file never was is refused, with both named") {
  const Directory directory;
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({}));
  numbers.fill(1, 2);
  const auto opened = numbers.open({Slot{2}, Digest{77}});
  REQUIRE_FALSE(opened);
  CHECK(opened.error().message.find("numbers-7.1.db") != std::string::npos);
  CHECK(opened.error().message.find("log index 2") != std::string::npos);
}

TEST_CASE("answers are kept as long as the log may repeat their commands") {
  const Directory directory;
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({}));
  numbers.fill(1, 5);
  numbers.state.keep();
  wait_for([&] { return numbers.state.kept(); });
  numbers.state.forget(Slot{4});
  numbers.fill(6, 6);
  CHECK(numbers.state.connection()->execAndGet("SELECT count(*) FROM gavel_answers").getInt() == 2);
  CHECK_FALSE(numbers.open({Slot{3}, Digest{9}}));
  REQUIRE(numbers.open({Slot{4}, Digest{12}}));
  CHECK(numbers.apply(5, 0) == "13");
}

TEST_CASE("a copy shows the state as it was when it began, whatever is written meanwhile") {
  const Directory one;
  const Directory other;
  Numbers from(one.path());
  REQUIRE(from.open({}));
  from.fill(1, 2000);
  const auto place = from.state.place();
  const auto copy = from.state.copy();
  REQUIRE(copy);
  from.fill(2001, 2400);

  Numbers to(other.path());
  REQUIRE(to.open({}));
  to.fill(1, 3);
  hand_over(*copy, to.state, 10'000);
  REQUIRE(to.open(place));
  CHECK(to.count() == 4000);
  CHECK(to.apply(2001, 1) == "6001");

  SECTION("the file of before stays until the log begins with the copy for good") {
    REQUIRE(to.open({Slot{3}, Digest{9}}));
    CHECK(to.apply(4, 1) == "10");
  }
  SECTION("... and then goes") {
    to.state.settle();
    to.state.forget(Slot{2000});
    to.fill(2002, 2002);
    CHECK_FALSE(to.open({Slot{3}, Digest{9}}));
  }
}

TEST_CASE("once repeated answers were read, the write-ahead log begins anew and does not grow") {
  const Directory directory;
  {
    Numbers numbers(directory.path());
    REQUIRE(numbers.open({}));
    numbers.fill(1, 5);
  }
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({Slot{3}, Digest{9}}));
  numbers.fill(4, 5);
  std::uintmax_t longest = 0;
  for (std::uint64_t round = 0; round < 8; ++round) {
    numbers.fill(6 + 50 * round, 55 + 50 * round);
    numbers.state.keep();
    wait_for([&] { return numbers.state.kept(); });
    const auto size = std::filesystem::file_size(directory.path() + "/numbers-7.1.db-wal");
    if (round == 1) longest = 2 * size;
    if (round > 1) CHECK(size <= longest);
  }
}

TEST_CASE("nobody but its owner reads a database, its write-ahead log or a copy") {
  const Directory one;
  const Directory other;
  Numbers from(one.path());
  REQUIRE(from.open({}));
  from.fill(1, 3);
  const auto copy = from.state.copy();
  REQUIRE(copy);
  Numbers to(other.path());
  REQUIRE(to.open({}));
  hand_over(*copy, to.state, 10'000);
  std::size_t files = 0;
  for (const auto* directory : {&one, &other})
    for (const auto& entry : std::filesystem::directory_iterator(directory->path())) {
      INFO(entry.path());
      CHECK((entry.status().permissions() & std::filesystem::perms::others_all) == std::filesystem::perms::none);
      ++files;
    }
  CHECK(files >= 6);
}

TEST_CASE("half a copy is never taken for a file") {
  const Directory one;
  const Directory other;
  Numbers from(one.path());
  REQUIRE(from.open({}));
  from.fill(1, 500);
  const auto copy = from.state.copy();
  REQUIRE(copy);
  wait_for([&] { return copy->extent().has_value(); });
  {
    Numbers to(other.path());
    REQUIRE(to.open({}));
    to.fill(1, 3);
    to.state.receive(0, copy->read(0, copy->extent()->size / 2));
  }
  Numbers to(other.path());
  REQUIRE(to.open({Slot{3}, Digest{9}}));
  CHECK(to.count() == 6);
  CHECK(to.apply(4, 1) == "10");
}

TEST_CASE("a state goes on from the copy that a backup brought, and from no other") {
  const Directory from, to;
  Numbers numbers(from.path());
  REQUIRE(numbers.open({}));
  numbers.fill(1, 3);
  const Place place = numbers.state.place();
  const auto copy = numbers.state.copy();
  REQUIRE(copy);
  wait_for([&] { return copy->extent().has_value(); });
  const auto waiting = StateDatabase::backup_path(to.path(), "numbers-7");
  store::write_file(waiting, copy->read(0, copy->extent()->size));
  CHECK(place_in(waiting) == place);
  CHECK_FALSE(place_in(to.path() + "/no-file"));

  {
    Numbers founded(to.path());
    REQUIRE(founded.open({}));  // a new group has nothing of it
    CHECK(founded.count() == 0);
    CHECK_FALSE(std::filesystem::exists(waiting));
  }
  StateDatabase::remove_all(to.path(), "numbers-7");
  store::write_file(waiting, copy->read(0, copy->extent()->size));
  Numbers restored(to.path());
  REQUIRE(restored.open(place));
  CHECK(restored.count() == 6);
  CHECK_FALSE(std::filesystem::exists(waiting));
  CHECK(restored.apply(1'000'000, 5) == "14");  // far above the slots that the backup has
  restored.state.settle();
  CHECK(restored.state.copy());
}

TEST_CASE("the write-ahead log does not grow for ever under a steady load") {
  const Directory directory;
  Numbers numbers(directory.path());
  REQUIRE(numbers.open({}));
  auto& database = *numbers.state.connection();
  database.exec("CREATE TABLE pages (number INTEGER PRIMARY KEY, bytes BLOB)");
  constexpr std::uint64_t kWritten = std::uint64_t{1} << 30U;
  std::uint64_t most = 0;
  for (std::uint64_t slot = 1; slot <= kWritten >> 20U; ++slot) {
    numbers.state.repeat(Slot{slot});
    numbers.state.begin();
    database.exec(
        "INSERT OR REPLACE INTO pages WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE "
        "i < 256) SELECT i, zeroblob(4000) FROM n");
    numbers.state.note(Slot{slot}, {"", {}, Digest{slot}});
    numbers.state.settle();
    most = std::max<std::uint64_t>(most, std::filesystem::file_size(directory.path() + "/numbers-7.1.db-wal"));
  }
  CHECK_FALSE(numbers.state.failed());
  CHECK(most < kWritten / 4);
}

}  // namespace gavel::database
