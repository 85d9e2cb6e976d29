// Which backups expire, and when the latest one is in doubt.
#include "client/house/serve/backup_retention.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <sstream>

#include "client/house/serve/restic_snapshots.hpp"
#include "client/print/output.hpp"
#include "common/base/random.hpp"
#include "tests/random_cases.hpp"

namespace gavel::serve {
namespace {

using BackupNames = std::vector<std::string>;

/// A folder in which each backup is followed by the expiry. The backups are named "1", "2" and so on.
struct RetainedFolder {
  std::size_t keep = 14;
  WallTime now = WallTime{} + 20'000 * 24h;
  StoredBackups backups = {};
  int written = 0;

  /// Returns the backups that expire.
  BackupNames back_up_after(Duration wait) {
    now = now + wait;
    backups.push_back({std::to_string(++written), now, order_after(backups, now)});
    BackupNames expired;
    for (const StoredBackup& one : surplus_backups(backups, keep, now)) expired.push_back(one.name);
    std::erase_if(backups, [&](const StoredBackup& one) { return std::ranges::count(expired, one.name) > 0; });
    return expired;
  }
  void fill() {
    while (backups.size() < keep) back_up_after(24h);
  }
  bool has(int number) const { return std::ranges::count(backups, std::to_string(number), &StoredBackup::name) > 0; }
  std::ptrdiff_t count_up_to(int number) const {
    return std::ranges::count_if(backups, [number](const StoredBackup& one) { return std::stoi(one.name) <= number; });
  }
  std::string rival() const {
    const StoredBackup* found = rival_of_latest(backups, now);
    return found != nullptr ? found->name : "";
  }
};

TEST_CASE("on a steady schedule, the oldest backup expires") {
  RetainedFolder folder{.keep = GENERATE(1U, 2U, 3U, 14U)};
  folder.fill();
  for (int oldest = 1; oldest < 40; ++oldest)
    REQUIRE(folder.back_up_after(24h + oldest % 3 * 1s) == BackupNames{std::to_string(oldest)});
}

TEST_CASE("extra backups after a mistake leave that morning's backup and the history") {
  RetainedFolder folder;
  folder.fill();
  CHECK(folder.back_up_after(10h).empty());
  for (int extra = 0; extra < 12; ++extra) CHECK(folder.back_up_after(1min).empty());
  for (int extra = 0; extra < 100; ++extra) folder.back_up_after(1min);
  CHECK(folder.count_up_to(13) == 13);
  CHECK(folder.backups.size() == 27);
}

TEST_CASE("hourly backups leave the latest hours and the last of each day") {
  RetainedFolder folder{.keep = 3};
  for (int hour = 1; hour <= 4 * 24 + 10; ++hour) folder.back_up_after(1h);
  CHECK(folder.backups.size() == 5);
  for (const int hour : {71, 95, 104, 105, 106}) CHECK(folder.has(hour));
}

TEST_CASE("old backups stay while there is no surplus") {
  RetainedFolder folder{.keep = 3};
  CHECK(folder.back_up_after(0s).empty());
  CHECK(folder.back_up_after(1000 * 24h).empty());
  CHECK(folder.back_up_after(1000 * 24h).empty());
  CHECK(folder.back_up_after(1000 * 24h) == BackupNames{"1"});
}

TEST_CASE("a backup from the future expires first, and casts doubt on the order until then") {
  RetainedFolder folder{.keep = 4};
  folder.back_up_after(0s);
  folder.back_up_after(30 * 24h);
  CHECK(folder.rival().empty());
  folder.back_up_after(400 * 24h);
  folder.now = folder.now + -400 * 24h;
  CHECK(folder.rival() == "2");
  folder.back_up_after(1min);
  CHECK(folder.rival() == "3");
  CHECK(folder.back_up_after(1min) == BackupNames{"3"});
  CHECK(folder.rival().empty());
}

TEST_CASE("a backup from a clock that is behind stays, costs only one other, and casts doubt on the order") {
  RetainedFolder folder{.keep = 3};
  folder.fill();
  CHECK(folder.back_up_after(-1000 * 24h) == BackupNames{"1"});
  folder.now = folder.now + 1000 * 24h;
  CHECK(folder.rival() == "3");
}

TEST_CASE("with any clock and settings, the backups written last stay") {
  for (std::uint64_t seed = 1; seed <= random_cases(300); ++seed) {
    CAPTURE(seed);
    Random random(seed);
    RetainedFolder folder;
    for (int step = 0; step < 60; ++step) {
      if (random.chance(0.1)) folder.keep = static_cast<std::size_t>(random.between(1, 16));
      const std::size_t before = folder.backups.size();
      folder.back_up_after(random.chance(0.1) ? random.between(-900, 900) * 24h : random.between(0, 30) * 1h);
      REQUIRE(folder.backups.size() >= std::min(before + 1, folder.keep));
      REQUIRE(folder.has(folder.written));
      REQUIRE((step == 0 || folder.keep == 1 || folder.has(folder.written - 1)));
      REQUIRE(std::ranges::adjacent_find(folder.backups, std::greater_equal(), &StoredBackup::order) ==
              folder.backups.end());
      const bool has_latest_date = std::ranges::max(folder.backups, {}, &StoredBackup::date).date == folder.now;
      REQUIRE(folder.rival().empty() == has_latest_date);
    }
  }
}

TEST_CASE("exactly the latest backups and the last of each of the latest days stay") {
  for (std::uint64_t seed = 1; seed <= random_cases(120); ++seed) {
    CAPTURE(seed);
    Random random(seed);
    const int keep = static_cast<int>(random.between(1, 16));
    RetainedFolder folder{.keep = static_cast<std::size_t>(keep)};
    std::vector<int> last_of_days;
    for (int day = 0; day < 30; ++day) {
      folder.back_up_after(random.between(1, 3) * 24h);
      for (auto extra = random.chance(0.3) ? random.between(1, 20) : 0; extra > 0; --extra)
        folder.back_up_after(random.between(1s, 1min));
      last_of_days.push_back(folder.written);
      std::set<int> expected(last_of_days.end() - std::min(keep, day + 1), last_of_days.end());
      for (int number = std::max(1, folder.written - keep + 1); number <= folder.written; ++number)
        expected.insert(number);
      std::set<int> kept;
      for (const StoredBackup& one : folder.backups) kept.insert(std::stoi(one.name));
      REQUIRE(kept == expected);
    }
  }
}

/// The output of `restic snapshots --json`. The IDs are "1", "2" and so on, and each has another host and path.
struct ListedRepository {
  WallTime now = WallTime{} + 20'000 * 24h;
  cli::Row list = cli::Row::array();
  SnapshotOrigin origin{.house = "ours"};

  ResticSnapshots read() const { return read_restic_snapshots(list.dump()); }
  void copy_after(Duration wait, const std::string& kind = "backup") {
    now = now + wait;
    const std::string id = std::to_string(list.size() + 1);
    Words tags;
    std::istringstream in(next_snapshot_tags(read(), origin, now));
    for (std::string tag; std::getline(in, tag, ',');) tags.push_back(tag);
    list.push_back({{"id", id},
                    {"hostname", id},
                    {"paths", Words{"/" + id + "/" + kind + "-" + time_stamp(now)}},
                    {"tags", tags}});
  }
};

TEST_CASE("snapshots expire across hosts and paths, but never those that Gavel did not write") {
  ListedRepository repository;
  for (int day = 0; day < 4; ++day) repository.copy_after(24h);
  repository.copy_after(1h);
  repository.list.at(0).erase("tags");
  CHECK(expired_snapshots(repository.read(), 2, repository.now) == Words{"2"});
  CHECK(repository.read().houses == std::set<std::string>{"ours"});
}

TEST_CASE("partial snapshots push out no complete one, and expire with the complete ones") {
  ListedRepository repository;
  repository.copy_after(0s);
  for (int day = 0; day < 3; ++day) repository.copy_after(24h, "partial");
  CHECK(expired_snapshots(repository.read(), 2, repository.now) == Words{"2"});
  for (int day = 0; day < 2; ++day) repository.copy_after(24h);
  CHECK(expired_snapshots(repository.read(), 2, repository.now) == Words{"1", "2", "3", "4"});
}

TEST_CASE("a snapshot from the future does not push out the one that was written last") {
  ListedRepository repository;
  repository.copy_after(400 * 24h);
  repository.copy_after(-400 * 24h);
  CHECK(repository.read().complete.back().name == "2");
  CHECK(expired_snapshots(repository.read(), 1, repository.now) == Words{"1"});
}

TEST_CASE("only a cluster that writes again after its replacement causes a conflict, which lasts until a claim") {
  // Each letter is a copy by that cluster. "-" is one by version 1.5.0, and "!" is a claim by the previous writer.
  // Cluster "a" was upgraded from 1.5.0, and the others were restored.
  const auto [history, has_conflict] = GENERATE(table<std::string, bool>({{"aaa", false},
                                                                          {"aabbcc", false},
                                                                          {"-a-a", false},
                                                                          {"-a-", false},
                                                                          {"--bb", false},
                                                                          {"-b-", true},
                                                                          {"-b-bb", true},
                                                                          {"-b-b!bc", false},
                                                                          {"-b-b!-", true},
                                                                          {"aba", true},
                                                                          {"ababbb", true},
                                                                          {"abac", true},
                                                                          {"abab!b", false},
                                                                          {"aba!ac", false},
                                                                          {"abab!a", true}}));
  const Duration step = GENERATE(as<Duration>(), 1h, -1h);
  ListedRepository repository;
  SnapshotOrigin& origin = repository.origin;
  for (const char writer : history) {
    if (writer != '!') origin.cluster = writer == '-' ? "" : std::string(1, writer);
    origin.is_restored = origin.cluster > "a";
    origin.has_conflict = writer != '!' && writer != '-' && is_in_conflict(repository.read(), origin.cluster, false);
    repository.copy_after(step);
  }
  INFO(history);
  CHECK(repository.read().has_conflict() == has_conflict);
}

TEST_CASE("a replaced server notices its replacement although its own snapshots have expired") {
  ListedRepository repository;
  repository.origin.cluster = "new";
  repository.copy_after(1h);
  CHECK(is_in_conflict(repository.read(), "old", /*has_copied=*/true));
  CHECK_FALSE(is_in_conflict(repository.read(), "new", /*has_copied=*/true));
}

TEST_CASE("only another cluster's newer snapshot without a conflict shows that a house was replaced") {
  ListedRepository repository;
  const auto copy = [&repository](const char* cluster, bool has_conflict = false) {
    repository.origin = {.house = "ours", .cluster = cluster, .has_conflict = has_conflict};
    repository.copy_after(1h);
    return repository.now;
  };
  CHECK_FALSE(is_replaced(repository.read(), "old", repository.now));
  const WallTime by_old = copy("old");
  CHECK_FALSE(is_replaced(repository.read(), "old", by_old));
  CHECK_FALSE(is_replaced(repository.read(), "new", std::nullopt));
  // The machine that wrote this snapshot has since joined the restored cluster.
  CHECK_FALSE(is_replaced(repository.read(), "new", by_old));

  const WallTime by_new = copy("new");
  CHECK(is_replaced(repository.read(), "old", by_old));
  CHECK(is_replaced(repository.read(), "old", std::nullopt));
  CHECK_FALSE(is_replaced(repository.read(), "new", by_new));
  copy("old", /*has_conflict=*/true);
  CHECK_FALSE(is_replaced(repository.read(), "new", by_new));
}

TEST_CASE("an unreadable list of snapshots is not taken for an empty repository") {
  CHECK(read_restic_snapshots("[]a warning").houses.empty());
  for (const char* text : {"", "[{", R"([{"tags": ["gavel-house=ours"]}])"})
    CHECK_THROWS_AS(read_restic_snapshots(text), cli::Failure);
}

}  // namespace
}  // namespace gavel::serve
