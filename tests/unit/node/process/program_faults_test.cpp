// How the node's process copes with an unread log, a failed disk and its own pauses.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <catch2/catch.hpp>
#include <filesystem>
#include <thread>

#include "common/process/log_output.hpp"
#include "node/host/delay_meter.hpp"
#include "node/process/disk/data_directory.hpp"
#include "node/process/disk/disk_recovery.hpp"
#include "node/process/settings/settings.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::node::faults_test {
namespace {

struct FailedDisk {
  FailedDisk() {
    settings.data_directory = path;
    REQUIRE(DataDirectory::open(settings));
    recovery.on_opened();
    recovery.on_failure(now);
  }
  /// Waits for the delay, and for the result of one test write.
  bool restarts() {
    CHECK_FALSE(recovery.restart_is_due(now + recovery.delay() - 1ms));
    now += recovery.delay();
    for (int i = 0; i < 30'000 && recovery.obstacle().empty(); ++i) {
      if (recovery.restart_is_due(now)) return true;
      std::this_thread::sleep_for(1ms);
    }
    return false;
  }

  store::Directory parent;
  std::string path = parent.path() + "/data";
  Settings settings;
  DiskRecovery recovery{path};
  TimePoint now;
};

/// The sampler's highest estimate within 30 s, for a process that is paused at the start of each period.
std::uint64_t highest_estimate(Duration pause, Duration period) {
  host::PauseSampler sampler;
  std::uint64_t highest = 0;
  for (TimePoint now; now < TimePoint(30s);) {
    now = sampler.sample(now);
    now += std::max(pause - now.time_since_epoch() % period, Duration{});
    highest = std::max(highest, sampler.percent());
  }
  return highest;
}

}  // namespace

TEST_CASE("an unread log drops and counts its oldest lines, and still delivers the last one") {
  constexpr std::uint64_t kLines = 20'000;
  std::array<int, 2> ends{};
  REQUIRE(::pipe2(ends.data(), GENERATE(0, O_NONBLOCK)) == 0);
  LogOutput output(ends[1]);
  for (std::uint64_t i = 1; i < kLines; ++i) output.write(std::string(100, 'x') + "\n");
  output.write("fatal\n");
  REQUIRE(output.flush());

  std::string text(2 * LogOutput::kQueueBytes, '\0');
  text.resize(static_cast<std::size_t>(::read(ends[0], text.data(), text.size())));
  CHECK(text.ends_with("x\nfatal\n"));
  CHECK(output.dropped_lines() > 0);
  CHECK(static_cast<std::uint64_t>(std::ranges::count(text, '\n')) + output.dropped_lines() == kLines);
  for (const int fd : ends) ::close(fd);
}

TEST_CASE("restarts after disk errors back off to a minute, and start over once the disk is stable") {
  FailedDisk disk;
  for (const int seconds : {1, 2, 4, 8, 16, 32, 60, 60}) {
    CHECK(disk.recovery.delay() / 1s == seconds);
    REQUIRE(disk.restarts());
    CHECK_FALSE(disk.recovery.restart_is_due(disk.now + 1h));
    disk.recovery.on_failure(disk.now);
  }
  disk.recovery.on_failure(disk.now + 1h);
  CHECK(disk.recovery.delay() == 1s);
}

TEST_CASE("a node does not restart by itself on a data directory that is missing or was replaced") {
  FailedDisk disk;
  std::filesystem::rename(disk.path, disk.path + ".old");
  SECTION("missing") {
    CHECK_FALSE(DataDirectory::open(disk.settings, {}, false, true));
    CHECK_FALSE(std::filesystem::exists(disk.path));
  }
  SECTION("unmounted") { std::filesystem::create_directory(disk.path); }
  SECTION("replaced") {
    std::filesystem::copy(disk.path + ".old", disk.path, std::filesystem::copy_options::recursive);
  }
  CHECK_FALSE(disk.restarts());
  CHECK_THAT(disk.recovery.obstacle(), Catch::Matchers::Contains("deleted, replaced or unmounted"));
}

TEST_CASE("a process that is paused 95% of the time notices it, but one long pause does not count") {
  for (const Duration period : {60ms, 100ms, 200ms, 1000ms, 2000ms})
    CHECK(highest_estimate(period * 95 / 100, period) >= 70);
  CHECK(highest_estimate(20s, 1h) <= 10);
  CHECK(highest_estimate(8ms, 20ms) == 0);
}

}  // namespace gavel::node::faults_test
