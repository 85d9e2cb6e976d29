// Asks the operator at the terminal to confirm the date, while the node waits because it doubts the system clock.
#pragma once

#include <string>

namespace gavel::serve {

/// It never blocks, because the house must also continue if the clock becomes synchronized instead.
class DateQuestion {
 public:
  /// Call it with each line of the node's log. Without a terminal, it asks nothing.
  void on_node_line(const std::string& line);
  /// Whether the node has reported that it waits.
  bool is_open() const { return is_open_; }
  /// Returns true once, after the operator has answered yes.
  bool is_confirmed();
  /// Withdraws the question, because the node no longer waits.
  void close() { is_open_ = is_asked_ = false; }

 private:
  bool is_open_ = false;
  bool is_asked_ = false;
};

}  // namespace gavel::serve
