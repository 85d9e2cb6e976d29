// Temporary directories, and what killed processes leave of them.
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <thread>

#include "common/store/temporary_directory.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::store::temporary_test {
namespace fs = std::filesystem;

TEST_CASE("a new temporary directory removes those of dead processes, and nothing else") {
  const Directory parent;
  const auto count = [&parent] { return std::distance(fs::directory_iterator(parent.path()), {}); };
  fs::create_directory(parent.path() + "/kept");
  write_file(parent.path() + "/kept/file", "x");
  fs::create_directory_symlink("kept", parent.path() + "/.gavel-partial-linked");
  fs::create_directory(parent.path() + "/.gavel-partial-of-a-user");
  {
    const auto running = TemporaryDirectory::create(parent.path());
    write_file(running.value().path() + "/backup", "in use");
    const pid_t child = ::fork();
    if (child == 0) {
      const auto killed = TemporaryDirectory::create(parent.path());
      write_file(killed.value().path() + "/backup", "abandoned");
      ::_exit(0);
    }
    REQUIRE(::waitpid(child, nullptr, 0) == child);
    REQUIRE(count() == 5);

    REQUIRE(TemporaryDirectory::create(parent.path()));
    CHECK(count() == 4);
    CHECK(read_file(running->path() + "/backup") == "in use");
  }
  CHECK(count() == 3);
  CHECK(read_files(parent.path() + "/kept") == Files{{"file", "x"}});
  CHECK_THAT(TemporaryDirectory::create(parent.path() + "/absent").error().message, Catch::Contains("No such file"));
}

TEST_CASE("concurrent users of one place keep their temporary directories") {
  const Directory parent;
  std::atomic<int> lost = 0;
  {
    std::vector<std::jthread> threads;
    for (int thread = 0; thread < 4; ++thread)
      threads.emplace_back([&] {
        for (int i = 0; i < 300; ++i) {
          const auto own = TemporaryDirectory::create(parent.path());
          if (own) write_file(own->path() + "/backup", "x");
          std::this_thread::yield();
          if (!own || read_file(own->path() + "/backup") != "x") ++lost;
        }
      });
  }
  CHECK(lost == 0);
  CHECK(fs::is_empty(parent.path()));
}

}  // namespace gavel::store::temporary_test
