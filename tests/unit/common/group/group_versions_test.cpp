// What a host's program sees of versions, of states that differ, and of a restore() that fails.
#include <catch2/catch.hpp>
#include <ranges>

#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group::versions_test {
namespace {

using Catch::Contains;
using order::ServiceVersions;
using Addresses = std::vector<std::string>;

/// One release of a service, whose commands are stored with the version that applied them.
struct Release : order::ListMachine {
  ServiceVersions service_versions() const override { return versions; }
  std::uint16_t kind() const override { return own_kind; }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    return ListMachine::apply(context, Bytes(command) + std::to_string(context.version) + bug, events);
  }
  Result<void> restore(BytesView snapshot) override {
    return refuses ? fail("the format is unknown") : ListMachine::restore(snapshot);
  }

  ServiceVersions versions;
  std::uint16_t own_kind = 99;
  std::string bug;
  bool refuses = false;
};

/// A member starts with a copy of `next`.
struct Group : Members {
  explicit Group(std::size_t count, ServiceVersions versions = {}) : Members(count, 0) {
    next.versions = versions;
    make_machine = [this] { return std::make_unique<Release>(next); };
    tell(std::views::iota(std::size_t{0}, count) | std::ranges::to<std::vector>());
    for (std::size_t i = 0; i < count; ++i) start(i);
    for (std::size_t i = 0; i < count; ++i) settle(i);
  }
  void settle(std::size_t i) {
    REQUIRE(until([&] { return at(i).trouble().empty(); }));
  }
  void restart(std::size_t i) {
    kill(i);
    start(i);
    settle(i);
  }
  std::string refusal(std::size_t i) {
    kill(i);
    const auto opened = open(i);
    return opened ? "" : opened.error().message;
  }
  bool reports(std::size_t i, const std::string& text) {
    return until([&] { return at(i).trouble().contains(text); });
  }
  void wait(Duration time) {
    const TimePoint end = bus::steady_now() + time;
    until([&] { return bus::steady_now() > end; });
  }

  Release next;
};

}  // namespace

TEST_CASE("the version rises once every member is up and implements it, and the status names those that do not") {
  Group group(3);
  group.ask(0, "a");
  CHECK(group.at(0).status().version_held_back_by.empty());
  group.next.versions = {.oldest = 1, .newest = 3};
  group.restart(0);
  CHECK(group.at(0).status().version_held_back_by == Addresses{group.address(1), group.address(2)});
  group.kill(0);
  group.next.versions.newest = 2;
  group.restart(0);
  group.restart(1);
  group.kill(0);
  group.kill(2);
  group.start(2);
  group.ask(1, "b");
  group.wait(1500ms);
  CHECK(group.at(1).status().version == 1);
  CHECK(group.at(1).status().version_held_back_by == Addresses{group.address(0)});
  group.next.versions.newest = 3;
  group.start(0);
  REQUIRE(group.until([&] { return group.at(1).status().version == 2; }));
  group.ask(1, "c");
  CHECK(group.list(0) == "a1,b1,c2");
  CHECK(group.at(0).status().version_held_back_by == Addresses{group.address(1), group.address(2)});
}

TEST_CASE("a new group starts at the newest version, and a member that lacks it does not start") {
  Group group(2, {.oldest = 1, .newest = 2});
  group.ask(0, "a");
  CHECK(group.list(1) == "a2");
  group.next.versions = {};
  CHECK_THAT(group.refusal(1), Contains("too old: the group has version 2"));
  group.next.versions = {.oldest = 3, .newest = 3};
  CHECK_THAT(group.refusal(1), Contains("too new: the data has version 2"));
  group.next.versions = {.oldest = 3, .newest = 2};
  CHECK_THAT(group.refusal(1), Contains("service_versions() is not valid"));
  group.next.versions = {};
  fs::remove_all(group.data(1));
  group.start(1);
  REQUIRE(group.until([&] { return !group.failure.empty(); }));
  CHECK_THAT(group.failure, Contains("too old: the group has version 2"));
}

TEST_CASE("an error from restore() reaches Host::open and trouble()") {
  Group group(3);
  group.ask(0, "a");
  group.next.refuses = true;
  CHECK_THAT(group.refusal(2), Contains("the format is unknown"));
  fs::remove_all(group.data(2));
  group.start(2);
  CHECK(group.reports(2, "the format is unknown"));
  group.kill(2);
  group.next.own_kind = 7;
  group.start(2);
  CHECK(group.reports(2, "of kind 99, but this program's is of kind 7"));
  CHECK(group.failure.empty());
}

TEST_CASE("by default, a quiet group repairs a member that differs, and two members report a dispute") {
  const std::size_t count = GENERATE(2U, 3U);
  Group group(count);
  group.next.bug = "?";
  group.restart(1);
  group.ask(0, "a");
  if (count == 3) {
    const auto& machine = dynamic_cast<const Release&>(group.at(1).machine());
    REQUIRE(group.until([&] { return machine.list() == "a1"; }));
    CHECK(group.list(1) == "a1");
    return;
  }
  CHECK(group.reports(0, "differs from another member's"));
  CHECK(group.reports(1, "differs from another member's"));
  CHECK(group.ask(1, "b") == "2");
}

}  // namespace gavel::group::versions_test
