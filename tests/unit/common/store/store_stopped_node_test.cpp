// The data directory of a node that is stopped, read and left as it is.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "common/store/durable_store.hpp"
#include "common/store/identity.hpp"
#include "common/store/image.hpp"
#include "common/store/stopped_node.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::store {
namespace {

namespace fs = std::filesystem;
using Why = Unreadable::Why;

/// A directory that a node has written to, and let go of.
struct Left {
  Directory directory;
  std::string log = directory.path() + "/log";
  Uid uid;
  Image kept;

  Left() {
    const auto identity = NodeIdentity::open(directory.path(), "house");
    REQUIRE(identity);
    uid = identity->uid();
    DurableStore store(log);
    REQUIRE(store.recover());
    for (std::uint64_t slot = 1; slot <= 3; ++slot) {
      const std::vector<Operation> operations{
          {Operation::Kind::meta, {1}, {}, true, share("promise")},
          {Operation::Kind::append, {1}, Slot{slot}, true, share(Bytes(5000, 'e'))}};
      REQUIRE(store.write(operations));
      REQUIRE(store.sync());
    }
  }
  Files files() const {
    Files all = read_files(log);
    for (const char* name : {"node.id", "lock"}) all[name] = read_file(directory.path() + "/" + name);
    return all;
  }
  Unreadable refusal() const {
    const auto read = read_stopped_node(directory.path());
    REQUIRE_FALSE(read);
    return read.error();
  }
};

}  // namespace

TEST_CASE("a stopped node's directory is read without a change to it") {
  const Left left;
  const auto before = left.files();
  const auto read = read_stopped_node(left.directory.path());
  REQUIRE(read);
  CHECK(left.files() == before);
  CHECK(read->cluster == "house");
  CHECK(read->uid == left.uid);
  REQUIRE(read->image.size() == 1);
  CHECK(read->image.at({1}).records.size() == 3);
  const auto recovered = DurableStore(left.log).recover();
  REQUIRE(recovered);
  CHECK(same(read->image, *recovered));
}

TEST_CASE("the directory of a node that runs is refused, with its process and what would be right") {
  const Left left;
  const auto running = NodeIdentity::open(left.directory.path(), "house");
  REQUIRE(running);
  const auto refusal = left.refusal();
  CHECK(refusal.why == Why::in_use);
  CHECK(refusal.message.find("process " + std::to_string(::getpid())) != std::string::npos);
  CHECK(refusal.message.find("stop the node") != std::string::npos);
}

TEST_CASE("a log is read although node.id is damaged, and nobody knows then whose it is") {
  const Left left;
  write_file(left.directory.path() + "/node.id", "rubbish");
  const auto read = read_stopped_node(left.directory.path());
  REQUIRE(read);
  CHECK(read->cluster.empty());
  CHECK(read->image.size() == 1);
}

TEST_CASE("a damaged log is told from one that is not there") {
  const Left left;
  const auto segment = left.log + "/segment-0001";
  const auto whole = read_file(segment);
  auto bytes = whole;
  bytes[kBlock + 100] = static_cast<char>(bytes[kBlock + 100] ^ 1);
  write_file(segment, bytes);
  CHECK(left.refusal().why == Why::damaged);
  CHECK(left.refusal().message.find(segment) != std::string::npos);
  write_file(segment, whole);
  REQUIRE(read_stopped_node(left.directory.path()));

  fs::rename(left.log + "/mark", left.log + "/other");
  CHECK(left.refusal().why == Why::damaged);
  fs::rename(left.log, left.directory.path() + "/log.damaged-1");
  CHECK(left.refusal().why == Why::absent);
  CHECK(left.refusal().message.find("log.damaged-1") != std::string::npos);
  CHECK(read_stopped_node(left.directory.path() + "/nothing").error().why == Why::absent);
}

}  // namespace gavel::store
