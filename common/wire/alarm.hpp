// A problem that a node reports to operators.
#pragma once

#include <string>

#include "common/wire/fields.hpp"

namespace gavel::wire {

struct Alarm {
  std::string code;        ///< From finding_codes.hpp. A client must accept codes that it does not know.
  std::string text;        ///< What is wrong, why, and what to do next.
  std::string group = {};  ///< The name of the affected group, or empty if the alarm is about the whole node.
  bool notice = false;     ///< The problem is over. The operator should know of it, but the node is healthy.
  GAVEL_FIELDS(code, text, group, notice);
  bool operator==(const Alarm&) const = default;
};

/// The text as logs and tables show it.
inline std::string with_code(const std::string& text, const std::string& code) { return text + " [" + code + "]"; }

}  // namespace gavel::wire
