// A file that cannot be read is reported with the system's error, and not as missing or corrupt.
#include <catch2/catch.hpp>
#include <filesystem>

#include "common/store/file.hpp"
#include "common/store/stopped_node.hpp"
#include "node/process/disk/data_directory.hpp"
#include "node/process/settings/settings.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::store {

TEST_CASE("cause: a stopped node's log that cannot be examined is not reported as absent") {
  const Directory directory;
  std::filesystem::create_symlink("log", directory.path() + "/log");  // A loop fails even for root.
  const auto read = read_stopped_node(directory.path());
  REQUIRE_FALSE(read);
  CHECK(read.error().why == Unreadable::Why::failed);
  CHECK_THAT(read.error().message, Catch::Contains("log: cannot be read: "));
}

TEST_CASE("cause: a file of the data directory that cannot be read is not reported as corrupt") {
  const Directory directory;
  node::Settings settings;
  settings.data_directory = directory.path();
  settings.cluster = "house";
  std::filesystem::create_directory(directory.path() + "/cluster");
  const auto opened = node::DataDirectory::open(settings);
  REQUIRE(opened);
  REQUIRE(opened->notes.size() == 1);
  CHECK_THAT(opened->notes[0], Catch::Contains("cluster: cannot be read") && !Catch::Contains("corrupt"));
}

TEST_CASE("cause: a failed file operation has the I/O error code") {
  const Directory directory;
  CHECK(File::open_to_read(directory.path() + "/missing").error().code == ErrorCode::io);
  CHECK(File::open_to_read(directory.path()).value().read(0, 1).error().code == ErrorCode::io);
}

}  // namespace gavel::store
