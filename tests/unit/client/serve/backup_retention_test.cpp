// Which backups expire, and when the latest one is in doubt.
#include "client/serve/backup_retention.hpp"

#include <algorithm>
#include <catch2/catch.hpp>

#include "common/base/random.hpp"
#include "tests/random_cases.hpp"

namespace gavel::serve {
namespace {

using BackupNames = std::vector<std::string>;

/// A folder in which each backup is followed by the expiry. The backups are named "1", "2" and so on.
struct RetainedFolder {
  std::size_t keep = 14;
  Duration interval = 24h;
  WallTime now = WallTime{} + 20'000 * 24h;
  StoredBackups backups = {};
  int written = 0;

  /// Returns the backups that expire.
  BackupNames back_up_after(Duration wait) {
    now = now + wait;
    backups.push_back({std::to_string(++written), now, order_after(backups, now), interval});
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
  RetainedFolder folder{.keep = GENERATE(1U, 2U, 3U, 14U), .interval = GENERATE(Duration(24h), Duration{})};
  folder.fill();
  for (int oldest = 1; oldest < 40; ++oldest)
    REQUIRE(folder.back_up_after(24h + oldest % 3 * 1s) == BackupNames{std::to_string(oldest)});
}

TEST_CASE("retries replace each other, and cost one backup of the history") {
  RetainedFolder folder;
  folder.fill();
  for (int retry = 0; retry < 100; ++retry) folder.back_up_after(1min);
  CHECK(folder.count_up_to(13) == 12);
  CHECK((folder.has(113) && folder.has(114)));
}

TEST_CASE("after a change to a shorter interval, the earlier backups last as long as they were meant to") {
  RetainedFolder folder;
  folder.fill();
  folder.interval = 1h;
  for (int hour = 0; hour < 20; ++hour) folder.back_up_after(1h);
  CHECK(folder.count_up_to(14) == 12);
  for (int hour = 0; hour < 14 * 24; ++hour) folder.back_up_after(1h);
  CHECK(folder.now - folder.backups.front().date == 13h);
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

TEST_CASE("a backup from a clock that is behind is spared as the latest, and casts doubt on the order") {
  RetainedFolder folder{.keep = 3};
  folder.fill();
  CHECK(folder.back_up_after(-1000 * 24h) == BackupNames{"1"});
  folder.now = folder.now + 1000 * 24h;
  CHECK(folder.rival() == "3");
}

TEST_CASE("the largest settings do not overflow") {
  RetainedFolder folder{.keep = 3, .interval = Duration::max()};
  folder.fill();
  folder.back_up_after(1min);
  CHECK(folder.back_up_after(1min) == BackupNames{"3"});
}

TEST_CASE("with any clock and settings, only the surplus expires, and the backups written last stay") {
  for (std::uint64_t seed = 1; seed <= random_cases(300); ++seed) {
    CAPTURE(seed);
    Random random(seed);
    RetainedFolder folder;
    for (int step = 0; step < 60; ++step) {
      if (random.chance(0.1)) folder.keep = static_cast<std::size_t>(random.between(1, 16));
      if (random.chance(0.1)) folder.interval = random.between(0, 48) * 1h;
      const std::size_t before = folder.backups.size();
      folder.back_up_after(random.chance(0.1) ? random.between(-900, 900) * 24h : random.between(0, 30) * 1h);
      REQUIRE(folder.backups.size() == std::min(before + 1, folder.keep));
      REQUIRE(folder.has(folder.written));
      REQUIRE((step == 0 || folder.keep == 1 || folder.has(folder.written - 1)));
      REQUIRE(std::ranges::adjacent_find(folder.backups, std::greater_equal(), &StoredBackup::order) ==
              folder.backups.end());
      const bool has_latest_date = std::ranges::max(folder.backups, {}, &StoredBackup::date).date == folder.now;
      REQUIRE(folder.rival().empty() == has_latest_date);
    }
  }
}

TEST_CASE("extra backups on any days leave a history that spans most of the schedule") {
  for (std::uint64_t seed = 1; seed <= random_cases(120); ++seed) {
    CAPTURE(seed);
    Random random(seed);
    RetainedFolder folder{.keep = static_cast<std::size_t>(random.between(7, 16))};
    const Duration schedule = static_cast<int>(folder.keep) * 24h;
    folder.fill();
    for (int day = 0; day < 40; ++day) {
      folder.back_up_after(24h);
      for (auto extra = random.chance(0.3) ? random.between(1, 20) : 0; extra > 0; --extra)
        folder.back_up_after(random.between(1s, 1min));
      const Duration span = folder.now - folder.backups.front().date;
      REQUIRE(span >= schedule / 2);
      REQUIRE(span <= schedule + 24h);
    }
  }
}

}  // namespace
}  // namespace gavel::serve
