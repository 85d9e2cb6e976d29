// What is wrong with a message, and where: "Beat.ack.term: 2 fields expected, 3 found". Filled from the inside out, by
// the value that is wrong first and then by each field that surrounds it, so that well-formed messages pay nothing for
// it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/level.hpp"
#include "common/wire/msgpack.hpp"

namespace gavel::wire {

class Fault {
 public:
  /// `level`: of the program that is to understand the message.
  explicit Fault(Level level = kLevel) : level_(level) {}
  Level level() const { return level_; }

  /// Each returns false, for the caller to return. `rule` must contain nothing from the message.
  bool set(std::string what, std::string rule) {
    what_ = std::move(what);
    rule_ = std::move(rule);
    return false;
  }
  /// `type` replaces `what` in the rule.
  bool expected(std::string_view what, Value found, std::string_view type = {});
  /// The surrounding field, or message.
  bool within(std::string_view name);
  /// The surrounding array's element.
  bool within(std::size_t index);

  std::string what() const;
  /// The field's path and the rule that it breaks. Unlike what(), it never shows a value, which may be private.
  std::string rule() const;

 private:
  Level level_;
  std::string place_;
  std::string what_;
  std::string rule_;
};

}  // namespace gavel::wire
