// A file that only its owner can read, and that is removed with this object.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <string>
#include <system_error>

namespace gavel::web {

class TemporaryFile {
 public:
  TemporaryFile() {
    std::error_code ignored;
    path_ = std::filesystem::temp_directory_path(ignored) / "gavel-upload-XXXXXX";
    fd_ = ignored ? -1 : ::mkostemp(path_.data(), O_CLOEXEC);
    if (fd_ < 0) error_ = ignored ? ignored.value() : errno;
  }
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;
  ~TemporaryFile() {
    if (fd_ < 0) return;
    ::close(fd_);
    ::unlink(path_.c_str());
  }

  void append(std::string_view bytes) {
    while (error_ == 0 && !bytes.empty()) {
      const ssize_t written = ::write(fd_, bytes.data(), bytes.size());
      if (written >= 0) bytes.remove_prefix(static_cast<std::size_t>(written));
      if (written < 0 && errno != EINTR) error_ = errno;
    }
  }
  const std::string& path() const { return path_; }
  /// The first errno, or 0.
  int error() const { return error_; }

 private:
  std::string path_;
  int fd_ = -1;
  int error_ = 0;
};

}  // namespace gavel::web
