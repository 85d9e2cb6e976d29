#include <catch2/catch.hpp>

#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order {
namespace {

/// The group compacts its log several times between two comparisons of digests.
struct CopyingGroup {
  void write(std::uint64_t gateway, int entries) {
    for (int i = 0; i < entries; ++i) REQUIRE(pipe.propose(gateway, "x"));
  }

  /// The leader becomes corrupt, and the `lagging` replicas copy its snapshot before the first comparison.
  void copy_corrupt_leader(const std::vector<std::uint64_t>& voters, const std::vector<std::uint64_t>& lagging) {
    const std::uint64_t leader = voters.back();
    pipe.found(voters, wire::Policy::sequencer, level);
    REQUIRE(pipe.until([&] { return pipe.leader() == leader; }));
    write(leader, 1);
    for (const auto uid : lagging) pipe.crash(uid);
    pipe[leader].machine->corrupt();
    write(leader, 40);
    pipe.lose([leader](std::uint64_t from, std::uint64_t to, const wire::OrderMessage& /*message*/) {
      return from != leader && to != leader;
    });
    for (const auto uid : lagging) {
      pipe.start(uid);
      REQUIRE(pipe.until([&] { return is_corrupt(uid); }));
    }
    pipe.lose({});
    pipe.run(1s);
  }

  bool is_corrupt(std::uint64_t uid) { return pipe[uid].machine->list().find('?') != Bytes::npos; }

  Level level = kLevel;
  Pipe pipe{Options{.compact_entries = 8, .retained_entries = 2, .digest_interval = 64}};
};

}  // namespace

TEST_CASE_METHOD(CopyingGroup, "two copies of a corrupt state do not outvote two intact replicas") {
  copy_corrupt_leader({1, 2, 3, 4, 5}, {1, 2});
  for (int i = 0; i < 300; ++i) pipe.propose(3, "x", 1s);
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  for (std::uint64_t uid = 1; uid <= 5; ++uid) CHECK_FALSE(is_corrupt(uid));
}

TEST_CASE_METHOD(CopyingGroup, "the last intact replica is kept, and the difference is reported") {
  copy_corrupt_leader({1, 2, 3}, {1});
  write(3, 150);
  pipe.run(2s);
  CHECK_FALSE(is_corrupt(2));
  CHECK(pipe[1].noted("too few replicas"));
}

TEST_CASE_METHOD(CopyingGroup, "a copy that restarts does not outvote the last intact replica") {
  copy_corrupt_leader({1, 2, 3}, {1});
  for (int restart = 0; restart < 2; ++restart) {
    pipe.crash(1);
    pipe.start(1);
    write(3, 150);
    pipe.run(2s);
    CHECK_FALSE(is_corrupt(2));
  }
}

TEST_CASE_METHOD(CopyingGroup, "the last intact replica is not outvoted after it was down") {
  copy_corrupt_leader({1, 2, 3}, {1});
  write(3, GENERATE(0, 40));
  pipe.crash(2);
  pipe.run(GENERATE(10ms, 2000ms));
  pipe.start(2);
  pipe.run(2s);
  write(3, 150);
  pipe.run(2s);
  CHECK_FALSE(is_corrupt(2));
}

TEST_CASE_METHOD(CopyingGroup, "below level 5, a copy stores nothing that an older node cannot read") {
  level = 4;
  copy_corrupt_leader({1, 2, 3}, {1});
  write(3, 150);
  CHECK_FALSE(is_corrupt(2));
  CHECK_FALSE(pipe[1].disk.copied_from.has_value());
}

TEST_CASE_METHOD(CopyingGroup, "replicas that all copied one founder outvote it when it becomes corrupt later") {
  pipe.found({3}, wire::Policy::sequencer, level);
  write(3, 20);
  pipe.add_blank(1);
  pipe.add_blank(2);
  for (std::uint64_t uid = 1; uid <= 3; ++uid) pipe.step(uid, SetGoal{{{Uid{1}, Uid{2}, Uid{3}}, {}}});
  pipe.run(3s);
  write(1, GENERATE(0, 64));
  pipe.run(1s);
  pipe[3].machine->corrupt();
  write(1, 150);
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  CHECK_FALSE(is_corrupt(3));
  CHECK_FALSE(pipe[1].disk.copied_from.has_value());
}

}  // namespace gavel::order
