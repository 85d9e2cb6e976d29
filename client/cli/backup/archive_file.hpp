// A backup or an archive as a file: written whole or not at all, and read with whatever is wrong with it named.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/archive.hpp"
#include "common/wire/archive_stream.hpp"
#include "node/survivor/unpacked.hpp"

namespace gavel::cli {

/// Throws Failure: not_found if there is no such file, internal if it is damaged, usage if it is none.
wire::Archive read_archive(const std::string& file);
/// Where an archive named so goes: a file of its own or one that it replaces, through a link if it is one. Throws
/// Failure{usage} for a device, a directory, or a place that there is not: nothing else may be replaced by a file.
std::string place_for_archive(const std::string& named);
/// Through a temporary file beside it, synced before it takes the name. Throws Failure{internal}.
void write_archive(const std::string& file, const wire::Archive& archive);

/// The same as it comes, for an archive with databases. Without finish() there is no trace of it.
class ArchiveFile {
 public:
  explicit ArchiveFile(std::string file);
  ~ArchiveFile();
  ArchiveFile(const ArchiveFile&) = delete;
  ArchiveFile& operator=(const ArchiveFile&) = delete;

  void begin(const std::string& cluster, WallTime made) { check(writer_.begin(cluster, made)); }
  void add(const wire::ArchivedGroup& group) { check(writer_.add(group)); }
  void add_piece(BytesView piece) { check(writer_.add_piece(piece)); }
  /// Where it stands, and back to there.
  wire::ArchiveWriter mark() const { return writer_; }
  void go_back(const wire::ArchiveWriter& mark);
  void finish();
  /// With all of it at once, instead of what is written above.
  void finish(BytesView whole);
  /// Tells whether writing to the local file has failed, which no other source of the data can remedy.
  bool has_failed() const { return failed_; }

 private:
  void write(BytesView bytes);
  static void check(const Result<void>& written);
  [[noreturn]] void fail(const std::string& what);

  std::string file_;
  std::string temporary_;
  int fd_ = -1;
  bool failed_ = false;
  wire::ArchiveWriter writer_;
};

using survivor::take_apart;
using survivor::UnpackedAuction;
using survivor::UnpackedDirectory;
using survivor::UnpackedGroup;

}  // namespace gavel::cli
