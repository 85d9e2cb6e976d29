// A quiet learner receives only its leader's heartbeats, and gets those of the other voters when it needs them.
#include <catch2/catch.hpp>

#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order {
namespace {

/// Voters 1 to 3, of which 3 is the leader, and the quiet learner 4.
struct PooledGroup {
  PooledGroup() {
    pipe.found({1, 2, 3});
    pipe.add_blank(4);
    for (std::uint64_t uid = 1; uid <= 4; ++uid) {
      pipe.step(uid, SetGoal{{{Uid{1}, Uid{2}, Uid{3}}, {Uid{4}}}});
      pipe.step(uid, SetPool{300ms});
    }
    pipe.run(3s);
    REQUIRE(pipe.at(3).leads());
    REQUIRE(pipe.at(4).quiet());
  }
  Pipe pipe{Options{.digest_interval = 1}};
};

}  // namespace

TEST_CASE_METHOD(PooledGroup, "a quiet learner that cannot reach the leader is served through the other voters") {
  pipe.cut(3, 4);
  pipe.cut(4, 3);
  CHECK(pipe.propose(4, "a", 3s));
  CHECK(pipe.at(3).leads());
}

TEST_CASE_METHOD(PooledGroup, "a quiet learner with a corrupt state is repaired in an idle group") {
  pipe.lose([](auto, std::uint64_t to, const auto& message) {
    return to == 4 && std::holds_alternative<wire::Ack>(message);
  });
  pipe[4].machine->corrupt();
  REQUIRE(pipe.propose(1, "a"));
  pipe.run(2s);
  CHECK(pipe[4].noted("has replaced its state"));
  CHECK_FALSE(pipe[4].noted("too few replicas"));
  CHECK(pipe.agree());
}

}  // namespace gavel::order
