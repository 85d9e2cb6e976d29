// What a member says of itself in a Beacon beside where it is: an Introduction, with more at its end.
#pragma once

#include <algorithm>

#include "common/base/features.hpp"
#include "common/order/state_machine.hpp"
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
  /// The service's version in the group. It is left out while it is 1, because Gavel 2.0.0 cannot read it.
  order::ServiceVersion version = 1;
  GAVEL_FIELDS(level, list, returning, group, serves, forms, parts, version);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::service_versions) ? 8 : 7; }
};

/// The newest version of the service that the sender implements. It travels as Beacon::clients, because Gavel 2.0.0
/// sends 0 there and ignores it, but could read no additional field.
inline order::ServiceVersion newest_version_in(const wire::Beacon& beacon) { return std::max(beacon.clients, 1U); }

inline Standing standing_in(const wire::Beacon& beacon) {
  return wire::decode<Standing>(beacon.authenticator).value_or(Standing{});
}

}  // namespace gavel::group
