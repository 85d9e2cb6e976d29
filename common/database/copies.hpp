// Transfers a database between replicas. The sender takes a consistent copy while writes continue, and the receiver
// stores it in pieces. Neither loads the whole database into memory.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/database/page_checksums.hpp"
#include "common/database/verification.hpp"
#include "common/order/state_file.hpp"
#include "common/store/file.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::database {

/// Replaces `path` with an empty file that only its owner can read. A database created in it keeps those permissions.
bool make_private(const std::string& path);

/// Starts copying the last committed state of the database `from` to the file `to`, which is deleted with the returned
/// object. Returns null if it cannot start. A copy that fails verification is never offered, and is reported to
/// `checksums`.
std::shared_ptr<const order::StateCopy> copy_out(const std::string& from, std::shared_ptr<PageChecksums> checksums,
                                                 RowCheck rows_match, std::string to, WorkerPool& worker);

/// A file that arrives in pieces.
class Incoming {
 public:
  static Result<Incoming> create(std::string path);

  /// Returns false if the write fails or the piece is out of order. A duplicate piece is ignored.
  bool take(std::uint64_t offset, BytesView piece);
  /// The first call has `worker` verify and sync the file. Returns nothing until that is done, and then the file's
  /// digest, or 0 if either step failed.
  std::optional<Digest> digest(WorkerPool& worker, const RowCheck& rows_match);
  /// The page checksums of the file. Null unless it has passed verification.
  std::shared_ptr<PageChecksums> checksums() const { return shared_->done ? shared_->checksums : nullptr; }

 private:
  struct Shared {
    store::File file;
    std::shared_ptr<PageChecksums> checksums;
    std::atomic<std::uint64_t> digest{0};  ///< Stays 0 if verification or the sync fails.
    std::atomic<bool> done = false;
  };
  std::shared_ptr<Shared> shared_;
  std::uint64_t size_ = 0;
  bool asked_ = false;
};

}  // namespace gavel::database
