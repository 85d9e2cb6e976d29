// What a member says of itself in a Beacon beside where it is: an Introduction, with more at its end.
#pragma once

#include "common/wire/codec.hpp"
#include "common/wire/discovery_messages.hpp"

namespace gavel::group {

/// A member whose program has a lower Standing::level stamps entries with its own system clock, and ignores AskTime.
inline constexpr Level kSharesClock = 10;

struct Standing {
  Level level = kLevel;
  ClusterId list;          ///< Seats::list()
  bool returning = false;  ///< it holds still until others let it take part
  GroupId group;           ///< whose data it holds; 0: it holds none
  bool serves = false;     ///< it takes part, and the group has enough voters for its list
  bool forms = false;      ///< the group is new, and serves when all members have joined
  bool parts = false;      ///< the reader counts in the group, and is not on this member's list: it is taken off
  GAVEL_FIELDS(level, list, returning, group, serves, forms, parts);
};

inline Standing standing_in(const wire::Beacon& beacon) {
  return wire::decode<Standing>(beacon.authenticator).value_or(Standing{});
}

}  // namespace gavel::group
