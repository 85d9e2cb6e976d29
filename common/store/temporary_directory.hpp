// A directory for files that are still being written. It is locked while it is in use, so the next one that is created
// in the same place can remove those that killed processes have left.
#pragma once

#include <string>
#include <utility>

#include "common/base/result.hpp"

namespace gavel::store {

class TemporaryDirectory {
 public:
  /// First removes this user's abandoned temporary directories in `parent`.
  static Result<TemporaryDirectory> create(const std::string& parent);
  TemporaryDirectory(TemporaryDirectory&& other) noexcept
      : path_(std::move(other.path_)), lock_(std::exchange(other.lock_, -1)) {}
  /// Removes the directory with its contents.
  ~TemporaryDirectory();

  const std::string& path() const { return path_; }

 private:
  /// Opens the directory's lock file. The destructor removes nothing if that fails.
  explicit TemporaryDirectory(std::string path);
  static void remove_abandoned(const std::string& parent);
  void leave();

  std::string path_;
  int lock_ = -1;
};

}  // namespace gavel::store
