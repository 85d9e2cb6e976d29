// A temporary directory for the tests of the file store.
#pragma once

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>
#include <string>

namespace gavel::files {

struct TemporaryFolder {
  TemporaryFolder() {
    REQUIRE(::mkdtemp(path.data()) != nullptr);
    std::filesystem::create_directory(data());
  }
  ~TemporaryFolder() { std::filesystem::remove_all(path); }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  /// A node's data directory.
  std::string data() const { return path + "/node"; }

  std::string path = std::filesystem::temp_directory_path() / "gavel-files-XXXXXX";
};

}  // namespace gavel::files
