// Lines that come from a file or a pipe, as an editor or another system may have saved them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "client/print/failure.hpp"

namespace gavel::cli {

/// Without what Windows puts at the end of a line, and some editors at the beginning of a file. Throws Failure{usage}
/// if it is no text that could be understood.
inline std::string piped_line(std::string line) {
  if (line.starts_with("\xff\xfe") || line.starts_with("\xfe\xff") || line.find('\0') != std::string::npos)
    fail_with(Exit::usage, "the input is UTF-16 or binary; save it as UTF-8");
  if (line.starts_with("\xef\xbb\xbf")) line.erase(0, 3);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

/// Splits the input into lines. It never buffers much more than one line of the longest allowed length.
class PipedLines {
 public:
  static constexpr std::size_t kMaxLineBytes = std::size_t{1} << 20U;

  /// Reads once from `fd`, so it blocks unless that is readable. Call it only if needs_input().
  void read_from(int fd);
  bool needs_input() const { return !at_end_ && newline_ == std::string::npos && buffer_.size() <= kMaxLineBytes; }
  /// The next piped_line(), or nothing at the end of the input. Call it only if needs_input() is false. Throws
  /// Failure{usage} if the line is too long.
  std::optional<std::string> take();

 private:
  std::string buffer_;
  std::size_t newline_ = std::string::npos;
  bool at_end_ = false;
};

}  // namespace gavel::cli
