// Uploads in progress. Each is a file without a name in the data directory, so it uses no memory and vanishes with the
// process. All functions are thread-safe.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "common/store/file.hpp"
#include "node/house/files/backend.hpp"

namespace gavel::files {

class Uploads {
 public:
  static constexpr std::size_t kMaxOpen = 32;
  static constexpr Duration kIdleLimit = 30s;

  explicit Uploads(std::string directory) : directory_(std::move(directory)) {}

  bool has(const Bytes& upload);
  /// Fails with ErrorCode::too_large while kMaxOpen other uploads are in progress.
  Result<void> write(TimePoint now, const Piece& piece);
  /// Ends the upload. Fails with ErrorCode::corrupt unless the pieces add up to that size and hash.
  Result<Contents> finish(const Whole& whole);
  void drop_idle(TimePoint now);

 private:
  struct Upload {
    std::shared_ptr<store::File> file;
    TimePoint used;
  };
  Result<std::shared_ptr<store::File>> open(TimePoint now, const Bytes& upload);

  std::string directory_;
  std::mutex mutex_;
  std::map<Bytes, Upload> open_;
};

}  // namespace gavel::files
