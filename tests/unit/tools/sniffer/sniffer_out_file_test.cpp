#include <catch2/catch.hpp>
#include <filesystem>

#include "tests/unit/common/store/store_directory.hpp"
#include "tools/sniffer/view/out_file.hpp"

namespace gavel::sniffer {
namespace {

namespace fs = std::filesystem;

}  // namespace

TEST_CASE("what is drawn takes the place of a file at once and leaves nothing beside it") {
  const store::Directory place;
  const auto name = place.file("ladder.svg");
  REQUIRE(write_out_file(name, "first"));
  CHECK(store::read_file(name) == "first");
  fs::permissions(name, fs::perms::owner_read | fs::perms::owner_write);
  REQUIRE(write_out_file(name, "second"));
  CHECK(store::read_file(name) == "second");
  CHECK(fs::status(name).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  CHECK(store::read_files(place.path()).size() == 1);
}

TEST_CASE("a link stays a link and what it stands for is replaced") {
  const store::Directory place;
  REQUIRE(write_out_file(place.file("real"), "old"));
  fs::create_symlink(place.file("real"), place.file("link"));
  REQUIRE(write_out_file(place.file("link"), "new"));
  CHECK(fs::is_symlink(place.file("link")));
  CHECK(store::read_file(place.file("real")) == "new");
}

TEST_CASE("where nothing can be written is told before anything is waited for") {
  const store::Directory place;
  CHECK_FALSE(check_out_file(place.file("no/such/directory")));
  CHECK_FALSE(check_out_file(place.path()));
  CHECK(check_out_file(place.file("new")));
  CHECK(fs::is_empty(place.path()));
  CHECK_FALSE(write_out_file(place.file("no/such/directory"), "x"));
  CHECK(write_out_file("/dev/null", "x"));
  CHECK(check_out_file("/dev/null"));
}

TEST_CASE("a file is the same under all its names") {
  const store::Directory place;
  REQUIRE(write_out_file(place.file("a"), "x"));
  fs::create_hard_link(place.file("a"), place.file("b"));
  fs::create_symlink(place.file("a"), place.file("c"));
  CHECK(same_file(place.file("a"), place.file("b")));
  CHECK(same_file(place.file("c"), place.file("a")));
  CHECK(same_file(place.file("new"), place.file("./new")));
  CHECK_FALSE(same_file(place.file("a"), place.file("new")));
}

}  // namespace gavel::sniffer
