#include "common/keys/key_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::keys {
namespace {

/// Far more than a key has, comments of its owner included.
constexpr std::size_t kMost = 1U << 16U;

tl::unexpected<Error> failed(const std::string& path, const char* what) {
  return fail(ErrorCode::io, path + what + std::strerror(errno));
}

Result<Key> read_cluster_key(const std::string& path) {
  auto file = read_key(path);
  if (!file) return tl::unexpected<Error>(file.error());
  if (file->key.holder != Holder::nodes)
    return fail(path + " is a public or derived key, which members cannot use; give them the cluster key itself");
  return std::move(file->key);
}

}  // namespace

Result<KeyFile> read_key(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return failed(path, " cannot be read: ");
  struct stat about {};
  const bool others_can_read = ::fstat(fd, &about) == 0 && (about.st_mode & (S_IRGRP | S_IROTH)) != 0;
  std::string text;
  std::string piece(kMost, '\0');
  ssize_t got = 0;
  while (text.size() <= kMost && (got = ::read(fd, piece.data(), piece.size())) > 0)
    text.append(piece, 0, static_cast<std::size_t>(got));
  const int error = errno;
  ::close(fd);
  errno = error;
  if (got < 0) return failed(path, " cannot be read: ");
  auto key = parse_key(text.size() > kMost ? text.substr(0, kMost) : text);
  // The parser saw only the start of a larger file, so its reason could be wrong.
  if (!key && text.size() > kMost)
    return fail(ErrorCode::too_large, path + " is too large for a key file (over " + std::to_string(kMost >> 10U) +
                                          " KiB); specify a file that `gavel cluster keygen` created");
  if (!key) return fail(path + " " + key.error().message);
  const bool secret = key->holder != Holder::everybody;
  return KeyFile{*std::move(key), others_can_read && secret};
}

Result<bus::Lock> read_lock(const std::string& path) { return read_cluster_key(path).map(lock_of); }

Result<bus::Pass> read_client_key(const std::string& path) {
  const auto file = read_key(path);
  if (!file) return tl::unexpected<Error>(file.error());
  if (file->key.holder != Holder::clients)
    return fail(path + " is " + what_is(file->key.holder) +
                ", but a client needs the client key; derive it with the server's command `keygen GROUP-KEY "
                "client.key`, or with `gavel cluster keygen --from GROUP-KEY --client client.key`");
  return pass_of(file->key);
}

Result<void> write_key(const std::string& path, const Key& key) {
  const mode_t mode = key.holder == Holder::everybody ? 0644 : 0600;
  const int fd = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (fd < 0)
    return errno == EEXIST ? fail(path + " already exists, and key files are never overwritten; choose another name")
                           : failed(path, " cannot be created: ");
  const std::string text = text_of(key);
  errno = ENOSPC;  // A short write means a full disk, and does not set errno.
  const bool whole = ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(fd) == 0;
  const int error = errno;
  ::close(fd);
  if (whole) return {};
  ::unlink(path.c_str());
  errno = error;
  return failed(path, " cannot be written: ");
}

Result<void> write_new_key(const std::string& path) { return write_key(path, key_from(bus::random_bytes(kKeyBytes))); }

Result<void> write_client_key(const std::string& from, const std::string& path) {
  return read_cluster_key(from).and_then(
      [&](const Key& key) { return write_key(path, share_of(key, Holder::clients)); });
}

}  // namespace gavel::keys
