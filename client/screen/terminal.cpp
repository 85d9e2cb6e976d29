#include "client/screen/terminal.hpp"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <clocale>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <utility>

#include "client/print/failure.hpp"
#include "client/print/full_screen.hpp"
#include "client/remote/interrupts.hpp"

#define NCURSES_NOMACROS
#define NCURSES_WIDECHAR 1
#include <curses.h>

namespace gavel::screen {
namespace {

constexpr std::array kFatalSignals{SIGHUP, SIGQUIT, SIGABRT, SIGSEGV, SIGBUS,  SIGFPE,
                                   SIGILL, SIGPIPE, SIGALRM, SIGUSR1, SIGUSR2, SIGXFSZ};

/// What restores the terminal. It is prepared in advance, because a signal handler cannot call ncurses.
struct Saved {
  SCREEN* session = nullptr;
  termios modes{};
  winsize window{};
  std::string reset_sequence;
  int standard_error = -1;
  int held_errors = -1;
  struct sigaction ncurses_suspend {};
} saved;

bool send_to_terminal(std::string_view sequence) { return write(STDOUT_FILENO, sequence.data(), sequence.size()) >= 0; }

extern "C" void suspend_without_paste_mode(int number) {
  send_to_terminal(kPasteModeOff);
  saved.ncurses_suspend.sa_handler(number);  // Returns when the program continues.
  send_to_terminal(kPasteModeOn);
}

void wrap_suspend_handler() {
  struct sigaction current {};
  sigaction(SIGTSTP, nullptr, &current);
  if (current.sa_handler == suspend_without_paste_mode) return;  // ncurses kept it from an earlier screen.
  saved.ncurses_suspend = current;
  if (current.sa_handler != SIG_DFL && current.sa_handler != SIG_IGN) std::signal(SIGTSTP, suspend_without_paste_mode);
}

/// Whether a shell waits for this very process. A parent such as make would stop before the screen has closed, so the
/// shell's prompt would vanish with the screen. A container's first process could never resume it.
bool is_job_of_shell() { return getpgrp() == getpid() && getppid() > 1; }

void hold_errors() {
  std::array<int, 2> ends{};
  if (isatty(STDERR_FILENO) == 0 || pipe2(ends.data(), O_NONBLOCK | O_CLOEXEC) != 0) return;
  saved.standard_error = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
  saved.held_errors = ends[0];
  dup2(ends[1], STDERR_FILENO);
  close(ends[1]);
}

void release_errors() {
  if (saved.held_errors < 0) return;
  dup2(saved.standard_error, STDERR_FILENO);
  std::array<char, 4096> buffer{};
  for (ssize_t length = 0; (length = read(saved.held_errors, buffer.data(), buffer.size())) > 0;)
    if (write(STDERR_FILENO, buffer.data(), static_cast<std::size_t>(length)) < 0) break;
  close(saved.standard_error);
  close(saved.held_errors);
  saved.held_errors = -1;
}

extern "C" void restore_terminal_and_die(int number) {
  const int interrupted_errno = errno;
  tcsetattr(STDIN_FILENO, TCSANOW, &saved.modes);
  if (send_to_terminal(saved.reset_sequence)) release_errors();
  std::signal(number, SIG_DFL);
  std::raise(number);
  errno = interrupted_errno;
}

/// Leaves a signal alone if the program ignores or handles it.
void replace_fatal_handlers(void (*from)(int), void (*to)(int)) {
  for (const int number : kFatalSignals) {
    struct sigaction current {};
    if (sigaction(number, nullptr, &current) == 0 && current.sa_handler == from) std::signal(number, to);
  }
}

/// Reads the environment, because the program's locale may have been forced to UTF-8.
bool terminal_uses_utf8() {
  for (const char* variable : {"LC_ALL", "LC_CTYPE", "LANG"})
    if (const char* value = std::getenv(variable); value != nullptr && *value != 0)
      return strcasestr(value, "utf-8") != nullptr || strcasestr(value, "utf8") != nullptr;
  return false;
}

attr_t attributes_of(Ink ink, bool colour) {
  const auto tint = [colour](int pair) { return colour ? static_cast<attr_t>(COLOR_PAIR(pair)) : A_NORMAL; };
  switch (ink) {
    case Ink::good:
      return tint(COLOR_GREEN);
    case Ink::warning:
      return tint(COLOR_YELLOW);
    case Ink::bad:
      return tint(COLOR_RED) | A_BOLD;
    case Ink::strong:
      return A_BOLD;
    case Ink::faint:
      return A_DIM;
    case Ink::plain:
      break;
  }
  return A_NORMAL;
}

/// Returns whether the window's size has changed.
bool follow_window_size() {
  winsize window{};
  if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &window) != 0) return false;
  const winsize previous = std::exchange(saved.window, window);
  return (window.ws_row != previous.ws_row || window.ws_col != previous.ws_col) &&
         resize_term(window.ws_row, window.ws_col) == OK;
}

}  // namespace

std::string opening_note() {
  const char* note = std::getenv("GAVEL_SCREEN_NOTE");
  return note == nullptr ? "" : note;
}

bool is_available() { return isatty(STDIN_FILENO) != 0 && isatty(STDOUT_FILENO) != 0 && understands_escapes(); }

Terminal::Terminal(bool colour, CtrlZ ctrl_z) : colour_(colour), utf8_(terminal_uses_utf8()) {
  if (!is_available())
    cli::fail_with(cli::Exit::usage,
                   "cannot open the screen: the input or output is not a terminal. Run the command in a terminal, "
                   "with TERM set");
  std::setlocale(LC_CTYPE, "C.UTF-8");
  std::cout.flush();
  tcgetattr(STDIN_FILENO, &saved.modes);
  const auto on_broken_pipe = std::signal(SIGPIPE, SIG_IGN);  // catch_interrupts() resets it.
  cli::catch_interrupts();
  std::signal(SIGPIPE, on_broken_pipe);
  use_tioctl(true);  // The real size takes precedence over LINES and COLUMNS.
  saved.session = newterm(nullptr, stdout, stdin);
  // Terminals that are too new for this machine's database emulate xterm.
  if (saved.session == nullptr) saved.session = newterm("xterm", stdout, stdin);
  if (saved.session == nullptr)
    cli::fail_with(cli::Exit::usage,
                   "cannot open the screen: this machine does not know your terminal's type. Set TERM=xterm-256color");
  saved.reset_sequence = kPasteModeOff;
  for (const char* capability : {"sgr0", "cnorm", "rmcup"})
    if (const char* sequence = tigetstr(capability)) saved.reset_sequence += sequence;
  hold_errors();
  replace_fatal_handlers(SIG_DFL, restore_terminal_and_die);
  cli::full_screen_is_open = true;
  keyboard_.emplace(is_job_of_shell() ? ctrl_z : CtrlZ::ignored);
  def_prog_mode();  // ncurses returns to the keyboard's modes after Ctrl-Z.
  typeahead(-1);
  follow_window_size();
  wrap_suspend_handler();
  colour_ = colour_ && has_colors() && start_color() == OK;
  if (!colour_) return;
  const short background = use_default_colors() == OK ? short{-1} : short{COLOR_BLACK};
  for (const short tint : std::array<short, 3>{COLOR_RED, COLOR_GREEN, COLOR_YELLOW}) init_pair(tint, tint, background);
}

Terminal::~Terminal() {
  sigaction(SIGTSTP, &saved.ncurses_suspend, nullptr);
  cli::full_screen_is_open = false;
  keyboard_.reset();
  endwin();
  delscreen(saved.session);
  replace_fatal_handlers(restore_terminal_and_die, SIG_DFL);
  release_errors();
  std::cerr.clear();  // A write fails once the held output is full.
}

Size Terminal::size() const {
  return {static_cast<std::size_t>(getmaxx(stdscr)), static_cast<std::size_t>(getmaxy(stdscr))};
}

void Terminal::draw(const Frame& frame) {
  const Size room = size();
  const std::size_t rows = std::min(room.rows, frame.lines.size());
  werase(stdscr);
  for (std::size_t row = 0; row < rows; ++row) {
    const Line& drawn = frame.lines[row];
    wmove(stdscr, static_cast<int>(row), 0);
    if (drawn.highlighted) {
      wattr_set(stdscr, A_REVERSE, 0, nullptr);
      waddstr(stdscr, displayable(fit(head(drawn.text(), room.columns), room.columns), utf8_).c_str());
      continue;
    }
    std::size_t left = room.columns;
    for (const Span& span : drawn.spans) {
      const std::string text = displayable(head(span.text, left), utf8_);
      wattrset(stdscr, static_cast<int>(attributes_of(span.ink, colour_)));
      waddstr(stdscr, text.c_str());
      left -= width_of(text);
    }
  }
  const std::size_t cursor_row = frame.cursor_row.value_or(rows);
  if (cursor_row < rows)
    wmove(stdscr, static_cast<int>(cursor_row), static_cast<int>(std::min(frame.cursor_column, room.columns - 1)));
  curs_set(cursor_row < rows ? 1 : 0);
  wrefresh(stdscr);
}

std::optional<Key> Terminal::read_key(Duration wait) {
  auto key = follow_window_size() ? Key{Key::Code::resize} : keyboard_->read_key(wait);
  if (key && key->code == Key::Code::resize) clearok(curscr, true);
  return key;
}

}  // namespace gavel::screen
