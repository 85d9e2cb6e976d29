#include "client/cli/sale/keyboard.hpp"

#include <poll.h>
#include <unistd.h>

#include <cstdlib>
#include <string_view>

namespace gavel::cli {

bool has_full_screen() {
  const char* term = std::getenv("TERM");
  return term != nullptr && std::string_view(term) != "dumb" && ::isatty(STDIN_FILENO) != 0 &&
         ::isatty(STDOUT_FILENO) != 0;
}

Keyboard::Keyboard() {
  termios mode{};
  if (::tcgetattr(STDIN_FILENO, &mode) != 0) return;
  before_ = mode;
  mode.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  mode.c_cc[VMIN] = 1;
  mode.c_cc[VTIME] = 0;
  mode.c_cc[VSUSP] = _POSIX_VDISABLE;  // it would come back to a terminal that waits for lines
  ::tcsetattr(STDIN_FILENO, TCSANOW, &mode);
}

Keyboard::~Keyboard() {
  if (before_) ::tcsetattr(STDIN_FILENO, TCSANOW, &*before_);
}

void Keyboard::discard() const {
  if (before_) ::tcflush(STDIN_FILENO, TCIFLUSH);
}

std::string Keyboard::next(Connection& connection, TimePoint until) {
  constexpr int kSequenceMillis = 25;
  if (!connection.turn(until, STDIN_FILENO)) return {};
  char byte = 0;
  if (::read(STDIN_FILENO, &byte, 1) <= 0 || byte == '\x04') return "q";
  std::string key(1, byte);
  pollfd more{STDIN_FILENO, POLLIN, 0};
  const auto is_whole = [&] {
    return key.front() != '\x1b' || (key.size() == 2 ? byte != '[' && byte != 'O' : byte >= '@');
  };
  while (!is_whole() && ::poll(&more, 1, kSequenceMillis) > 0 && ::read(STDIN_FILENO, &byte, 1) > 0) key += byte;
  return key;
}

}  // namespace gavel::cli
