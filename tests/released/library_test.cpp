// Today's library on the data that the examples of released versions wrote (README.md).
#include <unistd.h>

#include <algorithm>
#include <array>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>

#include "client/library/client.hpp"
#include "common/base/digest.hpp"
#include "common/group/host.hpp"
#include "common/keys/key_file.hpp"
#include "common/order/applier.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::group::released_test {
namespace {

using Values = std::map<std::string, std::string>;

Bytes lines_of(const Values& values) {
  Bytes lines;
  for (const auto& [key, value] : values) lines.append(key).append(" ").append(value).append("\n");
  return lines;
}

/// Has the commands, replies, digest and snapshot format of that example, which may have changed since.
class Store : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1001; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView command, Events& /*events*/) override {
    std::istringstream words{Bytes(command)};
    std::string verb;
    std::string key;
    std::string value;
    words >> verb >> key >> value;
    values_[key] = verb == "append" ? values_[key] + value : value;
    ++applied;
    return "ok";
  }
  Bytes query(BytesView /*question*/) const override { return lines_of(values_); }
  Rope snapshot() const override { return lines_of(values_); }
  Result<void> restore(BytesView snapshot) override {
    values_.clear();
    std::istringstream words{Bytes(snapshot)};
    for (std::string key, value; words >> key >> value;) values_[key] = value;
    restored = values_.size();
    return {};
  }
  Digest digest() const override {
    Digest sum;
    for (const auto& [key, value] : values_) sum.value += digest_of(Bytes(key).append(" ").append(value)).value;
    return sum;
  }

  std::size_t restored = 0;  ///< The number of keys in the snapshot.
  std::size_t applied = 0;

 private:
  Values values_;
};

/// Takes the place of versioned_service.cpp, whose version 2 adds a '+' to each value, and a header to each snapshot.
class VersionedStore final : public Store {
 public:
  order::ServiceVersions service_versions() const override { return {.oldest = 1, .newest = 2}; }
  void on_service_version(order::ServiceVersion version) override { header_ = version >= 2 ? "format 2\n" : ""; }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    return Store::apply(context, Bytes(command) + (context.version >= 2 ? "+" : ""), events);
  }
  Rope snapshot() const override { return header_ + query({}); }
  Result<void> restore(BytesView snapshot) override {
    if (!snapshot.starts_with(header_)) return fail("the snapshot lacks its header");
    return Store::restore(snapshot.substr(header_.size()));
  }
  Digest digest() const override { return {Store::digest().value + header_.size()}; }

 private:
  Bytes header_;
};

/// Takes the place of the example `locks`, whose log starts from an empty state.
class Recorder final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1002; }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& /*events*/) override {
    commands.emplace_back(command);
    contexts.push_back(context);
    return "ok";
  }
  Bytes query(BytesView /*question*/) const override { return {}; }
  Rope snapshot() const override { return Bytes(); }
  Result<void> restore(BytesView /*snapshot*/) override { return {}; }
  Digest digest() const override { return digest_of_rope(snapshot()); }

  std::vector<Bytes> commands;
  std::vector<order::CommandContext> contexts;
};

/// What write_compacted_samples.py has stored.
Values written() {
  Values values{{"large", "small"}};
  for (int i = 0; i < 100; ++i)
    values["key" + std::to_string(i)] = "value" + std::to_string(i) + (i < 50 ? "+tail" : "");
  return values;
}

class Sample {
 public:
  void unpack(int format) const {
    const std::string archive = GAVEL_RELEASED_SAMPLES "/format-" + std::to_string(format) + "-library/data.tar.xz";
    REQUIRE(std::system(("tar -xf '" + archive + "' -C '" + directory_.path() + "'").c_str()) == 0);
    // The data names fixed ports. Each process gets its own address, so that concurrent runs stay apart.
    const auto process = static_cast<unsigned>(::getpid());
    std::ofstream(path("hosts")) << "localhost 127." << 1 + (process >> 16U) << '.' << (process >> 8U) % 256 << '.'
                                 << process % 256 << '\n';
    ::setenv("GAVEL_TEST_HOSTS", path("hosts").c_str(), 1);
  }

  std::string path(const std::string& name) const { return directory_.path() + "/" + name; }

  Settings settings_of(std::size_t member) const {
    const std::vector<std::string> members{"localhost:7410", "localhost:7420", "localhost:7430"};
    return {.data = path("m" + std::to_string(member)),
            .members = members,
            .self = members.at(member),
            .keys = {keys::read_lock(path("key")).value()}};
  }

  template <class Machine = Store>
  const Machine& start(const Settings& settings) {
    auto machine = std::make_unique<Machine>();
    const Machine& started = *machine;
    auto host = Host::open(settings, std::move(machine));
    INFO((host ? "" : host.error().message));
    REQUIRE(host);
    hosts_.push_back(*std::move(host));
    return started;
  }

  /// Sends a command. Without one, it reads the whole state.
  Bytes ask(std::size_t member, const Bytes& command = {}) {
    std::optional<Bytes> reply;
    const Then then = [&reply](const Result<Bytes>& result) { reply = result ? *result : result.error().message; };
    Host& asked = *hosts_.at(member);
    command.empty() ? asked.query_within(2min, {}, then) : asked.command_within(2min, command, then);
    while (!reply) poll();
    return *reply;
  }

  void poll() {
    for (const auto& host : hosts_)
      if (const auto polled = host->poll(1ms); !polled) FAIL(polled.error().message);
  }

 private:
  store::Directory directory_;
  std::vector<std::unique_ptr<Host>> hosts_;
};

TEST_CASE_METHOD(Sample, "released library members continue from their snapshots and log tails") {
  unpack(GENERATE(9, 10, 11));
  const std::array stores{&start(settings_of(0)), &start(settings_of(1)), &start(settings_of(2))};
  Values values = written();
  for (std::size_t member = 0; member < stores.size(); ++member) {
    CAPTURE(member);
    CHECK(ask(member) == lines_of(values));
    CHECK(stores.at(member)->restored == values.size());
    CHECK(stores.at(member)->applied > 50);
  }
  CHECK(ask(2, "append key0 +today") == "ok");
  values["key0"] += "+today";
  CHECK(ask(0) == lines_of(values));
}

TEST_CASE_METHOD(Sample, "a stopped library member of a released version can be backed up") {
  unpack(GENERATE(9, 10, 11));
  const auto backup = backup_stopped_member(settings_of(GENERATE(0U, 1U, 2U)), std::make_unique<Store>());
  REQUIRE(backup);
  const auto state = wire::decode<order::AppliedState>(*backup->snapshot.state.joined()).value();
  CHECK(*state.machine.joined() == lines_of(written()));
}

TEST_CASE_METHOD(Sample, "a library backup of a released version starts a new group") {
  unpack(GENERATE(9, 10, 11));
  Settings settings = settings_of(0);
  settings.data = path("restored");
  settings.name = "restored";
  settings.members = {settings.self};
  REQUIRE(restore_backup(path("group.backup"), settings, std::make_unique<Store>()));
  start(settings);
  CHECK(ask(0) == lines_of(written()));
}

TEST_CASE_METHOD(Sample, "a released library member keeps the owners and replies of its clients' sessions") {
  unpack(GENERATE(10, 11));
  const Backup backup = backup_stopped_member(settings_of(2), std::make_unique<Store>()).value();
  const auto state = wire::decode<order::AppliedState>(*backup.snapshot.state.joined()).value();
  const auto is_clients = [](const order::Session& session) {
    return !session.owner.empty() && session.replies.size() == 1 && session.replies.front().body == "ok";
  };
  CHECK(std::ranges::count_if(state.sessions.sessions, is_clients) == 451);  // One for each command.
}

TEST_CASE_METHOD(Sample, "a released client key reaches the members") {
  unpack(GENERATE(10, 11));
  for (std::size_t member = 0; member < 3; ++member) {
    Settings settings = settings_of(member);
    settings.clients.emplace();
    start(settings);
  }
  const auto key = keys::read_client_key(path("client.key")).value();
  const auto client = Client::open({.members = settings_of(0).members, .key = key, .timeout = 2min}).value();
  std::optional<Bytes> reply;
  client->query("all",
                [&reply](const Result<Reply>& result) { reply = result ? result->body : result.error().message; });
  for (; !reply; poll()) client->poll(1ms);
  CHECK(*reply == lines_of(written()));
}

TEST_CASE_METHOD(Sample, "a released member's timer is replayed at its time, and without a session") {
  unpack(GENERATE(10, 11));
  const auto& log = start<Recorder>({.data = path("locks"), .members = {"localhost:7410"}, .self = "localhost:7410"});
  ask(0);
  REQUIRE(log.commands == std::vector<Bytes>{"lock door ann 1", "tick", "lock door bob 3600"});
  CHECK(log.contexts[0].session != SessionId{});
  CHECK(log.contexts[1].session == SessionId{});
  CHECK(log.contexts[1].time >= log.contexts[0].time + 1s);
}

TEST_CASE_METHOD(Sample, "a released log and backup keep the service's version") {
  unpack(11);
  Settings settings{.data = path("versions"), .members = {"localhost:7410"}, .self = "localhost:7410"};
  if (const bool restores = GENERATE(false, true); restores) {
    settings.data = path("restored");
    settings.name = "restored";
    REQUIRE(restore_backup(path("versions.backup"), settings, std::make_unique<VersionedStore>()));
  }
  const auto refused = Host::open(settings, std::make_unique<Store>());
  REQUIRE(!refused);
  CHECK_THAT(refused.error().message, Catch::Contains("too old"));
  start<VersionedStore>(settings);
  CHECK(ask(0) == "new value+\nold value\n");
}

}  // namespace
}  // namespace gavel::group::released_test
