#include "client/screen/keyboard.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "client/remote/interrupts.hpp"

namespace gavel::screen {
namespace {

/// If the output is redirected, the terminal is reached through the input's descriptor.
bool set_paste_mode(std::string_view sequence) {
  const int terminal = isatty(STDOUT_FILENO) != 0 ? STDOUT_FILENO : STDIN_FILENO;
  return understands_escapes() && write(terminal, sequence.data(), sequence.size()) >= 0;
}

}  // namespace

bool understands_escapes() {
  const char* type = std::getenv("TERM");
  return type != nullptr && std::string_view(type) != "dumb";
}

Keyboard::Keyboard(CtrlZ ctrl_z) : decoder_([this](Duration wait) { return read_byte(wait); }) {
  termios modes{};
  if (tcgetattr(STDIN_FILENO, &modes) != 0) return;
  previous_modes_ = modes;
  modes.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  modes.c_iflag &= ~static_cast<tcflag_t>(IXON);  // Ctrl-S would freeze an old price on the screen.
  modes.c_cc[VMIN] = 1;
  modes.c_cc[VTIME] = 0;
  if (ctrl_z == CtrlZ::ignored) modes.c_cc[VSUSP] = _POSIX_VDISABLE;
  tcsetattr(STDIN_FILENO, TCSANOW, &modes);
  set_paste_mode(kPasteModeOn);
}

Keyboard::~Keyboard() {
  if (!previous_modes_) return;
  set_paste_mode(kPasteModeOff);
  tcsetattr(STDIN_FILENO, TCSANOW, &*previous_modes_);
}

// It reads no byte ahead, because the rest of a pipe may belong to Gavel's shell.
std::optional<char> Keyboard::read_byte(Duration wait) {
  const auto timeout = std::chrono::ceil<std::chrono::milliseconds>(std::max(wait, Duration{}));
  while (!ended_ && !cli::interrupted()) {
    pollfd input{STDIN_FILENO, POLLIN, 0};
    const int ready = poll(&input, 1, static_cast<int>(timeout.count()));
    if (ready == 0) break;
    char byte = 0;
    const ssize_t length = ready < 0 ? -1 : read(STDIN_FILENO, &byte, 1);
    if (length == 1) return byte;
    ended_ = length == 0 || (errno != EINTR && errno != EAGAIN);
  }
  return std::nullopt;
}

std::optional<Key> Keyboard::read_key(Duration wait) {
  auto key = decoder_.read(wait);
  if (cli::interrupted() || (!key && ended_)) return Key{Key::Code::quit};
  return key;
}

}  // namespace gavel::screen
