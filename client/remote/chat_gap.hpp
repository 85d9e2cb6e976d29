// Keeps a room's lines in order across a gap in its events. Lines that arrive after the gap wait until the room has
// been read again, because a later line would otherwise hide the missed ones.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "common/wire/services/chat.hpp"

namespace gavel::cli {

class ChatGap {
 public:
  void open() { ++gaps_; }
  /// Whether the room must be read again.
  bool is_open() const { return repaired_ < gaps_; }
  /// Note this before the read, and pass it to repair(). Another gap can open while the read is pending.
  std::uint64_t count() const { return gaps_; }

  /// Returns false if the line can be printed now.
  bool hold(const chat::Line& line) {
    if (is_open()) held_.emplace(line.number, line);
    return is_open();
  }

  struct Repair {
    std::vector<chat::Line> lines;  ///< In order. Some may be printed already.
    bool is_incomplete = false;     ///< The room may have dropped messages before the first one.
  };
  /// `state` has all lines that the room keeps, and `printed` is the number of the last printed line.
  Repair repair(std::uint64_t count, const chat::RoomState& state, std::uint64_t printed) {
    repaired_ = count;
    std::size_t text = 0;
    for (const chat::Line& line : state.lines) {
      held_.emplace(line.number, line);
      text += line.text.size();
    }
    const bool is_full = state.lines.size() >= state.rules.keep || text + chat::kMostBytes > chat::kMostKeptText;
    const std::uint64_t first_kept = state.lines.empty() ? state.last + 1 : state.lines.front().number;
    Repair repair{.lines = {}, .is_incomplete = is_full && first_kept > printed + 1};
    while (!held_.empty() && (!is_open() || held_.begin()->first <= state.last))
      repair.lines.push_back(std::move(held_.extract(held_.begin()).mapped()));
    return repair;
  }

 private:
  std::uint64_t gaps_ = 0;
  std::uint64_t repaired_ = 0;
  std::map<std::uint64_t, chat::Line> held_;
};

}  // namespace gavel::cli
