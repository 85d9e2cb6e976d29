// A node's whole data directory (PROTOCOL.md §8): whatever file of it is damaged or cut short at rest, the node goes on
// with all that it knew, or it is another node from then on and says so, or it stops and says so. Nothing in between.
#include <algorithm>
#include <catch2/catch.hpp>
#include <filesystem>

#include "common/base/print.hpp"
#include "common/hosting/records.hpp"
#include "common/order/replica.hpp"
#include "common/store/archives.hpp"
#include "common/store/image.hpp"
#include "common/store/stopped_node.hpp"
#include "common/wire/archive.hpp"
#include "node/core/services.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/service_machine.hpp"
#include "node/process/disk/data_directory.hpp"
#include "node/process/settings/settings.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::node {
namespace {

namespace fs = std::filesystem;
using store::Directory;
using store::Operation;
using store::read_file;
using store::write_file;

Settings settings_for(const std::string& directory) {
  Settings settings;
  settings.data_directory = directory;
  settings.cluster = "house";
  return settings;
}

/// What a node leaves behind that has given up a uid, promised something and archived an auction.
struct Left {
  Directory scratch;
  std::string path = scratch.path() + "/node";
  Uid uid;
  store::Image kept;
  std::vector<Uid> retired;
  std::vector<fs::path> files;

  Left() {
    Settings memory = settings_for(path);
    memory.durable = false;
    REQUIRE(DataDirectory::open(memory));
    auto directory = DataDirectory::open(settings_for(path));
    REQUIRE(directory);
    REQUIRE(directory->retired.size() == 1);
    const std::vector<Operation> operations{{Operation::Kind::meta, {1}, {}, true, share("promise")},
                                            {Operation::Kind::append, {1}, Slot{1}, true, share(Bytes(5000, 'e'))},
                                            {Operation::Kind::meta, {2}, {}, true, share("another")}};
    REQUIRE(directory->store->write(operations));
    REQUIRE(directory->store->sync());
    REQUIRE(directory->publish("{}\n"));
    REQUIRE(store::write_archive(path + "/archive", "lot-7.gavel", "what it came to"));
    directory = tl::unexpected<Error>(Error{});
    const auto again = DataDirectory::open(settings_for(path));
    REQUIRE(again);
    uid = again->identity.uid();
    kept = again->kept;
    retired = again->retired;
    REQUIRE(kept.size() == 2);
    for (const auto& entry : fs::recursive_directory_iterator(path))
      if (entry.is_regular_file()) files.push_back(fs::relative(entry.path(), path));
    std::sort(files.begin(), files.end());
  }

  std::string copy() const {
    std::string to = scratch.path() + "/copy";
    fs::remove_all(to);
    fs::copy(path, to, fs::copy_options::recursive);
    return to;
  }
};

/// Offsets to hit: all of a small file, and of a large one some, those that are in use among them.
std::vector<std::size_t> places_in(const Bytes& bytes) {
  std::vector<std::size_t> places;
  const std::size_t step = bytes.size() <= 512 ? 1 : 509;
  for (std::size_t at = 0; at < std::min<std::size_t>(bytes.size(), 16384); at += step) places.push_back(at);
  return places;
}

void goes_on_or_is_another(const Left& left, const std::string& path) {
  const auto opened = DataDirectory::open(settings_for(path));
  REQUIRE(opened);
  if (opened->identity.uid() == left.uid) {
    CHECK(store::same(opened->kept, left.kept));
    return;
  }
  CHECK(opened->kept.empty());
  REQUIRE_FALSE(opened->notes.empty());
  CHECK(opened->notes.front().find(path) != std::string::npos);
}

void goes_on_or_stops(const Left& left, const std::string& path) {
  auto settings = settings_for(path);
  settings.rejoin_if_damaged = false;
  const auto opened = DataDirectory::open(settings);
  if (!opened) {
    CHECK(opened.error().message.find(path) != std::string::npos);
    return;
  }
  CHECK(opened->identity.uid() == left.uid);
  CHECK(store::same(opened->kept, left.kept));
}

}  // namespace

TEST_CASE("a byte flipped in any file of a node at rest makes it another node, or does no harm") {
  const Left left;
  for (const auto& file : left.files) {
    INFO(file);
    for (const auto at : places_in(read_file(left.path + "/" + file.string()))) {
      INFO(at);
      for (const bool rejoin : {true, false}) {
        const auto path = left.copy();
        auto bytes = read_file(path + "/" + file.string());
        bytes[at] = static_cast<char>(bytes[at] ^ (1 << (at % 8)));
        write_file(path + "/" + file.string(), bytes);
        rejoin ? goes_on_or_is_another(left, path) : goes_on_or_stops(left, path);
      }
    }
  }
}

TEST_CASE("any file of a node at rest that is cut short or gone makes it another node, or does no harm") {
  const Left left;
  for (const auto& file : left.files) {
    INFO(file);
    for (const auto at : places_in(read_file(left.path + "/" + file.string()))) {
      INFO(at);
      for (const bool rejoin : {true, false}) {
        const auto path = left.copy();
        fs::resize_file(path + "/" + file.string(), at);
        if (at == 0 && rejoin) fs::remove(path + "/" + file.string());
        rejoin ? goes_on_or_is_another(left, path) : goes_on_or_stops(left, path);
      }
    }
  }
}

TEST_CASE("a node leaves the cluster that it belongs to once, as a new node, with an archive of what it held") {
  const Directory scratch;
  auto settings = settings_for(scratch.path() + "/node");
  Uid uid;
  {
    const auto first = DataDirectory::open(settings);
    REQUIRE(first);
    uid = first->identity.uid();
    const DirectoryService directory(ClusterId{0xabc});
    const host::MachineOf<DirectoryService> machine(ServiceKind::directory, directory);
    const auto genesis = order::genesis({{uid}, {}}, machine, kLevel);
    const auto products = host::all_services().blank(ServiceKind::products, {GroupId{5}, {}});
    const auto shop = order::genesis({{uid}, {}}, *products, kLevel);
    REQUIRE(first->store->write(std::vector<Operation>{hosting::operation_for_genesis(kDirectoryGroup, genesis),
                                                       hosting::operation_for_genesis(GroupId{5}, shop)}));
    write_file(first->path + "/group-5.1.db", "what is on sale");
    REQUIRE(first->store->sync());
    REQUIRE(first->keep_cluster(ClusterId{0xabc}));
  }
  settings.leave_cluster = ClusterId{0xdef};
  {
    const auto another = DataDirectory::open(settings);
    REQUIRE(another);
    CHECK(another->identity.uid() == uid);
    CHECK(another->kept.size() == 2);
  }
  settings.leave_cluster = ClusterId{0xabc};
  const auto place = settings.data_directory + "/archive/former-" + hex(uid.value) + ".group-5.1.db";
  fs::create_directories(place + "/in the way");
  {  // nothing has moved, and it can be tried again
    const auto stays = DataDirectory::open(settings);
    REQUIRE_FALSE(stays);
    CHECK(stays.error().message.find("cannot leave the cluster") != std::string::npos);
    settings.leave_cluster = {};
    const auto as_before = DataDirectory::open(settings);
    REQUIRE(as_before);
    CHECK(as_before->identity.uid() == uid);
    CHECK(as_before->kept.size() == 2);
    CHECK(read_file(as_before->path + "/group-5.1.db") == "what is on sale");
    settings.leave_cluster = ClusterId{0xabc};
  }
  fs::remove_all(place);
  {
    const auto left = DataDirectory::open(settings);
    REQUIRE(left);
    CHECK(left->identity.uid() != uid);
    CHECK(left->retired == std::vector<Uid>{uid});
    CHECK(left->kept.empty());
    CHECK_FALSE(left->cluster);
    const auto file = left->path + "/archive/former-" + hex(uid.value) + ".gavel";
    REQUIRE_FALSE(left->notes.empty());
    CHECK(left->notes.back().find(file) != std::string::npos);
    const auto archive = wire::unpack_archive(read_file(file));
    REQUIRE(archive);
    CHECK(archive->find(kDirectoryGroup));
    CHECK_FALSE(archive->find(GroupId{5}));  // it is a database
    CHECK(read_file(left->path + "/archive/former-" + hex(uid.value) + ".group-5.1.db") == "what is on sale");
    CHECK_FALSE(fs::exists(left->path + "/group-5.1.db"));
    REQUIRE(left->keep_cluster(ClusterId{0x123}));
  }
  const auto again = DataDirectory::open(settings);
  REQUIRE(again);
  CHECK(again->retired == std::vector<Uid>{uid});
  CHECK(again->cluster == ClusterId{0x123});
}

TEST_CASE("a start that came to nothing leaves a new directory free for any cluster, and an old one as it was") {
  const Left left;
  auto settings = settings_for(left.scratch.path() + "/new");
  settings.priority = 7;
  DataDirectory::open(settings)->take_back();
  settings.cluster = "another";
  settings.priority = 8;
  const auto opened = DataDirectory::open(settings);
  REQUIRE(opened);
  CHECK(opened->notes.empty());
  CHECK(opened->retired.empty());

  const auto path = left.copy();
  DataDirectory::open(settings_for(path))->take_back();
  const auto again = DataDirectory::open(settings_for(path));
  REQUIRE(again);
  CHECK(again->identity.uid() == left.uid);
  CHECK(store::same(again->kept, left.kept));
}

TEST_CASE("a stopped node's last word says what of its log was committed, and a later life does not take it back") {
  const Left left;
  const auto path = left.copy();
  REQUIRE(DataDirectory::open(settings_for(path))->keep_committed({{{1}, Slot{1}}, {{2}, Slot{9}}}));
  REQUIRE(DataDirectory::open(settings_for(path))->keep_committed({{{1}, Slot{0}}, {{2}, Slot{0}}}));
  auto read = store::read_stopped_node(path);
  REQUIRE(read);
  CHECK(read->image.at({1}).committed == Slot{1});
  CHECK(read->image.at({2}).committed == Slot{0});  // its log does not go so far
  auto bytes = read_file(path + "/committed");
  bytes[bytes.size() / 2] ^= 1;
  write_file(path + "/committed", bytes);
  read = store::read_stopped_node(path);
  REQUIRE(read);
  CHECK(read->image.at({1}).committed == Slot{0});
}

TEST_CASE("a log that is gone with all that speaks of it is missed all the same") {
  const Left left;
  const auto path = left.copy();
  fs::remove_all(path + "/log");
  fs::remove(path + "/node.json");
  const auto opened = DataDirectory::open(settings_for(path));
  REQUIRE(opened);
  CHECK(opened->identity.uid() != left.uid);
  CHECK(std::find(opened->retired.begin(), opened->retired.end(), left.uid) != opened->retired.end());
}

TEST_CASE("a damaged list of former uids names nobody") {
  const Left left;
  const auto path = left.copy();
  auto bytes = read_file(path + "/retired");
  bytes[20] = bytes[20] == '7' ? '8' : '7';
  write_file(path + "/retired", bytes);
  const auto opened = DataDirectory::open(settings_for(path));
  REQUIRE(opened);
  CHECK(opened->identity.uid() == left.uid);
  CHECK(opened->retired.empty());
  CHECK(opened->notes.at(0).find("moved to") != std::string::npos);
}

TEST_CASE("a node whose data were damaged founds no cluster") {
  const Left left;
  for (const char* file : {"node.id", "log/mark"}) {
    const auto path = left.copy();
    write_file(path + "/" + file, "rubbish");
    auto settings = settings_for(path);
    settings.bootstrap = true;
    CHECK_FALSE(DataDirectory::open(settings));
    CHECK(read_file(path + "/" + file) == "rubbish");
  }
}

TEST_CASE(
    "data that were found to be an old copy stay out, or are set aside for a new node that leaves the uid alone") {
  const Left left;
  const auto path = left.copy();
  auto settings = settings_for(path);
  REQUIRE(DataDirectory::open(settings)->keep_verdict("n3 knows better"));
  settings.rejoin_if_damaged = false;
  for (int start = 0; start < 2; ++start) {
    const auto opened = DataDirectory::open(settings);
    REQUIRE_FALSE(opened);
    CHECK(opened.error().message.find("n3 knows better") != std::string::npos);
  }
  settings.rejoin_if_damaged = true;
  const auto opened = DataDirectory::open(settings);
  REQUIRE(opened);
  CHECK(opened->identity.uid() != left.uid);
  CHECK(opened->kept.empty());
  CHECK(opened->retired == left.retired);  // or the newer data's node would be taken out
  CHECK(opened->life.took_part.empty());
}

TEST_CASE("a node knows its last lives, unless a program ran since that keeps no record of them") {
  const Left left;
  const auto path = left.copy();
  Lives lives;
  for (std::size_t start = 0; start <= kMostLives; ++start) {
    auto opened = DataDirectory::open(settings_for(path));
    REQUIRE(opened->keep_life());
    lives.push_back(opened->identity.incarnation());
  }
  lives.erase(lives.begin());
  for (int start = 0; start < 2; ++start) CHECK(DataDirectory::open(settings_for(path))->life.took_part == lives);
  auto wrong = settings_for(path);
  wrong.durable = false;
  REQUIRE_FALSE(DataDirectory::open(wrong));
  CHECK(DataDirectory::open(settings_for(path))->life.took_part == lives);
  REQUIRE(store::NodeIdentity::open(path, "house"));
  CHECK(DataDirectory::open(settings_for(path))->life.took_part.empty());
}

}  // namespace gavel::node
