// A temporary directory for the tests of the file store.
#pragma once

#include <filesystem>
#include <string>

#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::files {

struct TemporaryFolder {
  TemporaryFolder() { std::filesystem::create_directory(data()); }

  /// A node's data directory.
  std::string data() const { return path + "/node"; }

  store::Directory directory{store::Directory::on_disk()};
  std::string path = directory.path();
};

}  // namespace gavel::files
