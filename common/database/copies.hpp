// Copies of a database on their way between replicas: out, as it was at one moment, while it is written on; and in,
// piece by piece. Neither passes through memory as a whole.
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

/// An empty file that nobody but its owner can read, in the place of whatever there is: a database of it stays so.
bool make_private(const std::string& path);

/// Begins a copy of the last state of the database at `from` that was committed, into a file at `to`, which goes with
/// the copy. Null if it cannot. A copy that fails verification is never offered, and is reported to `checksums`.
std::shared_ptr<const order::StateCopy> copy_out(const std::string& from, std::shared_ptr<PageChecksums> checksums,
                                                 RowCheck rows_match, std::string to, WorkerPool& worker);

/// A file that arrives in pieces.
class Incoming {
 public:
  static Result<Incoming> create(std::string path);

  /// False: the disk fails, or there is a gap before the piece. One that is there already is no harm.
  bool take(std::uint64_t offset, BytesView piece);
  /// Of all that came, once a power cut would not take it; 0: that cannot be. The first question sets `worker` on it.
  /// A file that fails verification cannot be kept either.
  std::optional<Digest> digest(WorkerPool& worker, const RowCheck& rows_match);
  /// The page checksums of the file. Null unless it has passed verification.
  std::shared_ptr<PageChecksums> checksums() const { return shared_->done ? shared_->checksums : nullptr; }

 private:
  struct Shared {
    store::File file;
    std::shared_ptr<PageChecksums> checksums;
    std::atomic<std::uint64_t> digest{0};  ///< 0 at the end: it cannot be kept
    std::atomic<bool> done = false;
  };
  std::shared_ptr<Shared> shared_;
  std::uint64_t size_ = 0;
  bool asked_ = false;
};

}  // namespace gavel::database
