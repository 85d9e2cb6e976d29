// The scenarios beside this file: each must be told exactly as it is written there. After a wanted change of the
// protocol, `make generate` writes the new narration, and the difference is reviewed.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

#include "tests/sim/scenario.hpp"

namespace gavel::sim {
namespace {
std::string contents(const std::filesystem::path& path) {
  std::ifstream in(path);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::set<std::filesystem::path> scenario_files() {
  std::set<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator(GAVEL_TRACES))
    if (entry.path().extension() == ".trace") files.insert(entry.path());
  REQUIRE(files.size() >= 5);
  return files;
}
}  // namespace

TEST_CASE("writes the narration of each scenario", "[.write]") {
  for (const auto& file : scenario_files()) {
    INFO(file.filename().string());
    const auto scenario = parse_scenario(contents(file));
    const auto narration = play_scenario(scenario.script);
    REQUIRE(narration);
    if (*narration != scenario.expected) std::ofstream(file) << with_narration(scenario, *narration);
  }
}

TEST_CASE("each scenario is told as it is written") {
  for (const auto& file : scenario_files()) {
    INFO(file.filename().string());
    const auto scenario = parse_scenario(contents(file));
    REQUIRE_FALSE(scenario.expected.empty());
    const auto narration = play_scenario(scenario.script);
    REQUIRE(narration);
    CHECK(*narration == scenario.expected);
  }
}

TEST_CASE("under each policy, bids are ordered between membership changes") {
  const std::string policy = GENERATE("sequencer", "rotating", "raft");
  const auto script = "order " + policy + "\n" + contents(GAVEL_TRACES "/../sim/scripts/changes_go_first.script");
  const auto played = play_scenario(script);
  INFO((played ? "" : played.error().message));
  CHECK(played);
}

TEST_CASE("a scenario that is not understood names its line") {
  const auto played = play_scenario("nodes 1 2 3\nfly 3\n");
  REQUIRE_FALSE(played);
  CHECK(played.error().message == "line 2 is not understood: fly 3");
}

}  // namespace gavel::sim
