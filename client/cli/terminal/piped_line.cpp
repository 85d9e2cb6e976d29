#include "client/cli/terminal/piped_line.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

namespace gavel::cli {

void PipedLines::read_from(int fd) {
  std::array<char, 4096> piece{};
  const ssize_t count = ::read(fd, piece.data(), piece.size());
  if (count <= 0) {
    at_end_ = count == 0 || (errno != EINTR && errno != EAGAIN);
    return;
  }
  const std::size_t searched = buffer_.size();
  buffer_.append(piece.data(), static_cast<std::size_t>(count));
  newline_ = buffer_.find('\n', searched);
}

std::optional<std::string> PipedLines::take() {
  if (buffer_.empty()) return std::nullopt;
  const std::size_t length = std::min(newline_, buffer_.size());
  if (length > kMaxLineBytes)
    fail_with(Exit::usage, "a line of the input is too long: the limit is " + std::to_string(kMaxLineBytes >> 20U) +
                               " MiB. That line and the rest were not read; shorten it");
  std::string line = buffer_.substr(0, length);
  buffer_.erase(0, length + 1);
  newline_ = buffer_.find('\n');
  return piped_line(std::move(line));
}

}  // namespace gavel::cli
