// Timers on hosts with real sockets and disks.
#include <catch2/catch.hpp>

#include "common/wire/limits.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/common/group/group_leases.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group::timers_test {
namespace {

void start_leases(Members& members) {
  members.make_machine = [] { return std::make_unique<Leases>(); };
  members.tell({0, 1, 2});
  for (std::size_t i = 0; i < 3; ++i) members.start(i);
}

const Leases::State& state_at(Members& members, std::size_t i) { return Leases::of(members.at(i).machine()); }

}  // namespace

TEST_CASE(
    "10,000 leases expire once and never early, through a failover, a snapshot transfer, a restart and a restore") {
  constexpr std::uint64_t kWave = 2000;
  constexpr Duration kStep = 250us;
  Members members(3, 0);
  std::string name = "group";
  std::map<std::uint64_t, std::set<Slot>> expiries;  // A restarted member repeats events, at the same log index.
  std::uint64_t early = 0;
  std::vector<WallTime> deadlines;
  bool installed = false;
  const wire::Policy policy = GENERATE(
      take(runs_fewer_cases() ? 1 : 3, values({wire::Policy::sequencer, wire::Policy::raft, wire::Policy::rotating})));
  members.adjust = [&](Settings& settings) {
    settings.name = name;
    settings.order = policy;
    settings.options.compact_entries = 16;
    settings.options.retained_entries = 0;
    settings.log = [&](const std::string& note) { installed = installed || note.starts_with("installs the snapshot"); };
    settings.on_event = [&](const order::Happened& event) {
      const std::uint64_t id = std::stoull(event.event.body);
      expiries[id].insert(event.slot);
      // The group's time is within half a second of the system clocks, and in this process much closer.
      if (id < deadlines.size() && bus::wall_now() + 100ms < deadlines[id]) ++early;
    };
  };
  const auto grant = [&](std::size_t via, Duration first) {
    const WallTime time = Leases::time_in(members.ask(via, Leases::grant(kWave, first, kStep)));
    for (Duration length = first; length < first + kStep * kWave; length += kStep) deadlines.push_back(time + length);
  };
  const auto await = [&](std::size_t at, std::uint64_t expired) {
    REQUIRE(members.until([&] { return state_at(members, at).expired >= expired; }));
  };
  start_leases(members);
  grant(0, 200ms);
  await(0, kWave);

  const std::size_t killed = members.leader();
  const std::size_t survivor = (killed + 1) % 3;
  grant(survivor, 200ms);
  await(survivor, kWave + 1);
  members.kill(killed);
  await(survivor, 2 * kWave);

  for (int i = 0; i < 32; ++i) members.ask(survivor, Leases::grant(0, {}));
  grant(survivor, 400ms);
  installed = false;
  members.start(killed);
  await(killed, 3 * kWave);
  CHECK(installed);

  grant(0, 200ms);
  await(0, 3 * kWave + 1);
  for (std::size_t i = 0; i < 3; ++i) members.kill(i);
  for (std::size_t i = 0; i < 3; ++i) members.start(i);
  await(0, 4 * kWave);

  grant(0, 1s);
  for (std::size_t i = 0; i < 3; ++i) members.kill(i);
  const store::Directory folder;
  const std::string file = folder.path() + "/backup";
  Settings settings{.data = members.data(0), .members = {}, .self = {}};
  REQUIRE(write_backup(backup_stopped_member(settings, std::make_unique<Leases>()).value(), file));
  for (std::size_t i = 0; i < 3; ++i) fs::remove_all(members.data(i));
  settings.name = name = "restored";
  REQUIRE(restore_backup(file, settings, std::make_unique<Leases>()));
  start_leases(members);
  for (std::size_t i = 0; i < 3; ++i) await(i, 5 * kWave);

  CHECK(expiries.size() == 10'000);
  CHECK(std::ranges::all_of(expiries, [](const auto& lease) { return lease.second.size() == 1; }));
  CHECK(early == 0);
  for (std::size_t i = 0; i < 3; ++i) CHECK(state_at(members, i).expired == 10'000);
}

TEST_CASE("a host wakes for a deadline, and writes nothing before or after it") {
  Members members(1, 0);
  members.make_machine = [] { return std::make_unique<Leases>(); };
  members.start(0);
  members.ask(0, Leases::grant(2, 300ms, 1h));
  const Slot granted = members.at(0).status().applied;
  const TimePoint end = bus::steady_now() + 20s;
  while (state_at(members, 0).expired == 0 && bus::steady_now() < end) REQUIRE(members.at(0).poll(1h));
  members.until([idle = bus::steady_now() + 500ms] { return bus::steady_now() > idle; });
  CHECK(state_at(members, 0).expired == 1);
  CHECK(members.at(0).status().applied == granted.next());
}

TEST_CASE("a deadline command above the limit is reported, and the member keeps serving") {
  struct Wordy : Leases {
    Bytes deadline_command() const override { return Bytes(wire::kMaxRequestBytes + 1, 'x'); }
  };
  Members members(1, 0);
  members.make_machine = [] { return std::make_unique<Wordy>(); };
  members.start(0);
  members.ask(0, Leases::grant(1, 10ms));
  REQUIRE(members.until([&] { return !members.at(0).trouble().empty(); }));
  CHECK_THAT(members.at(0).trouble(), Catch::Contains("deadline_command() exceeds 64 KiB"));
  members.ask(0, Leases::grant(0, {}));
  CHECK(members.until([&] { return members.at(0).trouble().empty(); }));
}

}  // namespace gavel::group::timers_test
