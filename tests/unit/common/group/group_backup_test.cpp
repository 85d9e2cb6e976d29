// Backups of running and stopped members, and their restore.
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <csignal>

#include "common/order/applier.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group::backup_test {
namespace {

using Catch::Contains;
using order::ListMachine;

template <class Value>
std::string error_of(const Result<Value>& result) {
  return result ? "" : result.error().message;
}

Result<Backup> back_up(Members& members, std::size_t member, Duration timeout = 1h) {
  std::optional<Result<Backup>> backup;
  members.at(member).backup_within(timeout, [&backup](Result<Backup> made) { backup = std::move(made); });
  REQUIRE(members.until([&backup] { return backup.has_value(); }));
  return *backup;
}

order::AppliedState state_in(const Backup& backup) {
  return wire::decode<order::AppliedState>(*backup.snapshot.state.joined()).value();
}
/// The number of commands, a colon, and their list.
Bytes list_in(const Result<Backup>& backup) {
  return backup ? *state_in(*backup).machine.joined() : backup.error().message;
}

Settings settings_for(const std::string& directory) {
  return {.data = directory, .members = {}, .self = {}, .name = "restored"};
}

store::Files files_below(const std::string& directory) {
  store::Files files;
  for (const auto& entry : fs::recursive_directory_iterator(directory))
    files[entry.path()] = entry.is_directory() ? "" : store::read_file(entry.path());
  return files;
}

/// Makes each write fail that goes beyond this size of a file, as a full disk would.
class FileSizeLimit {
 public:
  explicit FileSizeLimit(rlim_t bytes) : handler_(std::signal(SIGXFSZ, SIG_IGN)) {
    ::getrlimit(RLIMIT_FSIZE, &usual_);
    const rlimit lower{.rlim_cur = bytes, .rlim_max = usual_.rlim_max};
    ::setrlimit(RLIMIT_FSIZE, &lower);
  }
  ~FileSizeLimit() {
    ::setrlimit(RLIMIT_FSIZE, &usual_);
    std::signal(SIGXFSZ, handler_);
  }

 private:
  void (*handler_)(int);
  rlimit usual_{};
};

struct MachineWithFile : ListMachine, order::StateFile {
  StateFile* file() override { return this; }
  bool failed() const override { return false; }
  void keep() override {}
  bool kept() const override { return true; }
  void forget(Slot /*slot*/) override {}
  std::shared_ptr<const order::StateCopy> copy() override { return {}; }
  void receive(std::uint64_t /*offset*/, BytesView /*piece*/) override {}
  std::optional<Digest> received() override { return {}; }
};

/// A stopped member that has applied the command "a", and its backup in `file`.
struct BackedUp {
  BackedUp() {
    members.ask(0, "a");
    backup = back_up(members, 0).value();
    members.kill(0);
    REQUIRE(error_of(write_backup(backup, file)) == "");
  }
  Result<void> restore(std::unique_ptr<order::StateMachine> machine = std::make_unique<ListMachine>()) const {
    return restore_backup(file, settings, std::move(machine));
  }

  Members members{1};
  Backup backup;
  const store::Directory folder;
  const std::string file = folder.path() + "/backup";
  Settings settings = settings_for(folder.path() + "/data");
};

}  // namespace

TEST_CASE("a lagging member's backup has what the others have acknowledged, and makes no query") {
  struct Unqueried : ListMachine {
    Bytes query(BytesView /*question*/) const override { throw std::logic_error("a backup has made a query"); }
  };
  Members members(3, 0);
  members.tell({0, 1, 2});
  members.make_machine = [] { return std::make_unique<Unqueried>(); };
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  members.ask(2, "a");
  members.kill(2);
  members.ask(0, "b");
  members.start(2);
  CHECK(list_in(back_up(members, 2)) == "2:a,b");
}

TEST_CASE("a backup without a quorum fails at its timeout or at a stop, and is safe to repeat") {
  Members members(2);
  members.ask(0, "a");
  members.kill(1);
  const auto late = back_up(members, 0, 50ms);
  REQUIRE_THAT(error_of(late), Contains("timed out"));
  CHECK(failure_of(late.error()) == CallFailure::not_run);
  std::string error;
  members.at(0).backup_within(1h, [&error](const Result<Backup>& backup) { error = error_of(backup); });
  members.kill(0);
  CHECK_THAT(error, Contains("has stopped"));
}

TEST_CASE("a backup's callback gets an error if snapshot() throws") {
  struct Throwing : ListMachine {
    Rope snapshot() const override { return list().empty() ? ListMachine::snapshot() : throw std::bad_alloc(); }
  };
  Members members(1, 0);
  members.make_machine = [] { return std::make_unique<Throwing>(); };
  members.start(0);
  members.ask(0, "a");
  std::string error;
  members.at(0).backup_within(1h, [&error](const Result<Backup>& backup) { error = error_of(backup); });
  CHECK_THROWS_AS(members.until([] { return false; }), std::bad_alloc);
  CHECK_THAT(error, Contains("snapshot() has thrown"));
  CHECK(members.ask(0, "b") == "2");
}

TEST_CASE("a stopped member's backup has its unacknowledged commands too, and changes no file") {
  Members members(2, 0);
  members.tell({0, 1});
  members.adjust = [](Settings& settings) { settings.options = {.suspicion = 1min, .hold_down = 1h}; };
  for (const std::size_t i : {0U, 1U}) members.start(i);
  members.ask(0, "a");
  const Settings settings = settings_for(members.data(0));
  CHECK_THAT(error_of(backup_stopped_member(settings, std::make_unique<ListMachine>())), Contains("running member"));
  members.kill(1);
  REQUIRE(members.at(0).leads());
  members.at(0).command("b");
  REQUIRE(members.at(0).poll({}));
  REQUIRE(members.at(0).unanswered() == 1);
  members.kill(0);
  const auto files = files_below(settings.data);
  const auto backup = backup_stopped_member(settings, std::make_unique<ListMachine>());
  REQUIRE(list_in(backup) == "2:a,b");
  CHECK(backup->name == "group");
  CHECK((files_below(settings.data) == files));
}

TEST_CASE_METHOD(BackedUp, "the replay of a stopped member uses the service's session options") {
  settings.data = members.data(0);
  CHECK(list_in(backup_stopped_member(settings, std::make_unique<ListMachine>())) == "1:a");
  settings.options.session_ttl = 0us;
  CHECK(list_in(backup_stopped_member(settings, std::make_unique<ListMachine>())) == "0:");
}

TEST_CASE("a restored group continues above the old indexes and terms, beside an old member at a listed address") {
  const auto policy = GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft);
  Members members(3, 0);
  members.tell({0, 1, 2});
  members.adjust = [policy](Settings& settings) { settings.order = policy; };
  for (const std::size_t i : {0U, 1U, 2U}) members.start(i);
  members.ask(0, "a");
  const store::Directory folder;
  Backup old = back_up(members, 1).value();
  auto state = state_in(old);
  state.level = kLevel - 1;
  old.snapshot.state = wire::encode_shared(state);
  old.snapshot.stamp = old.snapshot.stamp + 1h;
  REQUIRE(write_backup(old, folder.path() + "/backup"));
  members.ask(1, "lost");
  const auto old_term = members.at(1).status().term;
  for (const std::size_t i : {0U, 1U}) members.kill(i), fs::remove_all(members.data(i));

  REQUIRE(restore_backup(folder.path() + "/backup", settings_for(members.data(1)), std::make_unique<ListMachine>()));
  members.adjust = [](Settings& settings) { settings.name = "restored"; };
  for (const std::size_t i : {0U, 1U}) members.start(i);
  CHECK(members.ask(1, "b") == "2");
  CHECK(members.events(1) == "a;lost;b;");  // The member has started with events_seen at "lost".
  CHECK(members.at(1).status().term > old_term + 1000);
  const Backup restored = back_up(members, 0).value();
  CHECK(list_in(restored) == "2:a,b");
  CHECK(restored.group != old.group);
  CHECK(restored.snapshot.policy == policy);
  CHECK(restored.snapshot.stamp >= old.snapshot.stamp);
  CHECK(state_in(restored).level == kLevel - 1);
  CHECK(members.failure == "");
}

TEST_CASE_METHOD(BackedUp, "a restore refuses a file with any byte changed or missing") {
  const Bytes whole = store::read_file(file);
  for (std::size_t at = 0; at < whole.size(); ++at) {
    Bytes changed = whole;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    for (const Bytes& corrupt : {changed, whole.substr(0, at)}) {
      store::write_file(file, corrupt);
      REQUIRE_THAT(error_of(restore()), Contains("; use another backup"));
    }
  }
  CHECK_FALSE(fs::exists(settings.data));
}

TEST_CASE_METHOD(BackedUp, "a restore that cannot work says why, and changes nothing") {
  struct OtherKind : ListMachine {
    std::uint16_t kind() const override { return 1234; }
  };
  struct Refusing : ListMachine {
    Result<void> restore(BytesView /*snapshot*/) override { return fail("unknown format"); }
  };
  const auto files = files_below(folder.path());
  CHECK_THAT(error_of(restore(std::make_unique<OtherKind>())), Contains("of kind 1234"));
  CHECK_THAT(error_of(restore(std::make_unique<Refusing>())), Contains("unknown format"));
  CHECK_THAT(error_of(restore(std::make_unique<MachineWithFile>())), Contains("StateFile"));
  {
    const FileSizeLimit full_disk(65'536);
    CHECK_THAT(error_of(restore()), Contains("cannot restore into"));
  }
  settings.name = "no name";
  CHECK_THAT(error_of(restore()), Contains("not a valid"));
  settings.name = "group";
  CHECK_THAT(error_of(restore()), Contains("a new name"));
  settings = settings_for(folder.path());
  CHECK_THAT(error_of(restore()), Contains("not empty"));
  settings = settings_for(file);
  CHECK_THAT(error_of(restore()), Contains("cannot restore into"));
  CHECK((files_below(folder.path()) == files));

  auto state = state_in(backup);
  state.level = kLevel + 1;
  backup.snapshot.state = wire::encode_shared(state);
  REQUIRE(write_backup(backup, file));
  settings = settings_for(folder.path() + "/data");
  CHECK_THAT(error_of(restore()), Contains("newer release"));
  CHECK_FALSE(fs::exists(settings.data));
}

TEST_CASE_METHOD(BackedUp, "no member starts on an interrupted restore, and running it again completes it") {
  settings.data = members.data(0);
  fs::remove_all(settings.data);
  fs::create_directories(settings.data + "/lost+found");
  REQUIRE(restore());
  CHECK_THAT(error_of(restore()), Contains("not empty"));
  fs::create_directory(settings.data + "/restoring");
  fs::rename(settings.data + "/node.id", settings.data + "/restoring/node.id");
  if (GENERATE(false, true)) fs::rename(settings.data + "/log", settings.data + "/restoring/log");
  members.adjust = [](Settings& each) { each.name = "restored"; };
  CHECK_THAT(error_of(members.open(0)), Contains("has not finished"));
  REQUIRE(restore());
  members.start(0);
  CHECK(members.list(0) == "a");
}

TEST_CASE_METHOD(BackedUp, "a backup that cannot be written leaves the earlier file, and replaces no other file") {
  store::write_file(folder.path() + "/key", "secret");
  const auto files = files_below(folder.path());
  {
    const FileSizeLimit full_disk(50);
    CHECK_THAT(error_of(write_backup(backup, file)), Contains("cannot write the backup"));
  }
  for (const char* name : {"/key", "", "/missing/backup"})
    CHECK_THAT(error_of(write_backup(backup, folder.path() + name)), Contains("cannot write the backup"));
  const Rope mebibyte(Bytes(1U << 20U, 'x'));
  for (int i = 0; i < 4096; ++i) backup.snapshot.state.append(mebibyte);
  CHECK_THAT(error_of(write_backup(backup, file)), Contains("4 GiB"));
  CHECK((files_below(folder.path()) == files));
}

TEST_CASE("the next backup removes what a killed one has left, whatever its name") {
  const store::Directory folder;
  Backup backup{.name = "group", .group = {}, .made = {}, .snapshot = {}};
  backup.snapshot.state = Bytes(100'000, 'x');
  const pid_t child = ::fork();
  if (child == 0) {
    const FileSizeLimit limit(50'000);
    std::signal(SIGXFSZ, [](int) { ::_exit(0); });
    (void)write_backup(backup, folder.path() + "/monday");
    ::_exit(0);
  }
  REQUIRE(::waitpid(child, nullptr, 0) == child);
  REQUIRE_FALSE(fs::is_empty(folder.path()));
  REQUIRE(write_backup(backup, folder.path() + "/tuesday"));
  CHECK(files_below(folder.path()).size() == 1);
}

TEST_CASE("a state machine with a file gets no backup, and neither does a directory without a log") {
  Members members(1, 0);
  const auto from_directory = [&members] {
    return error_of(backup_stopped_member(settings_for(members.data(0)), members.make_machine()));
  };
  CHECK_THAT(from_directory(), Contains("contains no group's log"));
  members.make_machine = [] { return std::make_unique<MachineWithFile>(); };
  members.start(0);
  CHECK_THAT(error_of(back_up(members, 0)), Contains("StateFile"));
  members.kill(0);
  CHECK_THAT(from_directory(), Contains("StateFile"));
}

}  // namespace gavel::group::backup_test
