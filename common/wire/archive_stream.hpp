// An archive that is written and read piece by piece, so that the databases in it are never in memory as a whole.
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

/// Of a database; the last one may be shorter.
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
  /// All pieces of its database are to follow, if it has one.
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

/// The next bytes of a file, at most so many; none at its end. Error: in words, to be put after the file's name.
using ReadArchive = std::function<Result<Bytes>(std::size_t most)>;
/// A whole piece of a group's database, from `offset` on.
using TakePiece = std::function<Result<void>(const ArchivedGroup& group, std::uint64_t offset, BytesView piece)>;
/// A file of the file store. The receiver checks the contents against the hash.
using TakeFile = std::function<Result<void>(BytesView hash, BytesView contents)>;
/// To its end, whatever of it is damaged. What was taken counts only if there is no error.
Result<Archive> read_archive(const ReadArchive& read, const TakePiece& take = {}, const TakeFile& take_file = {});

}  // namespace gavel::wire
