#include "common/store/temporary_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace gavel::store {
namespace {

constexpr std::string_view kTemporaryPrefix = ".gavel-partial-";
constexpr std::string_view kRandomPart = "XXXXXX";

bool is_own_temporary_directory(const std::filesystem::path& path) {
  const std::string name = path.filename();
  struct stat status {};
  return name.starts_with(kTemporaryPrefix) && name.size() == kTemporaryPrefix.size() + kRandomPart.size() &&
         ::lstat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode) && status.st_uid == ::geteuid();
}

bool is_unlinked(int fd) {
  struct stat status {};
  return ::fstat(fd, &status) != 0 || status.st_nlink == 0;
}

}  // namespace

// NFS shares the lock of a file with other machines, but not that of a directory.
TemporaryDirectory::TemporaryDirectory(std::string path)
    : path_(std::move(path)), lock_(::open((path_ + "/.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {}

TemporaryDirectory::~TemporaryDirectory() {
  if (lock_ < 0) return;
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
  leave();
  ::rmdir(path_.c_str());  // NFS keeps a removed file in its directory until it is closed.
}

void TemporaryDirectory::leave() {
  if (lock_ >= 0) ::close(std::exchange(lock_, -1));
}

void TemporaryDirectory::remove_abandoned(const std::string& parent) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(parent, error), end; !error && entry != end; entry.increment(error)) {
    // An empty one has no lock file yet. Only its creator may add that.
    if (!is_own_temporary_directory(entry->path()) || ::rmdir(entry->path().c_str()) == 0) continue;
    TemporaryDirectory found(entry->path());
    if (::flock(found.lock_, LOCK_EX | LOCK_NB) != 0) found.leave();
  }
}

Result<TemporaryDirectory> TemporaryDirectory::create(const std::string& parent) {
  remove_abandoned(parent);
  const auto failed = [&parent](int cause) {
    return fail(ErrorCode::io,
                "cannot create a temporary directory in " + parent + ": " + std::generic_category().message(cause));
  };
  // Until it is locked, a concurrent call can take the new directory for abandoned.
  constexpr int kAttempts = 100;
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    std::string path = (parent + "/").append(kTemporaryPrefix).append(kRandomPart);
    if (::mkdtemp(path.data()) == nullptr) return failed(errno);
    TemporaryDirectory made(path);
    if (made.lock_ < 0 && errno != ENOENT) {
      const int cause = errno;
      ::rmdir(path.c_str());
      return failed(cause);
    }
    // A file system without locks gives another error, and then no call removes the directory.
    const bool is_taken = ::flock(made.lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    if (!is_taken && !is_unlinked(made.lock_)) return made;
  }
  return failed(EBUSY);
}

}  // namespace gavel::store
