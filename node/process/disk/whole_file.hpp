// A file read or written as a whole. What cannot be, a directory for one, is an error and not an exception.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::node {

inline Result<Bytes> read_whole_file(const std::string& path) {
  errno = 0;
  std::ifstream in(path, std::ios::binary);
  std::ostringstream out;
  if (in && in.peek() != std::ifstream::traits_type::eof()) out << in.rdbuf();
  if (in.is_open() && !in.bad() && !out.bad()) return std::move(out).str();
  return fail(ErrorCode::io,
              path + ": cannot be read" + (errno != 0 ? ": " + std::generic_category().message(errno) : ""));
}

/// Writes a file as a whole, or not at all; durable on return.
inline Result<void> write_whole_file(const std::string& path, const std::string& text) {
  const std::string part = path + ".part";
  const int fd = ::open(part.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
  if (fd < 0) return fail(ErrorCode::io, part + ": cannot be written: " + std::generic_category().message(errno));
  errno = ENOSPC;  // A short write means a full disk, and does not set errno.
  const bool written = ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(fd) == 0;
  ::close(fd);
  if (!written || std::rename(part.c_str(), path.c_str()) != 0)
    return fail(ErrorCode::io, path + ": cannot be written: " + std::generic_category().message(errno));
  const int directory = ::open(std::filesystem::path(path).parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (directory >= 0) {
    ::fsync(directory);
    ::close(directory);
  }
  return {};
}

}  // namespace gavel::node
