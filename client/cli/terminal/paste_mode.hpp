// Turns on the terminal's bracketed paste mode for a scope, except while Ctrl-Z suspends the program.
#pragma once

#include <csignal>

namespace gavel::cli {

class PasteMode {
 public:
  PasteMode();
  ~PasteMode();
  PasteMode(const PasteMode&) = delete;
  PasteMode& operator=(const PasteMode&) = delete;

  /// Whether the program has been suspended and resumed since the previous call.
  static bool take_resumed();

 private:
  struct sigaction previous_suspend_ {};
};

}  // namespace gavel::cli
