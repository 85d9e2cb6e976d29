#include "client/cli/terminal/paste_mode.hpp"

#include <termios.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>

#include "client/screen/keyboard.hpp"

namespace gavel::cli {
namespace {

std::atomic<bool> line_editor_resumed = false;

bool switch_paste_mode(std::string_view sequence) {
  return ::write(STDOUT_FILENO, sequence.data(), sequence.size()) >= 0;
}

/// The user's shell resets the terminal while the program is suspended.
extern "C" void suspend_line_editor(int number) {
  const int saved_errno = errno;
  termios modes{};
  const bool has_modes = ::tcgetattr(STDIN_FILENO, &modes) == 0;
  switch_paste_mode(screen::kPasteModeOff);
  struct sigaction own {};
  ::sigaction(number, nullptr, &own);
  std::signal(number, SIG_DFL);
  std::raise(number);  // Returns when the program continues.
  ::sigaction(number, &own, nullptr);
  if (has_modes) ::tcsetattr(STDIN_FILENO, TCSANOW, &modes);
  switch_paste_mode(screen::kPasteModeOn);
  line_editor_resumed = true;
  errno = saved_errno;
}

}  // namespace

PasteMode::PasteMode() {
  line_editor_resumed = false;
  struct sigaction suspend {};
  suspend.sa_handler = suspend_line_editor;
  suspend.sa_flags = SA_NODEFER | SA_RESTART;
  ::sigaction(SIGTSTP, nullptr, &previous_suspend_);
  if (previous_suspend_.sa_handler != SIG_IGN) ::sigaction(SIGTSTP, &suspend, nullptr);
  switch_paste_mode(screen::kPasteModeOn);
}

PasteMode::~PasteMode() {
  ::sigaction(SIGTSTP, &previous_suspend_, nullptr);
  switch_paste_mode(screen::kPasteModeOff);
}

bool PasteMode::take_resumed() { return line_editor_resumed.exchange(false); }

}  // namespace gavel::cli
