// The prefixes of the alarms that a node raises when its data may be stale. Programs recognize the alarms by them.
#pragma once

#include <string_view>

namespace gavel::wire {

inline constexpr std::string_view kWaitsInDoubt = "takes no part, as its data ";
inline constexpr std::string_view kServesInDoubt = "serves, though its data ";

inline bool tells_of_doubt(std::string_view alarm) {
  return alarm.starts_with(kWaitsInDoubt) || alarm.starts_with(kServesInDoubt);
}

}  // namespace gavel::wire
