// Real sockets and disks, three members in one thread. A member dies when its host is destroyed without a word.
#include <algorithm>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>

#include "common/bus/bus.hpp"
#include "common/group/host.hpp"
#include "common/group/seats.hpp"
#include "common/store/identity.hpp"
#include "common/wire/discovery_messages.hpp"
#include "common/wire/envelope.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group {

TEST_CASE("a member alone serves, and goes on from its data") {
  Members members(1);
  CHECK(members.ask(0, "a") == "1");
  members.kill(0);
  members.start(0);
  CHECK(members.ask(0, "b") == "2");
  CHECK(members.list(0) == "a,b");
  CHECK(members.events(0) == "a;b;");
}

TEST_CASE("three members keep one order, through the death and the return of each leader") {
  Members members(3);
  std::string all;
  for (int turn = 0; turn < 3; ++turn) {
    const std::size_t leader = members.leader();
    const std::size_t other = (leader + 1) % 3;
    const auto name = std::to_string(turn);
    members.ask(leader, "with" + name);
    members.kill(leader);
    members.ask(other, "without" + name);
    members.start(leader);
    all.append(turn > 0 ? ",with" : "with").append(name).append(",without").append(name);
    for (std::size_t i = 0; i < 3; ++i) CHECK(members.list(i) == all);
  }
  CHECK(members.failure.empty());
}

TEST_CASE("whoever lost its disk takes the place of who it was, and founds no second group") {
  Members members(3);
  members.ask(0, "a");
  const std::size_t lost = GENERATE(0U, 2U);  // the first one founded
  members.kill(lost);
  members.ask(1, "b");
  fs::remove_all(members.data(lost));
  members.start(lost);
  CHECK(members.list(lost) == "a,b");
  REQUIRE(members.until([&] { return members.at(lost).trouble().empty() && members.at(2 - lost).trouble().empty(); }));
  members.kill(1);  // with the new one the others are a majority
  members.ask(lost, "c");
  CHECK(members.list(lost) == "a,b,c");
}

TEST_CASE("when a quorum has lost its data, every member says so and names the restore") {
  Members members(3);
  members.ask(0, "a");
  for (const std::size_t i : {1U, 2U}) members.kill(i);
  if (GENERATE(false, true)) {  // A restarted survivor gives its log to nobody.
    members.kill(0);
    members.start(0);
  }
  for (const std::size_t i : {1U, 2U}) {
    fs::rename(members.data(i), members.data(i) + "-lost");
    members.start(i);
  }
  const auto names_restore = [&](std::size_t i) { return members.at(i).trouble().find("backup") != std::string::npos; };
  REQUIRE(members.until([&] { return names_restore(0) && names_restore(1) && names_restore(2); }));
  for (const std::size_t i : {0U, 1U, 2U})
    CHECK_THAT(members.at(i).trouble(),
               Catch::Contains("their data: " + members.address(1) + ", " + members.address(2)));

  members.kill(1);
  fs::remove_all(members.data(1));
  fs::rename(members.data(1) + "-lost", members.data(1));
  members.start(1);
  CHECK(members.list(2) == "a");
  CHECK(members.until([&] { return !names_restore(0) && !names_restore(1) && !names_restore(2); }));
}

TEST_CASE("a group grows, and a member moves, by a new list") {
  Members members(4, 1);
  members.ask(0, "a");
  members.kill(0);
  members.tell({0, 1, 2});
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  members.ask(1, "b");
  const auto settled = [&](std::initializer_list<std::size_t> all) {
    return members.until([&] {
      return std::all_of(all.begin(), all.end(), [&](std::size_t i) { return members.at(i).trouble().empty(); });
    });
  };
  REQUIRE(settled({0, 1, 2}));

  members.tell({0, 1, 3});  // the third is somewhere else from now on
  for (const std::size_t i : {0U, 1U}) {
    members.kill(i);
    members.ask(2, "during" + std::to_string(i));
    members.start(i);
    CHECK(members.list(i) == (i == 0 ? "a,b,during0" : "a,b,during0,during1"));
  }
  members.kill(2);
  members.start(3);
  REQUIRE(settled({0, 1, 3}));
  members.kill(0);
  members.ask(3, "c");
  CHECK(members.list(1) == "a,b,during0,during1,c");
}

TEST_CASE("a new first member joins, though it started before and was never heard") {
  Members members(3, 0);
  members.tell({1, 2});
  for (const std::size_t i : {1U, 2U}) members.start(i);
  members.ask(1, "a");
  members.tell({0, 1, 2});
  members.start(0);
  for (const std::size_t i : {0U, 1U, 2U}) {
    members.kill(i);
    members.start(i);
  }
  CHECK(members.ask(0, "b") == "2");
  CHECK(members.list(1) == "a,b");
}

TEST_CASE("a group that grows serves as soon as a majority of the new list has joined, and says who is missing") {
  Members members(3, 1);
  members.ask(0, "a");
  members.kill(0);
  members.tell({0, 1, 2});
  for (const std::size_t i : {0U, 1U}) members.start(i);
  CHECK(members.ask(0, "b") == "2");
  CHECK(members.ask(1, "c") == "3");
  for (const std::size_t i : {0U, 1U}) CHECK(members.at(i).trouble().find("tcp://127.0.0.1:") != std::string::npos);
  members.start(2);
  CHECK(members.list(2) == "a,b,c");
  CHECK(members.until([&] { return members.at(0).trouble().empty() && members.at(2).trouble().empty(); }));
}

TEST_CASE("while a member is silent nobody is taken off, and there are no more voters than members") {
  auto seats = *Seats::at({"127.0.0.1:7500", "127.0.0.1:7510", "127.0.0.1:7520"}, "127.0.0.1:7500");
  seats.take_own({{1}, {1}});
  const auto hear = [&](Uid uid, std::size_t seat) {
    wire::Beacon beacon;
    beacon.uid = uid;
    beacon.incarnation = {1};
    beacon.peer = seats.all()[seat].at.peer;
    seats.hear(bus::steady_now(), beacon);
  };
  hear({2}, 1);
  CHECK(seats.goal({{{1}}, {}}) == wire::Config{{{1}, {2}}, {}});
  CHECK(seats.goal({{{1}, {3}, {4}}, {}}) == wire::Config{{{1}, {3}, {4}}, {{2}}});
  hear({3}, 2);
  CHECK(seats.goal({{{1}, {3}, {4}}, {{2}}}) == wire::Config{{{1}, {2}, {3}}, {}});
}

TEST_CASE("a group shrinks by a new list, to a single member too") {
  const std::size_t count = GENERATE(2U, 3U);
  Members members(count);
  members.ask(0, "a");
  const std::size_t left = GENERATE(0U, 1U);
  members.stop(left);
  members.tell({left});
  members.start(left);
  CHECK(members.ask(left, "b") == "2");  // with the word of those that it leaves behind
  for (std::size_t i = 0; i < count; ++i)
    if (i != left) members.stop(i);
  CHECK(members.ask(left, "c") == "3");
  members.kill(left);
  members.start(left);
  CHECK(members.list(left) == "a,b,c");
}

TEST_CASE("an old copy of a member's data is kept out, and says why") {
  Members members(3);
  const std::size_t copied = GENERATE(0U, 2U);  // the one that founds, and one that does not
  const bool empty = GENERATE(false, true);     // the copy was made before there were any data
  const std::size_t other = 2 - copied;
  if (!empty) members.ask(copied, "a");
  members.kill(copied);
  fs::copy(members.data(copied), members.data(copied) + "-old", fs::copy_options::recursive);
  members.start(copied);
  members.ask(copied, "b");
  members.kill(copied);
  members.ask(other, "c");
  fs::remove_all(members.data(copied));
  fs::rename(members.data(copied) + "-old", members.data(copied));
  members.start(copied);
  REQUIRE(members.until([&] { return !members.failure.empty(); }));
  CHECK(members.failure.find("data is stale") != std::string::npos);
  members.kill(copied);
  CHECK(members.list(1) == (empty ? "b,c" : "a,b,c"));
}

TEST_CASE("a member that was let in asks those again who have answered, and ends when one knows a later life") {
  Members members(3);
  members.ask(0, "a");
  members.kill(0);
  members.start(0);
  members.ask(0, "b");
  members.kill(2);

  struct Ear : bus::Sink {
    wire::Member asker;  ///< of a question about lives alone
    std::string reply_to;
    void on_peer(BytesView frame) override {
      const auto opened = wire::open(frame, Settings{}.name);
      if (!opened || opened->envelope.group) return;
      const auto word = opened->body<wire::Discovery>();
      const auto* question = word ? std::get_if<wire::Returning>(&*word) : nullptr;
      if (question == nullptr || !question->groups.empty()) return;
      asker = {opened->envelope.from, opened->envelope.incarnation};
      reply_to = question->peer;
    }
  } ear;
  bus::BusOptions options;
  options.self = {1};
  options.incarnation = {1};
  options.listen = members.address(2);
  options.beacon.enabled = false;
  const auto in_its_place = bus::Bus::open(options);
  REQUIRE(in_its_place);
  REQUIRE(members.until([&] {
    (*in_its_place)->poll(kLongAgo, ear);
    return !ear.reply_to.empty();
  }));
  CHECK(members.failure.empty());

  const auto third = store::NodeIdentity::open(members.data(2), Settings{}.name);
  REQUIRE(third);
  const Incarnation later{ear.asker.incarnation.value + (std::uint64_t{1} << 40U)};
  const Bytes answer = wire::seal(wire::Envelope{Settings{}.name, {}, third->uid(), third->incarnation()},
                                  wire::Discovery{wire::Remembered{ear.asker.incarnation, later, false, {}, true}});
  REQUIRE(members.until([&] {
    (*in_its_place)->send_seed(ear.reply_to, answer);
    (*in_its_place)->poll(kLongAgo, ear);
    return !members.failure.empty();
  }));
  CHECK_THAT(members.failure, Catch::Contains("saw this node restart"));
}

TEST_CASE("after a whole group was put back, a member on its abandoned data takes no part, and the others go on") {
  Members members(3);
  const auto restart = [&](std::size_t from, const std::function<void(const std::string&)>& meanwhile = {}) {
    for (std::size_t i = 0; i < 3; ++i) members.kill(i);
    for (std::size_t i = 0; i < 3 && meanwhile; ++i) meanwhile(members.data(i));
    for (std::size_t i = from; i < 3; ++i) members.start(i);
  };
  members.ask(0, "a");
  restart(0, [](const std::string& data) { fs::copy(data, data + "-old", fs::copy_options::recursive); });
  for (const std::size_t i : {0U, 1U, 2U, 0U}) members.ask(i, "lost");
  const bool left_out = GENERATE(false, true);
  restart(left_out ? 1 : 0, [](const std::string& data) {
    fs::rename(data, data + "-abandoned");
    fs::rename(data + "-old", data);
  });
  members.ask(left_out ? 1 : 0, "b");
  restart(1);
  members.ask(1, "c");
  members.ask(2, "d");
  fs::remove_all(members.data(0));
  fs::rename(members.data(0) + "-abandoned", members.data(0));
  members.start(0);
  if (left_out) {
    const auto says = [&](std::size_t i, const char* words) {
      return members.until([&] { return members.at(i).trouble().find(words) != std::string::npos; });
    };
    CHECK(says(0, "its data are newer"));
    CHECK(says(1, "serves, though its data are stale"));
    CHECK(members.failure.empty());
  } else {
    REQUIRE(members.until([&] { return !members.failure.empty(); }));
    CHECK(members.has_failed(0));
    CHECK_THAT(members.failure, Catch::Contains("after this data was written"));
  }
  members.kill(0);
  CHECK(members.list(1) == "a,b,c,d");
}

TEST_CASE("an old copy stays out, however often it and the others start") {
  Members members(3);
  members.ask(2, "a");
  members.kill(2);
  const std::string copy = members.data(2) + "-old";
  fs::copy(members.data(2), copy, fs::copy_options::recursive);
  members.start(2);
  members.ask(2, "b");
  members.kill(2);
  members.ask(0, "c");
  fs::remove_all(members.data(2));
  fs::rename(copy, members.data(2));
  const bool refused = GENERATE(true, false);
  const auto restart_others = [&] {
    for (const std::size_t i : {0U, 1U}) members.kill(i);
    for (const std::size_t i : {0U, 1U}) members.start(i);
    CHECK(members.list(0) == "a,b,c");
  };
  if (refused) {
    members.start(2);
    REQUIRE(members.until([&] { return members.has_failed(2); }));
    members.kill(2);
    restart_others();
    const auto opened = members.open(2);
    REQUIRE_FALSE(opened);
    CHECK(opened.error().message.find("data is stale") != std::string::npos);
  } else {
    for (const std::size_t i : {0U, 1U}) members.kill(i);
    for (int start = 0; start < 3; ++start) {  // nobody is there to refuse it
      members.start(2);
      members.kill(2);
    }
    restart_others();
    members.start(2);
    REQUIRE(members.until([&] { return members.has_failed(2); }));
    CHECK(members.failure.find("data is stale") != std::string::npos);
  }
}

TEST_CASE("two groups that were founded apart never become one, and lose nothing") {
  Members members(3, 0);
  for (const std::size_t i : {0U, 1U}) {
    members.tell({i});
    members.start(i);
    members.ask(i, "of" + std::to_string(i));
    members.kill(i);
  }
  members.tell({0, 1, 2});
  for (const std::size_t i : {0U, 1U}) members.start(i);
  REQUIRE(members.until([&] { return members.has_failed(0) && members.has_failed(1); }));
  CHECK(members.failure.find("a different group") != std::string::npos);
  for (const std::size_t i : {0U, 1U}) {
    members.kill(i);
    members.tell({i});
    members.start(i);
    CHECK(members.list(i) == "of" + std::to_string(i));
    members.kill(i);
  }
  fs::remove_all(members.data(0));
  members.tell({0, 1, 2});
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  CHECK(members.list(0) == "of1");
}

TEST_CASE("a member with another group's data gives way to a group that serves") {
  Members members(3);
  members.ask(0, "a");
  members.kill(2);
  fs::remove_all(members.data(2));
  members.tell({2});
  members.start(2);
  members.ask(2, "of another");
  members.kill(2);
  members.tell({0, 1, 2});
  const bool restarted = GENERATE(false, true);
  if (restarted)
    for (const std::size_t i : {0U, 1U}) members.kill(i);
  members.start(2);  // before the others, who are more
  if (restarted) {
    members.until([looks = 0]() mutable { return ++looks > 1000; });
    for (const std::size_t i : {0U, 1U}) members.start(i);
  }
  REQUIRE(members.until([&] { return members.has_failed(2); }));
  CHECK(members.ask(0, "b") == "2");
  CHECK(members.list(1) == "a,b");
  CHECK_FALSE((members.has_failed(0) || members.has_failed(1)));
}

TEST_CASE("a group does not begin before all of its members are there, and says for whom it waits") {
  Members members(3);
  members.kill(1);
  members.kill(2);
  members.until([looks = 0]() mutable { return ++looks > 200; });
  CHECK(members.at(0).trouble().find("waiting for tcp://127.0.0.1:") != std::string::npos);
  CHECK_FALSE(members.at(0).leads());
  for (const std::size_t i : {1U, 2U}) members.start(i);
  CHECK(members.ask(0, "a") == "1");
}

TEST_CASE("a machine of another kind does not take over a member's data") {
  struct Other : order::ListMachine {
    std::uint16_t kind() const override { return 4711; }
  };
  Members members(1);
  CHECK(members.ask(0, "a") == "1");
  members.kill(0);
  const auto host = Host::open({.data = members.data(0), .members = {}, .self = free_addresses(1).front()},
                               std::make_unique<Other>());
  REQUIRE_FALSE(host);
  CHECK(host.error().message.find("of kind 4711") != std::string::npos);
}

TEST_CASE("a member without a key listens on a network only if plaintext was chosen") {
  store::Directory directory;
  // No machine has this address, so a member that may listen there fails later, and opens no port.
  const auto is_refused = [&](Settings settings) {
    settings.data = directory.path() + "/data";
    const auto host = Host::open(settings, std::make_unique<order::ListMachine>());
    REQUIRE_FALSE(host);
    return host.error().message.find("without encryption") != std::string::npos;
  };
  const std::string network = "203.0.113.77:7500";
  ::unsetenv("GAVEL_ALLOW_PLAINTEXT");
  CHECK(is_refused({.data = {}, .members = {}, .self = network}));
  CHECK(is_refused({.data = {}, .members = {}, .self = "127.0.0.1:7500", .listen = network}));
  CHECK_FALSE(is_refused({.data = {}, .members = {}, .self = network, .allow_plaintext = true}));
  for (const std::string value : {"0", "1"}) {
    ::setenv("GAVEL_ALLOW_PLAINTEXT", value.c_str(), 1);
    CHECK(is_refused({.data = {}, .members = {}, .self = network}) == (value == "0"));
  }
  ::unsetenv("GAVEL_ALLOW_PLAINTEXT");
}

TEST_CASE("settings that cannot be are refused with what is wrong") {
  store::Directory directory;
  const auto open = [&](Settings settings) {
    settings.data = directory.path() + "/data";
    const auto host = Host::open(settings, std::make_unique<order::ListMachine>());
    return host ? std::string() : host.error().message;
  };
  CHECK(open({.data = {}, .members = {"127.0.0.1:7500"}, .self = "127.0.0.1:7600"}).find("same list") !=
        std::string::npos);
  CHECK(open({.data = {}, .members = {"127.0.0.1:7500", "127.0.0.1:7500"}, .self = "127.0.0.1:7500"})
            .find("the same address") != std::string::npos);
  CHECK_FALSE(open({.data = {}, .members = {}, .self = "127.0.0.1"}).empty());
  // as a machine's own name often is in its /etc/hosts
  const auto seats = Seats::at({"127.0.1.1:7500", "10.0.0.2:7500"}, "127.0.1.1:7500");
  REQUIRE_FALSE(seats);
  CHECK(seats.error().message.find("127.0.1.1") != std::string::npos);
}

}  // namespace gavel::group
