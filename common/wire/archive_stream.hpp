// Streams an archive, so that its databases never have to fit in memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/running_digest.hpp"
#include "common/wire/archive.hpp"

namespace gavel::wire {

/// The size of each piece of a database. The last piece may be shorter.
inline constexpr std::size_t kDatabasePiece = std::size_t{1} << 20U;

/// The largest file that an archive can hold. Readers and writers keep one file in memory at a time.
inline constexpr std::uint64_t kLargestArchivedFile = std::uint64_t{64} << 20U;

/// Writes an archive from front to back: first the groups, then the files.
class ArchiveWriter {
 public:
  using Write = std::function<Result<void>(BytesView bytes)>;
  explicit ArchiveWriter(Write write) : write_(std::move(write)) {}

  /// `extended` selects version 3, which alone can hold files and warnings.
  Result<void> begin(const std::string& cluster, WallTime made, bool extended = false);
  /// If the group has a database, pass all of its pieces to add_piece() next.
  Result<void> add(const ArchivedGroup& group);
  Result<void> add_piece(BytesView piece);
  Result<void> add_file(BytesView hash, BytesView contents);
  Result<void> end(const std::vector<std::string>& warnings = {});

  std::uint64_t written() const { return written_; }

 private:
  Result<void> write(BytesView bytes);
  Result<void> end_groups();

  Write write_;
  RunningDigest digest_;
  std::uint64_t written_ = 0;
  bool extended_ = false;
  bool groups_ended_ = false;
};

/// Returns up to `most` further bytes, or none at the end of the file. An error message must fit after the file's name.
using ReadArchive = std::function<Result<Bytes>(std::size_t most)>;
/// Receives the verified piece of a group's database that starts at `offset`.
using TakePiece = std::function<Result<void>(const ArchivedGroup& group, std::uint64_t offset, BytesView piece)>;
/// A file of the file store. The receiver checks the contents against the hash.
using TakeFile = std::function<Result<void>(BytesView hash, BytesView contents)>;
/// Reads and verifies the whole archive. After an error, discard everything that the callbacks have received.
Result<Archive> read_archive(const ReadArchive& read, const TakePiece& take = {}, const TakeFile& take_file = {});

}  // namespace gavel::wire
