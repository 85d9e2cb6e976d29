// Reads keys from the standard input as they are pressed. It also works on a pipe, and without a screen.
#pragma once

#include <termios.h>

#include <optional>
#include <string_view>

#include "client/screen/key_decoder.hpp"

namespace gavel::screen {

/// In bracketed paste mode, the terminal sends a marker before and after pasted text.
inline constexpr std::string_view kPasteModeOn = "\x1b[?2004h";
inline constexpr std::string_view kPasteModeOff = "\x1b[?2004l";

enum class CtrlZ { suspends, ignored };

/// Whether TERM names a terminal that understands escape sequences.
bool understands_escapes();

class Keyboard {
 public:
  explicit Keyboard(CtrlZ ctrl_z);
  ~Keyboard();
  Keyboard(const Keyboard&) = delete;
  Keyboard& operator=(const Keyboard&) = delete;

  /// Waits for at most `wait`. Returns Code::quit at the end of the input, and whenever cli::interrupted() is true.
  std::optional<Key> read_key(Duration wait);

 private:
  std::optional<char> read_byte(Duration wait);

  KeyDecoder decoder_;
  std::optional<termios> previous_modes_;
  bool ended_ = false;
};

}  // namespace gavel::screen
