// Keys as they are pressed, without waiting for the end of a line; from a pipe, its characters.
#pragma once

#include <termios.h>

#include <optional>
#include <string>

#include "client/remote/connection.hpp"

namespace gavel::cli {

/// Input and output are a terminal that can move its cursor.
bool has_full_screen();

class Keyboard {
 public:
  Keyboard();
  ~Keyboard();
  Keyboard(const Keyboard&) = delete;
  Keyboard& operator=(const Keyboard&) = delete;

  /// A character, or a whole escape sequence; "q" at the end of the input. Empty if something else happened first, or
  /// the time has come.
  std::string next(Connection& connection, TimePoint until);
  /// What was typed at a terminal and not taken yet was meant for another moment.
  void discard() const;

 private:
  std::optional<termios> before_;
};

}  // namespace gavel::cli
