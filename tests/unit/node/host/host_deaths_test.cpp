// Who reads a node's log hears of the others' deaths.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

std::ptrdiff_t times(SmallWorld& world, std::uint64_t reader, const std::string& words) {
  const auto& notes = world.at(reader).notes;
  return std::count_if(notes.begin(), notes.end(),
                       [&](const std::string& note) { return note.find(words) != std::string::npos; });
}

void require_told_once(SmallWorld& world, const std::string& words) {
  for (const std::uint64_t reader : {1U, 2U}) {
    CAPTURE(reader, words);
    REQUIRE(world.run_until([&] { return times(world, reader, words) > 0; }));
  }
  world.run(10s);
  for (const std::uint64_t reader : {1U, 2U}) CHECK(times(world, reader, words) == 1);
}

}  // namespace

TEST_CASE("each node's log says once that another one died, and once that it is back") {
  SmallWorld world;
  found(world, 3);
  SECTION("its process died") {
    world.kill(3);
    require_told_once(world, "node n3 is down");
    world.start(3);
  }
  SECTION("its machine was cut off") {
    world.at(3).cut_off = true;
    require_told_once(world, "node n3 is down");
    world.at(3).cut_off = false;
  }
  require_told_once(world, "node n3 is back");
}

}  // namespace gavel::host
