// A service that is no part of Gavel, given to a node by its program: it keeps a file of its own.
#include <filesystem>
#include <fstream>
#include <iterator>

#include "common/base/print.hpp"
#include "node/core/services.hpp"
#include "node/host/replicas.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

namespace fs = std::filesystem;

/// Writes down what it is told, a line each; without a file it remembers it.
class Diary {
 public:
  explicit Diary(std::string file = {}, std::string text = {}) : file_(std::move(file)), text_(std::move(text)) {
    write();
  }

  Bytes apply(const Context& /*context*/, BytesView command, Events& /*events*/) {
    text_ += Bytes(command) + "\n";
    write();
    return "written";
  }
  Bytes query(BytesView /*question*/) const { return text_; }
  std::optional<WallTime> next_deadline() const { return {}; }
  Bytes deadline_command() const { return {}; }
  Bytes snapshot() const { return text_; }
  Result<void> restore(BytesView snapshot) {
    text_ = snapshot;
    write();
    return {};
  }
  Digest digest() const { return digest_of(text_); }

 private:
  void write() const {
    if (!file_.empty()) std::ofstream(file_, std::ios::trunc) << text_;
  }

  std::string file_;
  std::string text_;
};
static_assert(Service<Diary>);

std::string file_of(const MachineSetup& setup) {
  return setup.directory.empty() ? std::string() : setup.directory + "/diary-" + print(setup.group);
}

/// The diary stands where the likes would: they are what the directory opens a group for.
Catalogue with_diary() {
  const auto diary = [](const MachineSetup& setup, std::string text) {
    return std::make_unique<MachineOf<Diary>>(ServiceKind::likes, Diary(file_of(setup), std::move(text)));
  };
  Catalogue out;
  out.add(ServiceKind::likes,
          {[=](const MachineSetup& setup) { return diary(setup, {}); },
           [=](const MachineSetup& setup, BytesView terms) { return diary(setup, "of " + Bytes(terms) + "\n"); },
           [](const MachineSetup& setup) {
             if (!setup.directory.empty()) fs::remove(file_of(setup));
           }});
  return out;
}

TEST_CASE("a service has a file of its own for as long as its group lives on the node") {
  const store::Directory directory;
  NodeSetup setup;
  setup.services = with_diary();
  setup.data_directory = directory.path();
  Counters counters;
  Replicas replicas(setup, counters);
  NodeEffects effects;
  const auto found = [&](GroupId group, BytesView terms) {
    replicas.found({TimePoint(1s), {}}, group, {{{1}}, {}}, kLevel,
                   setup.services.founded(ServiceKind::likes, setup.machine_of(group), terms), effects);
    return file_of(setup.machine_of(group));
  };
  const auto first = found(GroupId{5}, "ann");
  const auto second = found(GroupId{6}, "bob");
  CHECK(store::read_file(first) == "of ann\n");
  CHECK(store::read_file(second) == "of bob\n");
  replicas.stop(GroupId{5}, effects);
  CHECK_FALSE(fs::exists(first));
  CHECK(fs::exists(second));

  // Who only observes, or reads a state, leaves nothing behind.
  replicas.start_observer({TimePoint(1s), {}}, GroupId{7}, setup.services.blank(ServiceKind::likes, {{7}, {}}),
                          effects);
  replicas.stop(GroupId{7}, effects);
  CHECK(std::distance(fs::directory_iterator(directory.path()), {}) == 1);
}

TEST_CASE("a node runs what its program gave it, and brings a service's file up to date when it starts again") {
  const store::Directory directory;
  SmallWorld world;
  const auto with_service = [&](NodeSetup& setup) {
    setup.services = with_diary();
    setup.data_directory = directory.path();
  };
  world.start(1, true, with_service);
  REQUIRE(world.run_until([&] { return world.node(1).directory() != nullptr; }));
  world.client_sends(1, "ann", wire::Hello{{5}, "ann"});
  const directory::Command open = directory::OpenStanding{"likes"};
  const auto opened = world.call(
      1, "ann", command(kDirectoryGroup, world.open_session(1, "ann", kDirectoryGroup), 1, wire::encode_any(open)));
  const auto reply = wire::decode_any<directory::Reply>(opened.body);
  REQUIRE(reply);
  const auto group = std::get<directory::StandingOpened>(*reply).standing.group;
  const auto session = world.open_session(1, "ann", group);
  CHECK(world.call(1, "ann", command(group, session, 1, "dear diary")).body == "written");
  const auto file = file_of({group, directory.path()});
  CHECK(store::read_file(file) == "of \ndear diary\n");

  world.run(1s);
  world.kill(1);
  std::ofstream(file) << "what was never committed";
  world.start(1, false, with_service);
  CHECK(world.run_until([&] { return store::read_file(file) == "of \ndear diary\n"; }));
}

TEST_CASE("a node refuses data of a service that its program did not give it") {
  SmallWorld world;
  world.start(1, true);
  REQUIRE(world.run_until([&] { return world.node(1).directory() != nullptr; }));
  start_auction(world, 1, 60s);
  world.run(1s);
  world.kill(1);
  CHECK_THROWS_WITH(world.start(1, false, [](NodeSetup& setup) { setup.services = Catalogue(); }),
                    Catch::Matchers::Contains("runs service 2, which this version does not support"));
}

}  // namespace
}  // namespace gavel::host
