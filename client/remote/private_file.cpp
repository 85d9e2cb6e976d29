#include "client/remote/private_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <iostream>

namespace gavel::cli {
namespace {

constexpr mode_t kOwnerOnly = 0600;
/// More than anything that is kept so.
constexpr std::size_t kMost = 1U << 16U;

Failed failed(const std::string& file, const char* what) {
  const int cause = errno;
  return fail(ErrorKind::internal, what + file + ": " + std::strerror(cause));
}

/// Until then a power cut takes the file's new name away. Some file systems have no need of it, and refuse.
bool sync_directory_of(const std::string& file) {
  const int fd = ::open(std::filesystem::path(file).parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0) return false;
  const bool synced = ::fsync(fd) == 0 || errno == EINVAL;
  ::close(fd);
  return synced;
}

}  // namespace

ClusterResult<std::optional<Bytes>> read_private(const std::string& file, const std::string& danger) {
  const int fd = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) {
    if (errno == ENOENT) return std::nullopt;
    return failed(file, "cannot read ");
  }
  struct stat about {};
  if (::fstat(fd, &about) == 0 && (about.st_mode & (S_IRWXG | S_IRWXO)) != 0)
    std::cerr << "gavel: other users can read " << file << " and " << danger << "; run: chmod 600 " << file << '\n';
  Bytes bytes(kMost, '\0');
  const auto count = ::read(fd, bytes.data(), bytes.size());
  ::close(fd);
  if (count < 0) return failed(file, "cannot read ");
  bytes.resize(static_cast<std::size_t>(count));
  return bytes;
}

ClusterResult<void> write_private(const std::string& file, BytesView bytes) {
  return write_private(file, 1, [bytes](std::size_t /*index*/) { return bytes; });
}

ClusterResult<void> write_private(const std::string& file, std::size_t pieces,
                                  const std::function<BytesView(std::size_t)>& piece) {
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  ::unlink(temporary.c_str());
  const int fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, kOwnerOnly);
  if (fd < 0) return failed(file, "cannot create ");
  BytesView bytes;
  for (std::size_t index = 0; index < pieces && bytes.empty(); ++index) {
    try {
      bytes = piece(index);
    } catch (...) {
      ::close(fd);
      ::unlink(temporary.c_str());
      throw;
    }
    // A short write sets no errno. Writing the rest reveals the cause, such as a full disk.
    for (ssize_t count = 0; !bytes.empty() && (count = ::write(fd, bytes.data(), bytes.size())) > 0;)
      bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  const bool whole = bytes.empty() && ::fsync(fd) == 0;
  ::close(fd);
  if (whole && std::rename(temporary.c_str(), file.c_str()) == 0) {
    if (sync_directory_of(file)) return {};
    return failed(file, "cannot sync the directory of ");
  }
  auto error = failed(file, "cannot write ");
  ::unlink(temporary.c_str());
  return error;
}

}  // namespace gavel::cli
