// Draws frames with ncurses, and reads keys. The terminal is restored when the object is destroyed, and also when a
// signal kills or suspends the program. Use one object at a time, from one thread.
#pragma once

#include <optional>

#include "client/screen/keyboard.hpp"
#include "common/base/time.hpp"

namespace gavel::screen {

/// Whether the standard input and output are a terminal that can show a screen.
bool is_available();
/// What `make bid` or `make sniff` wants the user to read. A screen shows it until the first key.
std::string opening_note();

class Terminal {
 public:
  /// Throws cli::Failure if there is no usable terminal. What the program writes to the standard error is held back,
  /// up to 64 KiB, and printed when the screen closes.
  explicit Terminal(bool colour = cli::wants_colour(), CtrlZ ctrl_z = CtrlZ::suspends);
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  Size size() const;
  /// Sends only what differs from the previous frame.
  void draw(const Frame& frame);
  /// Waits for at most `wait`, which may be zero. Returns Code::quit whenever cli::interrupted() is true.
  std::optional<Key> read_key(Duration wait);

 private:
  bool colour_;
  bool utf8_;
  std::optional<Keyboard> keyboard_;
};

}  // namespace gavel::screen
