// A line that came from a file or a pipe, as an editor or another system may have saved it.
#pragma once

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

}  // namespace gavel::cli
