// A backup or an archive as a file: written whole or not at all, and read with whatever is wrong with it named.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/order/state_file.hpp"
#include "common/store/temporary_directory.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/archive_stream.hpp"
#include "node/survivor/unpacked.hpp"

namespace gavel::cli {

/// In place of a file's name, this stands for the standard input or output.
inline constexpr std::string_view kStandardStream = "-";
inline constexpr const char* kPartialSuffix = ".partial";

/// Throws Failure: not_found if there is no such file, internal if it is damaged, usage if it is none.
/// `take_file` receives empty contents for a file that is missing from the backup's folder.
wire::Archive read_archive(const std::string& file, const wire::TakePiece& take_piece = {},
                           const wire::TakeFile& take_file = {});
/// Where an archive named so goes: a file of its own or one that it replaces, through a link if it is one. Throws
/// Failure{usage} for a device, a directory, or a place that there is not: nothing else may be replaced by a file.
std::string place_for_archive(const std::string& named);
/// The directory for temporary files that belong to this archive.
std::string scratch_place_for(const std::string& file);
/// Throws Failure{internal}.
store::TemporaryDirectory scratch_in(const std::string& place);
/// Through a temporary file beside it, synced before it takes the name. Throws Failure{internal}.
void write_archive(const std::string& file, const wire::Archive& archive);

/// The same as it comes, for an archive with databases. Without finish() there is no trace of it. On the standard
/// output, an unfinished archive lacks its final checksum, so that no reader accepts it.
class ArchiveFile {
 public:
  explicit ArchiveFile(std::string file);
  ~ArchiveFile();
  ArchiveFile(const ArchiveFile&) = delete;
  ArchiveFile& operator=(const ArchiveFile&) = delete;

  /// `extended` allows files and warnings.
  void begin(const std::string& cluster, WallTime made, bool extended) {
    check(writer_.begin(cluster, made, extended));
  }
  /// `database` is null unless the group has one.
  void add(const wire::ArchivedGroup& group, const order::StateCopy* database);
  void add_file(BytesView hash, BytesView contents) { check(writer_.add_file(hash, contents)); }
  /// A backup with warnings never replaces a file, which may be the last complete backup. This returns false if the
  /// backup was therefore written under its name with kPartialSuffix.
  bool finish(const std::vector<std::string>& warnings);
  /// With all of it at once, instead of what is written above.
  void finish_with(BytesView whole);

 private:
  void write(BytesView bytes);
  static void check(const Result<void>& written);
  [[noreturn]] static void fail(const std::string& what);

  std::string file_;
  std::optional<store::TemporaryDirectory> scratch_;
  std::string temporary_;  ///< Empty when writing to the standard output.
  int fd_ = -1;
  wire::ArchiveWriter writer_;
};

using survivor::take_apart;
using survivor::UnpackedAuction;
using survivor::UnpackedDirectory;
using survivor::UnpackedGroup;

}  // namespace gavel::cli
