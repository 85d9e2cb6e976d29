#include <catch2/catch.hpp>
#include <memory>

#include "client/print/cluster_error.hpp"

namespace gavel::cli {

TEST_CASE("a cluster result owns its value exactly as long as it holds one") {
  const auto value = std::make_shared<int>(7);
  {
    ClusterResult<std::shared_ptr<int>> result = value;
    const auto copy = result;
    CHECK(value.use_count() == 3);
    result = fail(ErrorKind::rejected, "no");
    CHECK(value.use_count() == 2);
    CHECK_FALSE(result);
    result = copy;
    CHECK(**result == 7);
  }
  CHECK(value.use_count() == 1);
}

TEST_CASE("a cluster result passes its error on without calling the next step") {
  const auto twice = [](int number) { return 2 * number; };
  CHECK(*ClusterResult<int>(7).map(twice) == 14);
  const auto failed = ClusterResult<int>(fail(ErrorKind::unknown, "lost", {Remedy::see_bid, "lamp"})).map(twice);
  REQUIRE_FALSE(failed);
  CHECK(failed.error().message == "lost");
  CHECK(failed.error().help.about == "lamp");
}

}  // namespace gavel::cli
