#include "client/cli/backup/archive_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "client/print/failure.hpp"

namespace gavel::cli {
namespace {

/// Separates a path that leads to no readable file from a machine that lacks resources or fails.
bool is_about_path(int cause) {
  return cause == ENOENT || cause == ENOTDIR || cause == ELOOP || cause == ENAMETOOLONG || cause == EACCES;
}

bool write_all(int fd, BytesView bytes) {
  while (!bytes.empty()) {
    const auto count = ::write(fd, bytes.data(), bytes.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace

wire::Archive read_archive(const std::string& file) {
  std::error_code ignored;
  if (std::filesystem::is_directory(file, ignored))
    fail_with(Exit::not_found, "cannot read '" + file + "': it is a directory; specify a backup file");
  std::ifstream in(file, std::ios::binary);
  if (!in) {
    const int cause = errno;
    fail_with(is_about_path(cause) ? Exit::not_found : Exit::internal,
              "cannot read '" + file + "': " + std::strerror(cause));
  }
  auto archive = wire::read_archive([&](std::size_t most) {
    Bytes next(most, '\0');
    in.read(next.data(), static_cast<std::streamsize>(most));
    if (in.bad()) fail_with(Exit::internal, "cannot read '" + file + "': " + std::strerror(errno));
    next.resize(static_cast<std::size_t>(in.gcount()));
    return Result<Bytes>(std::move(next));
  });
  if (!archive) fail_with(Exit::internal, file + ": " + archive.error().message);
  return *std::move(archive);
}

std::string place_for_archive(const std::string& named) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (named.empty()) fail_with(Exit::usage, "--to is empty; specify a file, e.g. --to backup.gavel");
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

void write_archive(const std::string& file, const wire::Archive& archive) {
  ArchiveFile(file).finish(wire::pack(archive));
}

ArchiveFile::ArchiveFile(std::string file)
    : file_(std::move(file)),
      temporary_(file_ + ".new-" + std::to_string(::getpid())),
      fd_(::open(temporary_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640)),
      writer_([this](BytesView bytes) {
        write(bytes);
        return Result<void>();
      }) {
  if (fd_ < 0) fail("cannot create " + temporary_);
}

ArchiveFile::~ArchiveFile() {
  if (fd_ < 0) return;
  ::close(fd_);
  ::unlink(temporary_.c_str());
}

void ArchiveFile::fail(const std::string& what) {
  const std::string cause = std::strerror(errno);
  failed_ = true;
  fail_with(Exit::internal, what + ": " + cause + "; check the free space and the permissions there, then retry");
}

void ArchiveFile::check(const Result<void>& written) {
  if (!written) fail_with(Exit::internal, written.error().message);
}

void ArchiveFile::write(BytesView bytes) {
  if (!write_all(fd_, bytes)) fail("cannot write " + temporary_);
}

void ArchiveFile::go_back(const wire::ArchiveWriter& mark) {
  const auto size = static_cast<::off_t>(mark.written());
  if (::ftruncate(fd_, size) != 0 || ::lseek(fd_, size, SEEK_SET) != size) fail("cannot write " + temporary_);
  writer_ = mark;
}

void ArchiveFile::finish() {
  check(writer_.end());
  finish({});
}

void ArchiveFile::finish(BytesView whole) {
  write(whole);
  if (::fsync(fd_) != 0) fail("cannot write " + temporary_);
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
