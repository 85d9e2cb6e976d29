// Rebuilds a database with VACUUM on its own thread and connection. Other connections can read meanwhile, but not
// write.
#pragma once

#include <atomic>
#include <future>
#include <memory>
#include <optional>
#include <string>

#include "common/base/time.hpp"
#include "common/database/page_checksums.hpp"

namespace gavel::database {

class Rebuild {
 public:
  /// Throws std::system_error if no thread is available.
  Rebuild(const std::string& path, const std::shared_ptr<PageChecksums>& checksums);
  /// Cancels the rebuild, and waits for its thread.
  ~Rebuild() { cancel(); }
  Rebuild(const Rebuild&) = delete;
  Rebuild& operator=(const Rebuild&) = delete;

  bool ends_within(Duration timeout) const { return frames_.wait_for(timeout) == std::future_status::ready; }
  /// Has no effect once the rebuild has begun to write its result.
  void cancel() { cancelled_ = true; }
  /// Waits for the end. Returns the number of frames in the write-ahead log, or nothing if the rebuild was cancelled.
  /// Throws SQLite::Exception.
  std::optional<int> finish() { return frames_.get(); }

 private:
  std::atomic<bool> cancelled_ = false;
  std::future<std::optional<int>> frames_;
};

}  // namespace gavel::database
