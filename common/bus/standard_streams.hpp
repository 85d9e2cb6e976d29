// Descriptors 0, 1 and 2 belong to standard input, output and error. Where a program was started without one of them,
// the next socket that it opens would take its number, and be read or written as if it were.
#pragma once

#include <string_view>

namespace gavel::bus {

/// Opens /dev/null for each of the three that is closed. To be called before anything else is opened.
/// If the parent has made the output nonblocking, it also makes std::cout and std::cerr wait for a slow reader.
void keep_standard_streams();

/// Writes all bytes, also to a nonblocking descriptor. Returns false after an error, or if a signal ends the wait.
bool write_fully(int fd, std::string_view bytes);

}  // namespace gavel::bus
