// Drops or delays the messages that a script names. It acts on arrival, so a script can react to a node's step and
// still stop what that step has sent.
#pragma once

#include <istream>
#include <optional>
#include <vector>

#include "tests/sim/group_world.hpp"

namespace gavel::sim {

/// An empty field matches every message.
struct MessagePattern {
  std::optional<Index> from;
  std::optional<Index> to;
  std::optional<std::uint64_t> kind;

  bool operator==(const MessagePattern&) const = default;
};

/// Reads a sender, a receiver and a kind, such as "1 * order".
std::optional<MessagePattern> read_message_pattern(std::istream& words);

class MessageFilter {
 public:
  explicit MessageFilter(GroupWorld& world);

  /// These return false if the pattern already has a rule. The oldest rule that matches a message applies.
  bool lose(const MessagePattern& pattern) { return add(pattern, false); }
  bool hold(const MessagePattern& pattern) { return add(pattern, true); }
  /// Removes the pattern's rule, and sends the messages that it has held. Returns false if there is no such rule.
  bool pass(const MessagePattern& pattern);
  void clear() { rules_.clear(); }

 private:
  struct Message {
    Index from;
    Index to;
    SharedBytes frame;
  };
  struct Rule {
    MessagePattern pattern;
    bool holds;
    std::vector<Message> held;
  };
  bool add(const MessagePattern& pattern, bool holds);

  Network& network_;
  std::vector<Rule> rules_;
};

}  // namespace gavel::sim
