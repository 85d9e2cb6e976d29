// How the alarms begin by which a node says that its data are in doubt, and how programs know them again.
#pragma once

#include <string_view>

namespace gavel::wire {

inline constexpr std::string_view kWaitsInDoubt = "takes no part, as its data ";
inline constexpr std::string_view kServesInDoubt = "serves, though its data ";

inline bool tells_of_doubt(std::string_view alarm) {
  return alarm.starts_with(kWaitsInDoubt) || alarm.starts_with(kServesInDoubt);
}

}  // namespace gavel::wire
