// The group's time, when members' system clocks are wrong.
#include <dlfcn.h>

#include <catch2/catch.hpp>
#include <ctime>

#include "common/group/member_clock.hpp"
#include "tests/unit/common/group/group_leases.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group::clock_test {
/// Added to the system clock while a member runs.
thread_local std::chrono::seconds shift{};
}  // namespace gavel::group::clock_test

extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
  static const auto kOriginal = reinterpret_cast<decltype(&clock_gettime)>(::dlsym(RTLD_NEXT, "clock_gettime"));
  const int result = kOriginal(clock, time);
  if (clock == CLOCK_REALTIME) time->tv_sec += gavel::group::clock_test::shift.count();
  return result;
}

namespace gavel::group::clock_test {
namespace {

struct WrongClocks : Members {
  WrongClocks() : Members(3, 0) {
    make_machine = [] { return std::make_unique<Leases>(); };
    before_turn = [this](std::size_t i) { shift = errors.at(i); };
    adjust = [this](Settings& settings) {
      settings.name = name;
      settings.order = policy;
      settings.log = [this](const std::string& note) { notes += note + "\n"; };
    };
    tell({0, 1, 2});
  }
  ~WrongClocks() { shift = {}; }
  WrongClocks(const WrongClocks&) = delete;
  WrongClocks& operator=(const WrongClocks&) = delete;

  void start_all() {
    for (std::size_t i = 0; i < 3; ++i) start(i);
  }
  void kill_all() {
    for (std::size_t i = 0; i < 3; ++i) kill(i);
  }
  /// Whether a command through this member gets the true time plus `expected`, within a minute.
  bool has_time(std::size_t via, Duration expected = {}) {
    const WallTime time = Leases::time_in(ask(via, Leases::grant(0, {})));
    shift = {};
    return std::chrono::abs(time - bus::wall_now() - expected) < 1min;
  }

  std::array<std::chrono::seconds, 3> errors{};
  std::string name = "group";
  wire::Policy policy = wire::Policy::sequencer;
  std::string notes;
};

}  // namespace

TEST_CASE_METHOD(WrongClocks, "one wrong clock does not set a new group's time, even the founder's") {
  std::size_t wrong = 0;
  std::chrono::seconds error{};
  std::tie(wrong, error) = GENERATE(table<std::size_t, std::chrono::seconds>({{0, 1h}, {0, -1h}, {2, 1h}}));
  policy = GENERATE(wire::Policy::sequencer, wire::Policy::raft, wire::Policy::rotating);
  errors.at(wrong) = error;
  start_all();
  for (std::size_t i = 0; i < 6; ++i) CHECK(has_time(i % 3));
  CHECK(
      until([&] { return notes.find(error > 0s ? " s ahead of the group's time" : " s behind the") != Bytes::npos; }));
  CHECK(until([&] { return at(wrong).trouble().empty(); }));
}

TEST_CASE_METHOD(WrongClocks, "a leader's clock that jumps ends no lease, and neither does a restart with that clock") {
  start_all();
  ask(0, Leases::grant(1, 10min));
  const std::size_t fast = leader();
  errors.at(fast) = 1h;
  CHECK(has_time(fast));
  kill(fast);
  start(fast);
  CHECK(has_time(fast));
  kill_all();
  start_all();
  CHECK(has_time(fast));

  kill_all();  // Of two clocks that disagree, the earlier one counts.
  start(fast);
  start((fast + 1) % 3);
  CHECK(has_time(fast));
  CHECK(Leases::of(at(fast).machine()).open.size() == 1);
}

TEST_CASE_METHOD(WrongClocks, "a restored member's clock does not set the time alone") {
  start_all();
  ask(0, Leases::grant(1, 10min));
  kill_all();
  const store::Directory folder;
  Settings settings{.data = data(0), .members = {}, .self = {}};
  REQUIRE(write_backup(backup_stopped_member(settings, make_machine()).value(), folder.path() + "/backup"));
  for (std::size_t i = 0; i < 3; ++i) fs::remove_all(data(i));
  settings.name = name = "restored";
  REQUIRE(restore_backup(folder.path() + "/backup", settings, make_machine()));
  errors = {1h, 0s, 0s};
  start(0);
  until([alone = bus::steady_now() + 700ms] { return bus::steady_now() > alone; });
  start(1);
  start(2);
  CHECK(has_time(0));
  CHECK(Leases::of(at(0).machine()).open.size() == 1);
}

TEST_CASE_METHOD(WrongClocks, "a group that was down for 100 days continues, and its leases have expired") {
  constexpr std::chrono::days kDown{100};
  const bool alone = GENERATE(false, true);
  const auto start_listed = [&] { alone ? start(0) : start_all(); };
  if (alone) tell({0});
  start_listed();
  ask(0, Leases::grant(1, 10min));
  kill_all();
  errors.fill(kDown);
  start_listed();
  CHECK(until([&] { return Leases::of(at(0).machine()).expired == 1; }));
  CHECK(has_time(0, kDown));
}

TEST_CASE("a member uses its own clock only beside a release that does not share the time") {
  const Level level = GENERATE(kSharesClock - 1, kSharesClock);
  const auto addresses = free_addresses(3);
  const wire::Member self{Uid{1}, Incarnation{1}};
  const auto ignore = [](const std::string& /*note*/, LogLevel /*level*/) {};
  Attendance attendance(Seats::at(addresses, addresses[0]).value(), self, {}, "group", ignore);
  bus::BusOptions options;
  options.self = self.uid;
  options.incarnation = self.incarnation;
  options.listen = addresses[0];
  options.beacon.enabled = false;
  const auto bus = std::move(bus::Bus::open(options).value());
  attendance.use(*bus);
  order::Recovered recovered;
  recovered.snapshot = order::genesis({{Uid{1}, Uid{2}, Uid{3}}, {}}, Leases());
  const order::Replica replica({.options = {}, .group = GroupId{7}, .self = self}, recovered,
                               std::make_unique<Leases>(), bus::now());

  const bus::Endpoints at = attendance.seats().all()[1].at;
  Standing standing;
  standing.level = level;
  const wire::Beacon silent{Uid{2}, Incarnation{1}, "", at.pub, at.peer, at.client, true, 0, wire::encode(standing)};
  REQUIRE(attendance.hear({silent.uid, silent.incarnation}, silent, &replica));
  MemberClock clock("group", self, attendance, ignore);
  clock.begin(replica, *bus);
  CHECK(clock.now().sure == (level < kSharesClock));
}

}  // namespace gavel::group::clock_test
