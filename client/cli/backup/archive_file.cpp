#include "client/cli/backup/archive_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <string_view>
#include <utility>

#include "client/print/failure.hpp"
#include "client/remote/interrupts.hpp"
#include "common/bus/standard_streams.hpp"
#include "node/survivor/linked_files.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::cli {
namespace {

constexpr std::string_view kGzipMagic = "\x1f\x8b";

/// Separates a path that leads to no readable file from a machine that lacks resources or fails.
bool is_about_path(int cause) {
  return cause == ENOENT || cause == ENOTDIR || cause == ELOOP || cause == ENAMETOOLONG || cause == EACCES;
}

}  // namespace

wire::Archive read_archive(const std::string& file, const wire::TakePiece& take_piece,
                           const wire::TakeFile& take_file) {
  std::error_code ignored;
  if (std::filesystem::is_directory(file, ignored))
    fail_with(Exit::not_found, "cannot read '" + file + "': it is a directory; specify a backup file");
  std::ifstream opened;
  if (file != kStandardStream) opened.open(file, std::ios::binary);
  std::istream& in = file == kStandardStream ? std::cin : opened;
  if (!in) {
    const int cause = errno;
    fail_with(is_about_path(cause) ? Exit::not_found : Exit::internal,
              "cannot read '" + file + "': " + std::strerror(cause));
  }
  Bytes magic;
  const auto read = [&](std::size_t most) {
    if (interrupted())
      fail_with(Exit::interrupted, "interrupted before the backup was complete; run the command again");
    Bytes next(most, '\0');
    in.read(next.data(), static_cast<std::streamsize>(most));
    if (in.bad()) fail_with(Exit::internal, "cannot read '" + file + "': " + std::strerror(errno));
    next.resize(static_cast<std::size_t>(in.gcount()));
    magic.append(next, 0, kGzipMagic.size() - magic.size());
    return Result<Bytes>(std::move(next));
  };
  std::uint64_t linked_bytes = 0;
  auto archive = wire::read_archive(read, take_piece, [&](BytesView hash, BytesView contents) -> Result<void> {
    if (!take_file) return {};
    if (!contents.empty()) return take_file(hash, contents);
    const auto linked = survivor::read_linked_file(file, hash);
    if (!linked && linked.error().code == ErrorCode::corrupt) return take_file(hash, {});
    if (!linked) return tl::unexpected<Error>(linked.error());
    linked_bytes += linked->size();
    return take_file(hash, *linked);
  });
  if (archive) archive->file_bytes += linked_bytes;
  if (!archive && magic == kGzipMagic)
    fail_with(Exit::internal, (file == kStandardStream ? "the standard input" : file) +
                                  " is gzip-compressed; decompress it with gunzip, then retry");
  if (!archive) fail_with(Exit::internal, file + ": " + archive.error().message);
  if (const auto ours = survivor::require_cluster_backup(*archive, file); !ours)
    fail_with(Exit::internal, ours.error().message);
  return *std::move(archive);
}

std::string place_for_archive(const std::string& named) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (named.empty()) fail_with(Exit::usage, "--to is empty; specify a file, e.g. --to backup.gavel");
  if (named == kStandardStream) {
    if (::isatty(STDOUT_FILENO) != 0)
      fail_with(Exit::usage, "cannot write a backup to a terminal; redirect the output, or specify a file with --to");
    return named;
  }
  const bool is_link = fs::is_symlink(named, error);
  error.clear();  // there being nothing yet is none
  const fs::path file = is_link ? fs::canonical(named, error) : fs::path(named);
  if (error) fail_with(Exit::usage, "cannot write to '" + named + "': the symbolic link is broken: " + error.message());
  const auto status = fs::status(file, error);
  if (fs::exists(status) && !fs::is_regular_file(status))
    fail_with(Exit::usage, "cannot write to '" + named + "': it is not a regular file; choose another path");
  if (const auto parent = file.parent_path(); !parent.empty() && !fs::is_directory(parent, error))
    fail_with(Exit::usage, "cannot create '" + named + "': directory '" + parent.string() + "' does not exist");
  return file.string();
}

std::string scratch_place_for(const std::string& file) {
  if (file == kStandardStream) {
    const char* const chosen = std::getenv("TMPDIR");
    return chosen != nullptr && *chosen != '\0' ? chosen : P_tmpdir;
  }
  const auto parent = std::filesystem::path(file).parent_path();
  return parent.empty() ? "." : parent.string();
}

store::TemporaryDirectory scratch_in(const std::string& place) {
  auto scratch = store::TemporaryDirectory::create(place);
  if (!scratch)
    fail_with(Exit::internal, scratch.error().message + "; check the free space and the permissions there, then retry");
  return *std::move(scratch);
}

void write_archive(const std::string& file, const wire::Archive& archive) {
  ArchiveFile(file).finish_with(wire::pack(archive));
}

ArchiveFile::ArchiveFile(std::string file)
    : file_(std::move(file)), writer_([this](BytesView bytes) {
        write(bytes);
        return Result<void>();
      }) {
  if (file_ == kStandardStream) {
    // If the reader goes away, the command must still report it and remove its temporary copies.
    std::signal(SIGPIPE, SIG_IGN);
    return;
  }
  temporary_ = scratch_.emplace(scratch_in(scratch_place_for(file_))).path() + "/backup";
  fd_ = ::open(temporary_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
  if (fd_ < 0) fail("cannot create " + file_);
}

ArchiveFile::~ArchiveFile() {
  if (fd_ >= 0) ::close(fd_);
}

void ArchiveFile::fail(const std::string& what) {
  const std::string cause = std::strerror(errno);
  fail_with(Exit::internal, what + ": " + cause + "; check the free space and the permissions there, then retry");
}

void ArchiveFile::check(const Result<void>& written) {
  if (!written) fail_with(Exit::internal, written.error().message);
}

void ArchiveFile::write(BytesView bytes) {
  if (bus::write_fully(temporary_.empty() ? STDOUT_FILENO : fd_, bytes)) return;
  if (!temporary_.empty()) fail("cannot write " + file_);
  const std::string cause = std::strerror(errno);
  fail_with(Exit::internal, "cannot write the backup to the standard output: " + cause + "; discard what was written");
}

void ArchiveFile::add(const wire::ArchivedGroup& group, const order::StateCopy* database) {
  check(writer_.add(group));
  for (std::uint64_t at = 0; at < group.database; at += wire::kDatabasePiece) {
    const auto piece = database->read(at, wire::kDatabasePiece);
    if (piece.size() != std::min<std::uint64_t>(wire::kDatabasePiece, group.database - at))
      fail_with(Exit::internal,
                "cannot write the backup: the temporary copy of a database cannot be read; check the disk, then retry");
    check(writer_.add_piece(piece));
  }
}

bool ArchiveFile::finish(const std::vector<std::string>& warnings) {
  check(writer_.end(warnings));
  std::error_code ignored;
  const bool renamed = !warnings.empty() && !temporary_.empty() && std::filesystem::exists(file_, ignored);
  if (renamed) file_ += kPartialSuffix;
  finish_with({});
  return !renamed;
}

void ArchiveFile::finish_with(BytesView whole) {
  write(whole);
  if (temporary_.empty()) {
    // The output may be redirected to a file. A pipe cannot be synced, and reports EINVAL.
    if (::fsync(STDOUT_FILENO) != 0 && errno != EINVAL) fail("cannot write the backup to the standard output");
    return;
  }
  if (::fsync(fd_) != 0) fail("cannot write " + file_);
  if (std::rename(temporary_.c_str(), file_.c_str()) != 0) fail("cannot create " + file_);
  ::close(std::exchange(fd_, -1));
  const auto parent = std::filesystem::path(file_).parent_path();
  const int directory = ::open(parent.empty() ? "." : parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = directory >= 0 && ::fsync(directory) == 0;
  const std::string why = std::strerror(errno);
  if (directory >= 0) ::close(directory);
  if (!synced)
    fail_with(Exit::internal,
              file_ + " was written, but may not survive a power failure: cannot sync its directory: " + why);
}

}  // namespace gavel::cli
