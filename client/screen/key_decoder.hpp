// Turns a terminal's bytes into keys. ncurses cannot do this job: it needs a screen, and it passes an unknown escape
// sequence on as letters, which would be commands at the clerk's desk.
#pragma once

#include <functional>
#include <optional>
#include <utility>

#include "client/screen/frame.hpp"
#include "common/base/time.hpp"

namespace gavel::screen {

class KeyDecoder {
 public:
  /// Returns the next byte, or nothing if none arrives in time.
  using Source = std::function<std::optional<char>(Duration wait)>;
  explicit KeyDecoder(Source source) : source_(std::move(source)) {}

  /// Skips keys that have no meaning here. Returns nothing if no other key arrives in time.
  std::optional<Key> read(Duration wait);

 private:
  std::optional<Key> read_character(char first);
  std::optional<Key> read_escape_sequence();
  std::optional<Key> finish_sequence(char introducer);
  Key read_late_sequence();
  Key read_paste();

  Source source_;
  std::optional<char> unread_;
  bool after_escape_ = false;
  bool after_lone_escape_ = false;
};

}  // namespace gavel::screen
