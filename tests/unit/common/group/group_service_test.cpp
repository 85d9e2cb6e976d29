// What a service needs from a host: exceptions, threads, timeouts, keys, names, status and changes of members.
#include <linux/filter.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <catch2/catch.hpp>
#include <stdexcept>

#include "common/examples/bucket_store.hpp"
#include "common/group/attendance.hpp"
#include "common/hosting/records.hpp"
#include "common/keys/key_file.hpp"
#include "common/order/applier.hpp"
#include "common/store/durable_store.hpp"
#include "common/store/identity.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group {
namespace {

using Role = HostStatus::Role;

HostStatus::Member seen_by(Members& members, std::size_t observer, std::size_t member) {
  for (const auto& each : members.at(observer).status().members)
    if (each.address == members.address(member)) return each;
  return {};
}

void settle(Members& members, const std::vector<std::size_t>& all) {
  REQUIRE(members.until(
      [&] { return std::ranges::all_of(all, [&](std::size_t i) { return members.at(i).trouble().empty(); }); }));
}

/// Lengthens a stopped member's log, which is much faster than committing each entry.
void append_empty_entries(const std::string& directory, std::uint64_t count) {
  store::DurableStore log(directory + "/log");
  const auto [group, kept] = *log.recover().value().begin();
  wire::FullEntry empty{.entry = hosting::recovered_from(kept).value().entries.back().entry, .payloads = {}};
  empty.entry.kind = wire::EntryKind::noop;
  empty.entry.batches.clear();
  const Rope bytes = wire::encode(empty);
  std::vector<store::Operation> appends;
  for (std::uint64_t i = 1; i <= count; ++i)
    appends.push_back(
        {.kind = store::Operation::Kind::append, .group = group, .slot = kept.last() + i, .bytes = bytes});
  REQUIRE(log.write(appends));
  REQUIRE(log.sync());
}

/// Replaces the file that hosts_file.cpp reads.
void set_hosts(const std::string& lines) {
  static const store::Directory kFolder;
  static const std::string kPath = kFolder.path() + "/hosts";
  ::setenv("GAVEL_TEST_HOSTS", kPath.c_str(), 0);
  store::write_file(kPath + ".new", lines);
  fs::rename(kPath + ".new", kPath);
}

/// Acts as a firewall for the three ports of a member in this process. Its own connections to others keep working.
void block_connections_to(int first_port) {
  sock_filter drop{.code = BPF_RET | BPF_K, .jt = 0, .jf = 0, .k = 0};
  const sock_fprog filter{.len = 1, .filter = &drop};
  for (const auto& entry : fs::directory_iterator("/proc/self/fd")) {
    const int fd = std::stoi(entry.path().filename());
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    if (::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) != 0 || peer.sin_family != AF_INET) continue;
    if (const int port = ntohs(peer.sin_port); port >= first_port && port < first_port + 3)
      ::setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter);
  }
}

}  // namespace

TEST_CASE("after each exception from a callback, the next poll delivers the rest") {
  Members members(1, 0);
  std::string replies, events;
  std::size_t thrown = 0, caught = 0;
  const auto raise = [&] { throw std::runtime_error(std::to_string(++thrown)); };
  bool started = false;
  members.adjust = [&](Settings& settings) {
    settings.on_event = [&](const order::Happened& event) { events += event.event.body, raise(); };
    settings.log = [&](const std::string& /*note*/) {
      if (started) raise();
    };
    settings.on_leader = [&](const HostStatus& /*status*/) { raise(); };
  };
  members.start(0);
  started = true;
  Host& host = members.at(0);
  for (const char* name : {"a", "b", "c"})
    REQUIRE(host.post([&, name](const Result<void>& /*serving*/) {
      host.command(name, [&](const Result<Bytes>& reply) { replies += reply.value_or("?"), raise(); });
      raise();
    }));
  for (const TimePoint end = bus::steady_now() + 20s; replies.size() < 3 && bus::steady_now() < end;) {
    try {
      if (!host.poll(10ms)) break;
    } catch (const std::runtime_error&) {
      ++caught;
    }
  }
  members.kill(0);
  CHECK(replies == "123");
  CHECK(events == "abc");
  CHECK(caught == thrown);
}

TEST_CASE("after an exception from applying an entry, poll returns an error and releases the callers") {
  struct Throwing : order::ListMachine {
    Bytes apply(const order::CommandContext& /*context*/, BytesView /*command*/, Events& /*events*/) override {
      throw std::runtime_error("out of lamps");
    }
  };
  std::optional<CallFailure> failure;
  Members members(1, 0);
  members.make_machine = [] { return std::make_unique<Throwing>(); };
  members.start(0);
  members.at(0).command_within(1h, "a", [&](const Result<Bytes>& reply) { failure = failure_of(reply.error()); });
  CHECK_THROWS_WITH(members.until([] { return false; }), "out of lamps");
  const auto polled = members.at(0).poll({});
  REQUIRE_FALSE(polled);
  CHECK_THAT(polled.error().message, Catch::Contains("out of lamps"));
  CHECK(failure == CallFailure::outcome_unknown);
  CHECK_FALSE(members.at(0).leads());
  CHECK_FALSE(members.at(0).post([](const Result<void>& /*serving*/) {}));
}

TEST_CASE("post is bounded, and its callers learn of a stop after stop has returned") {
  std::size_t told = 0;
  bool plain_call_ended = false;
  Members members(2, 0);
  members.tell({0, 1});
  members.start(0);
  Host& host = members.at(0);
  const auto count = [&](const auto& result) { told += !result && failure_of(result.error()) == CallFailure::not_run; };
  host.command("a", [&](const Result<Bytes>& /*reply*/) { plain_call_ended = true; });
  REQUIRE(host.post([&](const Result<void>& /*serving*/) { host.command("b", count); }));
  REQUIRE(host.poll({}));
  std::size_t posted = 0;
  while (posted <= TaskInbox::kCapacity && host.post(count)) ++posted;
  CHECK(posted == TaskInbox::kCapacity);
  host.stop();
  CHECK(told == 0);
  SECTION("run") { CHECK(host.run()); }
  SECTION("poll") { CHECK(host.poll({})); }
  SECTION("destructor") { members.kill(0); }
  CHECK(told == posted + 1);
  CHECK_FALSE(plain_call_ended);
}

TEST_CASE("every task that other threads post runs once, also during a stop") {
  Members members(1);
  Host& host = members.at(0);
  std::atomic<int> posted = 0;
  int ended = 0;
  std::vector<std::jthread> threads;
  for (int i = 0; i < 4; ++i)
    threads.emplace_back([&] {
      const PostedTask task = [&](const Result<void>& /*serving*/) {
        host.command_within(20s, "a", [&](const Result<Bytes>& /*reply*/) {
          if (++ended == 100) host.stop();
        });
      };
      for (; host.post(task); std::this_thread::sleep_for(1ms)) ++posted;
    });
  CHECK(host.run());
  threads.clear();
  CHECK(ended == posted);
}

TEST_CASE("a timeout says whether the command may still run") {
  std::vector<CallFailure> failures;
  const Then note = [&](const Result<Bytes>& reply) { failures.push_back(failure_of(reply.error())); };
  Members members(2, 0);
  members.tell({0, 1});
  members.start(0);
  members.at(0).command_within(10ms, "never", note);
  REQUIRE(members.until([&] { return failures.size() == 1; }));
  members.start(1);
  members.ask(0, "a");
  members.at(0).command_within(1s, "late", note);
  for (int i = 0; i < 1000 && failures.size() < 2; ++i) REQUIRE(members.at(0).poll(1s));  // The other stands still.
  CHECK(failures == std::vector{CallFailure::not_run, CallFailure::outcome_unknown});
  CHECK(members.list(0) == "a,late");
}

TEST_CASE("a member with a shorter session_ttl does not repeat a command after a pause") {
  Members members(2, 0);
  members.tell({0, 1});
  members.start(0);
  members.adjust = [](Settings& settings) { settings.options.session_ttl = 2s; };
  members.start(1);
  members.ask(1, "a");
  members.until([end = bus::steady_now() + 2100ms] { return bus::steady_now() > end; });
  members.ask(1, "b");
  CHECK(members.list(0) == "a,b");
}

TEST_CASE("a command whose session has expired is repeated only if all members have the same session options") {
  const auto options = GENERATE(order::Options{.session_ttl = 2s}, order::Options{.sessions = 1});
  const bool equal = GENERATE(false, true);
  std::optional<Result<Bytes>> reply;
  Members members(2, 0);
  members.tell({0, 1});
  members.adjust = [&](Settings& settings) {
    if (equal || settings.self == members.address(1)) settings.options = options;
  };
  for (const std::size_t i : {0U, 1U}) members.start(i);
  members.ask(1, "a");
  members.ask(0, "b");
  members.at(1).command("c", [&](Result<Bytes> result) { reply = std::move(result); });
  if (options.sessions > 1)  // The other member stands still, so there is no quorum.
    for (const TimePoint end = bus::steady_now() + 2500ms; bus::steady_now() < end;) REQUIRE(members.at(1).poll(100ms));
  REQUIRE(members.until([&] { return reply.has_value(); }));
  CHECK((*reply || (!equal && failure_of(reply->error()) == CallFailure::outcome_unknown)));
  CHECK(members.list(0) == "a,b,c");
}

TEST_CASE("a running group moves to a key, and then keeps out a member without that key") {
  Members members(3);
  members.ask(0, "a");
  for (const bool plaintext : {true, false}) {
    members.adjust = [plaintext](Settings& settings) {
      settings.keys = {key_of('k')};
      settings.allow_plaintext = plaintext;
    };
    for (std::size_t i = 0; i < 3; ++i) {
      members.kill(i);
      members.start(i);
      members.ask(i, "b");
    }
  }
  for (const auto& wrong : {std::vector{key_of('w')}, std::vector<bus::Lock>{}}) {
    members.kill(2);
    members.adjust = [&](Settings& settings) { settings.keys = wrong; };
    members.start(2);
    std::optional<bool> served;
    members.at(2).command_within(700ms, "c", [&](const Result<Bytes>& reply) { served = reply.has_value(); });
    members.until([&] { return served.has_value(); });
    CHECK(served == false);
    CHECK_THAT(members.at(2).trouble(), Catch::Contains("the same key"));
  }
  CHECK(members.list(0) == "a,b,b,b,b,b,b");
}

TEST_CASE("keys that cannot work are refused") {
  Members members(1, 0);
  for (const auto& wrong : {std::vector{bus::Lock{}}, std::vector{key_of('a'), key_of('b')}}) {
    members.adjust = [&](Settings& settings) { settings.keys = wrong; };
    CHECK_FALSE(members.open(0));
  }
  const auto derived = keys::share_of(keys::key_from(Bytes(keys::kKeyBytes, 'k')), keys::Holder::operators);
  REQUIRE(keys::write_key(members.data(0) + ".key", derived));
  CHECK_FALSE(keys::read_lock(members.data(0) + ".key"));
}

TEST_CASE("members follow a name to its new address, and only a name that has never resolved prevents a start") {
  set_hosts("m0.test 127.0.0.1\nm1.test 127.0.0.1\n");
  Members members(3, 0);
  members.use_names();
  members.tell({0, 1, 2});
  CHECK_FALSE(members.open(0));
  members.adjust = [](Settings& settings) { settings.wait_for_names = 1ms; };
  CHECK_FALSE(members.open(2));
  for (const std::size_t i : {0U, 1U}) members.start(i);
  set_hosts("m0.test 127.0.0.1\nm1.test 127.0.0.1\nm2.test 127.0.0.1\n");
  members.start(2);
  members.ask(0, "a");
  members.ask(1, "b");

  members.kill(2);
  members.kill(1);
  set_hosts("m0.test 127.0.0.2\nm1.test 127.0.0.3\n");  // The first member moves while it runs.
  members.adjust = {};
  members.start(1);
  CHECK(members.ask(1, "c") == "3");
}

TEST_CASE("a member follows its name once it can listen at the new address") {
  set_hosts("m0.test 127.0.0.1\nm1.test 127.0.0.1\n");
  Members members(2, 0);
  members.use_names();
  members.tell({0, 1});
  bool has_failed = false;
  members.adjust = [&](Settings& settings) {
    settings.log = [&](const std::string& note) { has_failed = has_failed || note.starts_with("cannot follow"); };
  };
  for (const std::size_t i : {0U, 1U}) members.start(i);
  members.ask(0, "a");

  bus::BusOptions options;
  options.self = {99};
  options.incarnation = {1};
  options.listen = "127.0.0.2" + members.address(0).substr(members.address(0).find(':'));
  options.beacon.enabled = false;
  auto occupant = bus::Bus::open(options).value();
  set_hosts("m0.test 127.0.0.2\nm1.test 127.0.0.1\n");
  REQUIRE(members.until([&] { return has_failed; }));

  occupant.reset();
  members.kill(1);
  members.start(1);  // It knows only the new address.
  CHECK(members.ask(1, "b") == "2");
}

TEST_CASE("a follower behind a firewall says that the leader does not hear it") {
  Members members(3);
  settle(members, {0, 1, 2});
  const std::size_t follower = (members.leader() + 1) % 3;
  CHECK(members.until([&] {
    block_connections_to(bus::parse_address(members.address(follower))->port);
    return members.at(follower).trouble().starts_with("the leader does not receive");
  }));
}

TEST_CASE("a member that gets the address of a stopped one keeps its own name") {
  set_hosts("m1.test 127.0.0.1\nm2.test 127.0.0.2\nm3.test 127.0.0.3\n");
  auto seats = Seats::at({"m1.test:7500", "m2.test:7500", "m3.test:7500"}, "m3.test:7500").value();
  TimePoint now{};
  const auto hear = [&](Uid uid, const std::string& host) {
    wire::Beacon beacon;
    beacon.uid = uid;
    beacon.peer = "tcp://" + host + ":7501";
    seats.hear(now += 1min, beacon);
  };
  hear({1}, "127.0.0.1");
  hear({2}, "127.0.0.2");
  if (GENERATE(false, true)) hear({2}, "127.0.0.1");  // Its beacon can arrive before the next lookup.
  REQUIRE(seats.move("m2.test", {"127.0.0.1"}));
  for (const Uid running : {Uid{2}, Uid{1}}) {
    hear(running, "127.0.0.1");
    for (const Uid uid : {Uid{1}, Uid{2}}) {
      REQUIRE(seats.find(uid));
      CHECK(seats.find(uid)->name == "m" + std::to_string(uid.value) + ".test:7500");
      CHECK(seats.find(uid)->responds(now) == (uid == running));
    }
  }
}

// This has no Host, which would connect to the address.
TEST_CASE("a member on loopback gets advice when another name resolves late to a different machine") {
  set_hosts("m0.test 127.0.1.1\n");
  auto seats = Seats::resolve({"m0.test:7500", "m1.test:7500"}, "m0.test:7500", {"m1.test:7500"}).value();
  REQUIRE(seats.move("m1.test", {"192.0.2.1"}));
  CHECK_THAT(Attendance(seats, {{1}, {1}}, {}, "group", {}).absence(), Catch::Contains("/etc/hosts"));
}

TEST_CASE("the status and the leadership events show a dead leader and its successor") {
  std::map<std::string, HostStatus> announced;
  Members members(3, 0);
  members.tell({0, 1, 2});
  members.adjust = [&](Settings& settings) {
    settings.on_leader = [&, self = settings.self](const HostStatus& status) { announced[self] = status; };
  };
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  settle(members, {0, 1, 2});
  const std::size_t dead = members.leader();
  CHECK(announced[members.address(dead)].leads);
  members.kill(dead);
  const std::size_t one = (dead + 1) % 3, other = (dead + 2) % 3;
  members.ask(one, "a");
  CHECK(members.until([&] {
    const std::size_t leader = members.at(one).leads() ? one : other;
    const auto lost = seen_by(members, one, dead), live = seen_by(members, one, other);
    return announced[members.address(one)].leader == members.address(leader) &&
           seen_by(members, one, leader).role == Role::leader && lost.role == Role::follower && !lost.alive &&
           lost.lag > 0 && !lost.is_lag_known && live.alive && live.is_lag_known && live.lag == 0 && !live.diverged;
  }));
  members.kill(other);
  CHECK(members.until([&] { return announced[members.address(one)].leader.empty(); }));
}

TEST_CASE("the status shows members whose states differ") {
  Members members(2, 0);
  members.tell({0, 1});
  members.adjust = [](Settings& settings) { settings.options.digest_interval = 1; };
  for (const std::size_t i : {0U, 1U}) members.start(i);
  members.ask(1, "a");
  const_cast<order::ListMachine&>(dynamic_cast<const order::ListMachine&>(members.at(1).machine())).corrupt();
  members.ask(1, "b");
  CHECK(members.until([&] { return seen_by(members, 0, 1).diverged && seen_by(members, 1, 1).diverged; }));
}

TEST_CASE("if the states of all members differ, each one reports that") {
  Members members(3, 0);
  members.tell({0, 1, 2});
  members.adjust = [](Settings& settings) { settings.options.digest_interval = 1; };
  members.make_machine = [] {
    struct Nondeterministic : order::ListMachine {
      Digest digest() const override { return list().empty() ? Digest{1} : Digest{own}; }
      std::uint64_t own = bus::random_seed();
    };
    return std::make_unique<Nondeterministic>();
  };
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  settle(members, {0, 1, 2});
  members.ask(0, "a");
  for (const std::size_t i : {0U, 1U, 2U})
    REQUIRE(members.until([&] { return members.at(i).trouble().find("state differs") != std::string::npos; }));
  std::string refusal;
  members.at(0).backup_within(1h,
                              [&](const Result<Backup>& backup) { refusal = backup ? "" : backup.error().message; });
  REQUIRE(members.until([&] { return members.at(0).unanswered() == 0; }));
  CHECK_THAT(refusal, Catch::Contains("may be corrupt"));
}

TEST_CASE("members whose new list omits the leader say to stop it, and that completes the change") {
  Members members(4, 0);
  members.tell({0, 1, 2});
  members.adjust = [](Settings& settings) { settings.options.hold_down = 1h; };
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  settle(members, {0, 1, 2});
  const std::size_t leader = members.leader(), one = (leader + 1) % 3, other = (leader + 2) % 3;
  members.tell({one, other, 3});
  members.start(3);
  for (const std::size_t i : {one, other})
    REQUIRE(members.at(i).set_members({members.address(one), members.address(other), members.address(3)}));
  for (const std::size_t i : {one, other})
    REQUIRE(members.until([&] {
      // On a busy machine, an election can complete the change first.
      const auto trouble = members.at(i).trouble();
      return trouble.empty() || trouble.find("stop " + members.address(leader)) != std::string::npos;
    }));
  members.stop(leader);
  settle(members, {one, other, 3});
  CHECK(members.ask(3, "a") == "1");
}

TEST_CASE("set_members grows a group and removes its leader without a restart") {
  Members members(3, 1);
  members.ask(0, "a");
  for (const auto& wrong : {members.address(0), std::string("127.0.0.1"), std::string("no name:7500")})
    CHECK_FALSE(members.at(0).set_members({members.address(0), wrong}));
  CHECK_FALSE(members.at(0).set_members({members.address(1)}));
  members.tell({0, 1, 2});
  for (const std::size_t i : {1U, 2U}) members.start(i);
  REQUIRE(members.at(0).set_members({members.address(0), members.address(1), members.address(2)}));
  settle(members, {0, 1, 2});
  const std::size_t leader = members.leader(), one = (leader + 1) % 3, other = (leader + 2) % 3;
  for (const std::size_t i : {one, other})
    REQUIRE(members.at(i).set_members({members.address(one), members.address(other)}));
  members.ask(one, "b");
  members.stop(leader);
  settle(members, {one, other});
  CHECK(members.at(one).status().members.size() == 2);
  CHECK(members.list(other) == "a,b");
}

TEST_CASE("a member says so if the others still have the old list") {
  Members members(3);
  settle(members, {0, 1, 2});
  const std::size_t leader = members.leader(), one = (leader + 1) % 3;
  REQUIRE(members.at(one).set_members({members.address(leader), members.address(one)}));
  CHECK(members.until([&] { return members.at(one).trouble().find("has another list") != std::string::npos; }));
}

TEST_CASE("the leader of two members can stop right after the other has taken it off the list") {
  Members members(2);
  settle(members, {0, 1});
  members.until([end = bus::steady_now() + 200ms] { return bus::steady_now() > end; });  // Their beacons slow down.
  const std::size_t other = 1 - members.leader();
  REQUIRE(members.at(other).set_members({members.address(other)}));
  members.stop(1 - other);
  CHECK(members.ask(other, "a") == "1");
}

TEST_CASE("a member with a small reply window still has 64 replies in its snapshots") {
  Members members(1, 0);
  members.adjust = [](Settings& settings) { settings.options = {.compact_entries = 8, .reply_window = 4}; };
  members.start(0);
  for (int i = 0; i < 80; ++i) members.ask(0, "a");
  members.kill(0);
  store::DurableStore log(store::NodeIdentity::open(members.data(0), Settings{}.name).value().log_directory(), {});
  const auto snapshot = hosting::recovered_from(log.recover().value().begin()->second).value().snapshot.value();
  const auto state = wire::decode<order::AppliedState>(*snapshot.state.joined()).value();
  CHECK(state.sessions.sessions.at(0).replies.size() == 64);
}

TEST_CASE("a member with a large state keeps more log entries, whatever their number is") {
  struct Large : order::ListMachine {
    explicit Large(std::size_t bytes) : ballast(Bytes(bytes, ' ')) {}
    Rope snapshot() const override {
      Rope rope = ListMachine::snapshot();
      rope.append(ballast);
      return rope;
    }
    Rope ballast;
  };
  constexpr std::uint64_t kDefault = order::Options{}.compact_entries;
  const auto [bytes, option, entries, compacts] =
      GENERATE_COPY(table<std::size_t, std::uint64_t, std::uint64_t, bool>({{0, kDefault, 16'300, false},
                                                                            {0, kDefault, 16'400, true},
                                                                            {17'000 * 512, kDefault, 16'900, false},
                                                                            {17'000 * 512, kDefault, 17'100, true},
                                                                            {17'000 * 512, kDefault - 1, 16'900, false},
                                                                            {0, 50, 60, true},
                                                                            {16U << 20U, 50, 90, false},
                                                                            {16U << 20U, 50, 110, true}}));
  Members members(1, 0);
  members.make_machine = [size = bytes] { return std::make_unique<Large>(size); };
  bool compacted = false;
  members.adjust = [&compacted, limit = option](Settings& settings) {
    settings.options.compact_entries = limit;
    settings.log = [&](const std::string& note) { compacted = compacted || note.starts_with("takes a snapshot"); };
  };
  members.start(0);
  members.list(0);
  members.kill(0);
  append_empty_entries(members.data(0), entries);
  members.start(0);
  members.list(0);
  CHECK(compacted == compacts);
}

TEST_CASE("a snapshot above 4 GiB is reported, and the member keeps its log instead") {
  struct Huge : order::ListMachine {
    Rope snapshot() const override {
      Rope rope = ListMachine::snapshot();
      const Rope mebibyte(Bytes(1U << 20U, 'x'));
      for (int i = 0; i < 4096 && !list().empty(); ++i) rope.append(mebibyte);
      return rope;
    }
  };
  Members members(1, 0);
  members.make_machine = [] { return std::make_unique<Huge>(); };
  members.adjust = [](Settings& settings) { settings.options.compact_entries = 2; };
  members.start(0);
  for (const char* command : {"a", "b", "c"}) members.ask(0, command);
  CHECK_THAT(members.at(0).trouble(), Catch::Contains("4 GiB"));
  members.kill(0);
  members.start(0);
  CHECK(members.list(0) == "a,b,c");
}

TEST_CASE("the example's snapshot shares unchanged buckets, and restores to the same digest") {
  example::BucketStore store, copy;
  Events events;
  for (int i = 0; i < 1000; ++i) store.apply({}, "set k" + std::to_string(i) + " a b", events);
  const Rope before = store.snapshot();
  const Digest digest = store.digest();
  store.apply({}, "append k7 c", events);
  CHECK(store.digest() != digest);
  const Rope after = store.snapshot();
  std::set<SharedBytes> pieces(before.pieces().begin(), before.pieces().end());
  pieces.insert(after.pieces().begin(), after.pieces().end());
  CHECK(pieces.size() == before.pieces().size() + 1);
  REQUIRE(copy.restore(*after.joined()));
  CHECK(copy.digest() == store.digest());
  CHECK(copy.query("k7") == "a bc");
}

}  // namespace gavel::group
