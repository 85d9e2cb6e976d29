#include "client/cli/cluster/join_code_prompt.hpp"

#include <unistd.h>

#include <iostream>
#include <string>

#include "client/print/failure.hpp"
#include "client/remote/interrupts.hpp"

namespace gavel::cli {
namespace {

/// Reads unbuffered, because the following lines may be another program's input.
std::string read_join_code_line() {
  constexpr std::size_t kLongestLine = 4096;
  std::string line;
  for (char byte = 0; !interrupted() && line.size() < kLongestLine && ::read(STDIN_FILENO, &byte, 1) == 1;) {
    if (byte == '\n') break;
    line += byte;
  }
  if (interrupted()) fail_with(Exit::interrupted, "");
  return line;
}

}  // namespace

keys::JoinCode read_join_code(const std::optional<keys::OpenKey>& cluster) {
  const bool at_terminal = ::isatty(STDIN_FILENO) != 0;
  const Exit refused = cluster ? Exit::not_authorised : Exit::usage;
  for (;;) {
    if (at_terminal) std::cerr << "Join code: " << std::flush;
    const std::string line = read_join_code_line();
    if (line.empty())
      fail_with(refused,
                "no join code was given. Type the code that `make node FIRST=1` printed, or pass it on standard input");
    const auto code = keys::JoinCode::parse(line);
    if (code && (!cluster || code->cluster_key().open == *cluster)) return *code;
    const std::string problem = (code ? "that is the join code of another cluster" : code.error().message) +
                                ". Compare it with the code that `make node FIRST=1` printed";
    if (!at_terminal) fail_with(refused, problem);
    std::cerr << "gavel: " << problem << ", or press Enter to cancel\n";
  }
}

}  // namespace gavel::cli
