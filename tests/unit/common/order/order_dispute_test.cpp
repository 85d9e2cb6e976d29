#include <catch2/catch.hpp>

#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order {
namespace {

/// Replica 2 is corrupt. The leader, 3, receives its digest, but nothing from the intact replica 1.
struct GroupWithSilentVoter {
  GroupWithSilentVoter() {
    pipe.found({1, 2, 3});
    REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
    REQUIRE(pipe.propose(3, "a"));
    pipe.lose(
        [](std::uint64_t from, std::uint64_t /*to*/, const wire::OrderMessage& /*message*/) { return from == 1; });
    pipe.run(500ms);
    pipe[2].machine->corrupt();
    REQUIRE(pipe.propose(3, "b"));
  }

  Pipe pipe{Options{.digest_interval = 1}};
};

}  // namespace

TEST_CASE_METHOD(GroupWithSilentVoter, "an intact replica reports no dispute if the deciding digest is only late") {
  pipe.run(1s);
  CHECK_FALSE(pipe.at(3).disputed());
  pipe.lose({});
  pipe.run(5s);
  CHECK(pipe[2].noted("has replaced its state"));
  CHECK_FALSE(pipe[3].noted("too few replicas"));
  CHECK(pipe.agree());
}

TEST_CASE_METHOD(GroupWithSilentVoter, "a dispute is reported if the deciding voter stays silent") {
  pipe.run(5s);
  for (const std::uint64_t uid : {2U, 3U}) {
    CHECK(pipe.at(uid).disputed());
    CHECK(pipe[uid].noted("too few replicas"));
  }
}

TEST_CASE_METHOD(GroupWithSilentVoter, "a later difference between digests gets its own wait") {
  pipe.lose({});
  pipe.run(5s);
  REQUIRE(pipe.agree());
  pipe.crash(1);
  pipe.run(500ms);
  pipe[2].machine->corrupt();
  REQUIRE(pipe.propose(3, "c"));
  pipe.run(1s);
  CHECK_FALSE(pipe.at(3).disputed());
  pipe.run(4s);
  CHECK(pipe.at(3).disputed());
}

}  // namespace gavel::order
